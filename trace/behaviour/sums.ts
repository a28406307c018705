import type { View } from '../search/view.ts';
import type { Hour } from './hours.ts';

/** The data that the rules use about the transactions that started in a time range. */
export interface BehaviourSums {
  /** Start of the oldest transaction, in milliseconds since 1970; infinite if there is none. */
  readonly oldestAt: number;
  /** The number of all transactions, including queries. */
  readonly transactions: number;
  /** An identity can have several parts of the same hour. */
  readonly hours: readonly Hour[];
  /** Days since 1970 with a transaction whose client FTL knows, also if the user may not see the name. */
  readonly days: readonly number[];
}

/** The time range [from, to), in milliseconds since 1970. */
export interface SummedPeriod {
  readonly from: number;
  readonly to: number;
  /** Changes with each change of the period's transactions or their contents. */
  readonly stamp: number;
}

/** A store may keep such sums for some periods. The transactions of all other times have to be read. */
export interface BehaviourReader {
  /** The widest periods with sums. They do not overlap. */
  behaviourPeriods?(): Promise<readonly SummedPeriod[]>;
  /**
   * Null if the period has changed. A limited reader uses its own view.
   * @param withValues only for a user with the right to see contents
   */
  behaviourSums?(period: SummedPeriod, withValues: boolean, view?: View): Promise<BehaviourSums | null>;
}

/** Counts the hours, functions and ranges, as a measure of memory use. */
export const entriesOf = (hours: readonly Hour[]): number =>
  hours.reduce((sum, { calls, values }) => sum + 1 + calls.size + (values?.size ?? 0), 0);
