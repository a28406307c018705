import type { Database } from './database.ts';

/**
 * Marks in the table `stale` represent many dirty transactions at once. A new record about a block or the network therefore costs only one
 * row, which refresh expands later (expandStale.ts).
 */
export const STALE_ALL = 0;
/** Transactions in blocks `first` to `until` of the channel. */
export const STALE_BLOCKS = 1;
/** Transactions in blocks of the channel that have a record at or after the time `first`. */
export const STALE_SINCE = 2;
/** All transactions of the channel. */
export const STALE_CHANNEL = 3;
/** Transactions in any channel whose base time, or whose block's records, are between `first` and `until`. */
export const STALE_TIMES = 4;
/** Undecided transactions (undecided.ts) that blocks `first` to `until` of the channel concern. */
export const STALE_UNDECIDED = 5;

export function markStale(db: Database, what: number, channel = 0, first = 0, until = 0): void {
  db.prepare('INSERT OR IGNORE INTO stale (what, channel, first, until) VALUES (?, ?, ?, ?)').run(
    what,
    channel,
    first,
    until,
  );
}
