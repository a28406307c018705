import type { StatisticsQuery } from '#trace/statistics.ts';
import type { ActivityTotals } from './activityTotals.ts';
import type { DurationSample, SampleSize } from './durationSample.ts';
import type { TimeRange } from './slices.ts';
import type { TraceCounts, TraceKind } from './traceCounts.ts';

/** The traces that a question is about, apart from their time. */
export type Selection = Pick<StatisticsQuery, 'channel' | 'view'>;

/** The first and the last start time of some traces. */
export interface Ends {
  readonly first: number;
  readonly last: number;
}

/** The time of a question. */
export interface Buckets {
  readonly range: TimeRange;
  readonly ends: Ends | null;
  readonly bucketUs: number;
}

/** What a back end loads for statistics. */
export interface TraceSource {
  /** Differs after any summary has changed, also by the passing of time. */
  version(): Promise<string>;
  select(selection: Selection): Promise<SelectedTraces>;
}

/** Summaries as they are now. What is written while a question is answered may or may not be included. */
export interface SelectedTraces {
  /** Null if no trace of the range has a start time. */
  ends(range: TimeRange): Promise<Ends | null>;
  within(buckets: Buckets): Promise<TraceFigures>;
  /** Only in a back end that counts the traces that retention deletes. */
  expired?(range: TimeRange): Promise<ExpiredCounts>;
  /** The traces among those that have a summary again. */
  eachReread?(range: TimeRange, use: (trace: TimedCount) => void): Promise<void>;
}

export interface TimedCount {
  readonly at: number;
  readonly kind: TraceKind;
  readonly count: number;
}

export interface ExpiredCounts {
  readonly periodUs: number;
  /** At the starts of their periods, ascending. */
  readonly counts: readonly TimedCount[];
}

export interface TraceFigures {
  /** With all names. Those that a view hides are removed afterwards. */
  counts(): Promise<TraceCounts>;
  /** The number of traces with a duration. It may be estimated from one in `every`. */
  countTimed(every: number): Promise<number>;
  /** Of the traces with a duration, for each bucket that has any, ascending. */
  timedEnds(): Promise<Ends[]>;
  /** Together they have each chosen trace once. */
  samples(size: SampleSize): Promise<readonly DurationSample[]>;
  /** As the view shows it. */
  activity(): Promise<ActivityTotals>;
}
