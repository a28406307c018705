export const HISTORY_DEFAULTS = {
  /** A ledger is read newest first if its unread blocks and its unread transactions both exceed these limits. */
  longBlocks: 200,
  longTransactions: 10_000,
  /** How many of the newest transactions are read first, and how many earlier transactions are then stored at a time. */
  sliceTransactions: 1000,
  /** The size of a batch of earlier blocks in memory. A container's file is copied from its start for each such batch. */
  batchBytes: 16 * 1024 * 1024,
  /** The backfill pauses while more transactions than this wait for summaries. It is low enough that FTL does not fall behind. */
  maxBacklog: 3000,
};

export interface HistoryOptions extends Readonly<typeof HISTORY_DEFAULTS> {
  /** Milliseconds since 1970. Older blocks are left out. */
  readonly since?: number;
  /** The retention time. Older blocks of a long ledger are left out. */
  readonly keepMs?: number;
}

export interface Cutoff {
  readonly time: number;
  readonly reason: 'since' | 'retention';
}

/** Null if nothing is left out. */
export function cutoffOf({ since = -Infinity, keepMs = Infinity }: HistoryOptions, now: number): Cutoff | null {
  const time = Math.max(since, now - keepMs);
  return time === -Infinity ? null : { time, reason: time === since ? 'since' : 'retention' };
}
