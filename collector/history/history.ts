import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { orAborted } from '#base/race.ts';
import { ROUND_MS, untilTick } from '#base/ticks.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { HISTORY_PREFIX, joinHistory } from '#trace/checkpoints/history.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import type { RecordStore } from '../pipeline/storeWriter.ts';
import { Backfill, type BackfillModules } from './backfill.ts';
import type { HistoryOptions } from './historyOptions.ts';
import { type ImportedRun, marksAfterImport } from './importMarks.ts';
import type { Ledger } from './ledger.ts';
import { keyOf, LedgerPast, type Position } from './ledgerPast.ts';

interface Modules extends Omit<BackfillModules, 'pace' | 'deletedBefore'> {
  readonly store: RecordStore;
}

interface Job {
  readonly backfill: Backfill;
  readonly replaced: AbortController;
  readonly signal: AbortSignal;
  failures: number;
  /** The time of the next attempt, from `performance.now`. */
  retryAt: number;
}

export interface OpenedLedger {
  readonly past: Pick<LedgerPast, 'notice'>;
  /** The source continues after this block, and saves it as its position. */
  readonly passed: BlockView | undefined;
}

const POLL_MS = 100;
const RETRY_LOOK_MS = 500;
/** The backfill waits at most this long for a source that is behind, so a source that never catches up cannot stop it. */
const MAX_YIELD_MS = 10_000;
const RETRY = { firstMs: 250, maxMs: 60_000 };
const WARN_AT_FAILURE = 5;

const lacksCodes = ({ backfill }: Job): number => Number(backfill.past.state.lacksCodes === true);

/** Lets the sources begin with the newest blocks of long ledgers, and reads earlier blocks in the background (docs/operate/history.md). */
export class History {
  readonly #options: HistoryOptions;
  readonly #modules: Modules;
  readonly #jobs = new Map<string, Job>();
  readonly #stop = new AbortController();
  #wake = new AbortController();
  #marks = new Map<string, string>();
  #deletedBefore = -Infinity;
  #running = Promise.resolve();
  #areSourcesBehind = () => false;

  constructor(options: HistoryOptions, modules: Modules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Must end before a ledger is opened. */
  async resume(): Promise<void> {
    this.#marks = new Map(await this.#modules.store.checkpoints(HISTORY_PREFIX));
    this.#deletedBefore = await readRetentionMark(this.#modules.store);
  }

  start(areSourcesBehind: () => boolean): void {
    this.#areSourcesBehind = areSourcesBehind;
    this.#running = this.#run();
  }

  /** Whether blocks are to be left out, or the store lacks some blocks. */
  get isPartial(): boolean {
    return this.#options.since !== undefined || joinHistory(this.#marks, this.#modules.clock()).length > 0;
  }

  /** Like the sources, the backfill ignores a ledger that is unreachable. */
  get caughtUp(): boolean {
    return this.#unfinished.every(({ failures }) => failures > 0);
  }

  /** @param until aborts when the ledger can no longer be read. Opening it again continues the work. */
  async open(ledger: Ledger, position: Position, until?: AbortSignal): Promise<OpenedLedger> {
    const [key, replaced] = [keyOf(ledger), new AbortController()];
    const signal = AbortSignal.any([this.#stop.signal, replaced.signal, ...(until ? [until] : [])]);
    this.#jobs.get(key)?.replaced.abort();
    this.#jobs.delete(key);
    const past = new LedgerPast(ledger, this.#marks, this.#options, this.#modules);
    const passed = await past.open(position, signal);
    const modules = { ...this.#modules, deletedBefore: this.#deletedBefore, pace: () => this.#pace(signal) };
    const backfill = new Backfill(ledger, past, signal, this.#options, modules);
    this.#jobs.set(key, { backfill, replaced, signal, failures: 0, retryAt: 0 });
    this.#wake.abort();
    this.#modules.verification?.follow(ledger, past.state.last, () => backfill.leftOut, signal);
    return { past, passed };
  }

  /** Ends an import, which has no backfill: fetches the definitions that its blocks refer to, and records which blocks it has read. */
  async finish(runs: readonly ImportedRun[]): Promise<void> {
    for (const { backfill } of this.#jobs.values()) {
      do {
        await backfill.prepare();
      } while (backfill.needsPreparation);
    }
    for (const mark of marksAfterImport(this.#marks, this.#jobs.keys(), runs)) {
      this.#modules.pipeline.addRecords([], mark);
    }
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    this.#wake.abort();
    await this.#running;
  }

  get #unfinished(): Job[] {
    return [...this.#jobs.values()].filter(
      ({ backfill, signal }) => !signal.aborted && (backfill.needsPreparation || backfill.pendingBlocks > 0),
    );
  }

  get #due(): Job[] {
    return this.#unfinished.filter(({ retryAt }) => retryAt <= performance.now());
  }

  async #run(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      this.#wake = new AbortController();
      const idleMs = this.#unfinished.length > 0 ? RETRY_LOOK_MS : ROUND_MS;
      await sleep(this.#due.length > 0 ? 0 : untilTick(idleMs), this.#wake.signal);
      await this.#prepare();
      // Channels take turns. Further copies of a channel add little, so they wait for the peer's copy that is closest to completion.
      const pending = this.#due
        .filter((job) => job.backfill.pendingBlocks > 0)
        .toSorted(
          (one, other) =>
            lacksCodes(other) - lacksCodes(one) || other.backfill.pendingBlocks - one.backfill.pendingBlocks,
        );
      for (const job of new Map(pending.map((one) => [one.backfill.ledger.channel, one])).values()) {
        await this.#attempt(job, () => job.backfill.step());
      }
    }
  }

  async #prepare(): Promise<void> {
    for (const job of this.#due.filter(({ backfill }) => backfill.needsPreparation)) {
      await this.#attempt(job, () => job.backfill.prepare());
    }
  }

  async #attempt(job: Job, work: () => Promise<void>): Promise<void> {
    try {
      job.signal.throwIfAborted();
      await work();
      job.failures = 0;
    } catch (error) {
      if (job.signal.aborted) {
        return;
      }
      this.#modules.metrics.sourceErrors.inc();
      job.retryAt = performance.now() + backoffDelay(job.failures++, RETRY);
      if (job.failures === WARN_AT_FAILURE) {
        const { name: source, channel } = job.backfill.ledger;
        this.#modules.logger.warn(
          { source, channel, reason: textOfError(error) },
          'failed to read earlier blocks, retrying',
        );
      }
    }
  }

  /** At most one slice is ahead of new records in the queue to the store, and at most a few slices wait for summaries. */
  async #pace(signal: AbortSignal): Promise<void> {
    const { pipeline, store } = this.#modules;
    await pipeline.written();
    const yieldsUntil = performance.now() + MAX_YIELD_MS;
    const mustWait = async () =>
      (this.#areSourcesBehind() && performance.now() < yieldsUntil) ||
      ((await store.backlog?.({ isOnlyCount: true }))?.transactions ?? 0) > this.#options.maxBacklog;
    while (!signal.aborted && (await orAborted(mustWait(), signal))) {
      // New blocks need their definitions even while the backfill is waiting.
      await this.#prepare();
      await sleep(POLL_MS, signal);
    }
  }
}
