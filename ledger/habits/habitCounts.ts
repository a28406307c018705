import type { TimeRange } from '../time/period.ts';
import type { HabitTransaction } from './answers.ts';
import type { Counter } from './counters.ts';
import type { Fields } from './recordFields.ts';
import type { CaseSink } from './tally.ts';

/** By the ID of a counter. */
export interface Totals {
  readonly counts: Float64Array;
  /** The place of the latest case, or 0. */
  readonly latest: Float64Array;
}

export interface Version {
  readonly place: number;
  /** Null for a deletion. */
  readonly fields: Fields | null;
}

/** The stored counts of a channel. A place is a transaction's position in the ledger. */
export interface HabitCounts {
  readonly counters: readonly Counter[];
  /** A place between the transactions of a block and those of the previous one. */
  startOf(block: number): number;
  totalsBefore(place: number): Totals;
  transaction(place: number): HabitTransaction;
  keyOf(record: number): string | null;
  /** The writes of a record with a known history before a place, the latest first. */
  versionsBefore(record: number, place: number): readonly Version[];
  /** Finds the cases of one transaction again, with their evidence. */
  replay(place: number, sink: CaseSink): void;
}

/** The range of the same length that ends where this one begins. A range without an end ends now. */
export function previousRange({ from, to }: TimeRange): TimeRange | null {
  if (from === undefined) {
    return null;
  }
  const [start, end] = [Date.parse(from), to === undefined ? Date.now() : Date.parse(to)];
  return { from: new Date(Math.max(0, Math.min(start, 2 * start - end))).toISOString(), to: from };
}
