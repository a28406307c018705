import { type ChildProcess, fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { TraceStore } from '#store/traceStore.ts';
import type { TraceSummary } from '#trace/trace.ts';

export interface Totals {
  readonly refreshed: number;
  /** The CPU time since the process opened the store. */
  readonly cpuUs: number;
}

/** Processes that summarise one store. */
export class Summarisers {
  /** The totals of every process that has reported, including killed processes. */
  readonly totals = new Map<ChildProcess, Totals>();
  readonly #url: string;
  readonly #running = new Set<ChildProcess>();
  readonly #events = new EventEmitter();

  constructor(url: string) {
    this.#url = url;
  }

  /** Resolves after the first refresh of the new process. */
  async add(): Promise<void> {
    const child = fork(join(import.meta.dirname, 'summariseForever.ts'), [this.#url], { execArgv: [] });
    this.#running.add(child);
    child.on('message', (totals: Totals) => {
      if (totals.refreshed > (this.totals.get(child)?.refreshed ?? 0)) {
        this.#events.emit('worked', child);
      }
      this.totals.set(child, totals);
    });
    await once(child, 'message');
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    for (const child of this.#running) {
      child.kill(signal);
    }
  }

  /** Waits until a process reports progress, and kills it with SIGKILL `afterMs` later. */
  async killOneAtWork(afterMs = 0): Promise<void> {
    const [child] = (await once(this.#events, 'worked')) as [ChildProcess];
    await delay(afterMs);
    await this.#kill(child);
  }

  /** @throws Error if a process has ended by itself */
  async [Symbol.asyncDispose](): Promise<void> {
    const failed = [...this.#running].filter(({ exitCode }) => exitCode !== null);
    await Promise.all([...this.#running].map(async (child) => this.#kill(child)));
    if (failed.length > 0) {
      throw new Error(`${failed.length} summarising processes have failed`);
    }
  }

  async #kill(child: ChildProcess): Promise<void> {
    this.#running.delete(child);
    if (child.kill('SIGKILL')) {
      await once(child, 'exit');
    }
  }
}

/** Keeps the last summary of each transaction that `changes` has returned. */
export class ChangesFollower {
  readonly summaries = new Map<string, TraceSummary>();
  readonly #store: TraceStore;
  #revision = 0;

  constructor(store: TraceStore) {
    this.#store = store;
  }

  async catchUp(): Promise<void> {
    for (;;) {
      const { revision, traces } = await this.#store.changes(this.#revision);
      if (revision === this.#revision) {
        return;
      }
      this.#revision = revision;
      for (const summary of traces) {
        this.summaries.set(keyOf(summary), summary);
      }
    }
  }
}

/** All summaries, without a refresh. @throws Error if one is listed twice */
export async function summariesOf(store: TraceStore): Promise<Map<string, TraceSummary>> {
  const summaries = new Map<string, TraceSummary>();
  for (let cursor: string | null = ''; cursor !== null; ) {
    const { items, next } = await store.traces({ limit: 1000, ...(cursor !== '' && { cursor }) });
    for (const summary of items) {
      summaries.set(keyOf(summary), summary);
    }
    cursor = next;
  }
  if (summaries.size !== (await store.info()).traces) {
    throw new Error('a transaction has two summaries');
  }
  return summaries;
}

/** The keys whose summaries differ. */
export function differences(a: ReadonlyMap<string, TraceSummary>, b: ReadonlyMap<string, TraceSummary>): string[] {
  return [...new Set([...a.keys(), ...b.keys()])].filter((key) => !isDeepStrictEqual(a.get(key), b.get(key)));
}

function keyOf({ channel, txId }: TraceSummary): string {
  return `${channel} ${txId}`;
}
