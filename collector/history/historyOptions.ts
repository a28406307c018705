export interface HistoryOptions {
  /** Milliseconds since 1970. Older blocks are left out. */
  readonly since?: number;
  /** The retention time. Older blocks of a long ledger are left out. */
  readonly keepMs?: number;
  /** A ledger is read newest first if its unread blocks and its unread transactions both exceed these limits. */
  readonly longBlocks: number;
  readonly longTransactions: number;
  /** How many of the newest transactions are read first, and how many earlier transactions are then stored at a time. */
  readonly sliceTransactions: number;
  /** The size of a batch of earlier blocks in memory. A container's file is copied from its start for each such batch. */
  readonly batchBytes: number;
  /** The backfill pauses while more transactions than this wait for summaries. It is low enough that FTL does not fall behind. */
  readonly maxBacklog: number;
}

export const HISTORY_DEFAULTS: HistoryOptions = {
  longBlocks: 200,
  longTransactions: 10_000,
  sliceTransactions: 1000,
  batchBytes: 16 * 1024 * 1024,
  maxBacklog: 3000,
};

export interface Cutoff {
  readonly time: number;
  readonly reason: 'since' | 'retention';
}

/** Null if nothing is left out. */
export function cutoffOf({ since = -Infinity, keepMs = Infinity }: HistoryOptions, now: number): Cutoff | null {
  const time = Math.max(since, now - keepMs);
  return time === -Infinity ? null : { time, reason: time === since ? 'since' : 'retention' };
}
