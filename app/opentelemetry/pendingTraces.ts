import type { TraceKey } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';

/** Milliseconds without a change after which a trace is sent, because records from several nodes arrive over seconds. */
const QUIET_MS = 5000;
/** Milliseconds after which a trace that keeps changing is sent anyway. */
const PATIENCE_MS = 30_000;
/** How long to wait for the block of a transaction, if blocks are collected. They contain its creator, function and validation code. */
const BLOCK_PATIENCE_MS = 60_000;

type ChangedTrace = Pick<
  TraceSummary,
  'traceId' | 'channel' | 'txId' | 'settlesAt' | 'type' | 'state' | 'block' | 'creator'
>;

interface PendingTrace extends TraceKey {
  readonly traceId: string;
  /** The revision after which its first unsent change was read. */
  readonly revision: number;
  readonly firstSeen: number;
  readonly dueAt: number;
}

/** Where to resume after a restart. */
export interface ReadPosition {
  /** After a restart, the changes after this revision must be read again. */
  readonly revision: number;
  /** Traces that changed before this revision and have not been sent. */
  readonly pending: readonly (readonly [channel: string, txId: string, traceId: string])[];
}
/** Maximum number of pending traces in a `ReadPosition`. The changes of further traces are read again. */
export const MAX_LISTED = 1000;

/** Traces that changed and have not been sent since. */
export class PendingTraces {
  readonly #collectsBlocks: boolean;
  readonly #traces = new Map<string, PendingTrace>();

  constructor(collectsBlocks: boolean) {
    this.#collectsBlocks = collectsBlocks;
  }

  get size(): number {
    return this.#traces.size;
  }

  /** @param revision the revision after which the change was read */
  add(trace: ChangedTrace, revision: number, now: number): void {
    const { traceId, channel, txId, settlesAt } = trace;
    const before = this.#traces.get(traceId);
    const firstSeen = before?.firstSeen ?? now;
    const quietAt = this.#isAwaitingBlock(trace, firstSeen, now)
      ? firstSeen + BLOCK_PATIENCE_MS
      : Math.min(now + QUIET_MS, firstSeen + PATIENCE_MS);
    const dueAt = settlesAt === null ? quietAt : Math.max(quietAt, Date.parse(settlesAt));
    this.#traces.set(traceId, { traceId, channel, txId, revision: before?.revision ?? revision, firstSeen, dueAt });
  }

  /** At most `limit` traces to send now, the longest overdue first. They stay pending until they are deleted. */
  due(now: number, limit: number): PendingTrace[] {
    const due = [...this.#traces.values()].filter(({ dueAt }) => dueAt <= now);
    return due.toSorted((a, b) => a.dueAt - b.dueAt).slice(0, limit);
  }

  /** Postpones a trace, so that the other traces are sent first. */
  postpone(traceId: string, dueAt: number): void {
    const trace = this.#traces.get(traceId);
    if (trace !== undefined) {
      this.#traces.set(traceId, { ...trace, dueAt });
    }
  }

  /** Whether a due trace can be sent in its current state. If not, the caller must add it again. */
  isReady(trace: ChangedTrace, now: number): boolean {
    const firstSeen = this.#traces.get(trace.traceId)?.firstSeen ?? now;
    return trace.settlesAt === null && !this.#isAwaitingBlock(trace, firstSeen, now);
  }

  delete(traceId: string): void {
    this.#traces.delete(traceId);
  }

  clear(): void {
    this.#traces.clear();
  }

  /** @param revision up to which the changes have been read */
  position(revision: number): ReadPosition {
    // The map holds the traces in the order of their first unsent changes.
    const pending = [...this.#traces.values()];
    return {
      revision: pending[MAX_LISTED]?.revision ?? revision,
      pending: pending.slice(0, MAX_LISTED).map(({ channel, txId, traceId }) => [channel, txId, traceId]),
    };
  }

  restore({ revision, pending }: ReadPosition, now: number): void {
    for (const [channel, txId, traceId] of pending) {
      this.#traces.set(traceId, { channel, txId, traceId, revision, firstSeen: now, dueAt: now + QUIET_MS });
    }
  }

  /** When the oldest unsent change was read, in milliseconds; null without any. */
  oldestTime(): number | null {
    return this.#traces.values().next().value?.firstSeen ?? null;
  }

  /** Whether a block may exist that has not been collected yet. Only blocks contain the creator of every transaction. */
  #isAwaitingBlock({ type, state, block, creator }: ChangedTrace, firstSeen: number, now: number): boolean {
    const isWithoutBlock =
      state === 'unknown' || (block !== null && type === 'ENDORSER_TRANSACTION' && creator === null);
    return this.#collectsBlocks && isWithoutBlock && now < firstSeen + BLOCK_PATIENCE_MS;
  }
}
