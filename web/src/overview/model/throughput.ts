import { countOf } from '#trace/figures.ts';
import type { Statistics, TxState } from '../../shared/api/types.ts';
import type { TimeWindow } from '../../shared/model/range.ts';
import { observedMs } from '../../shared/range/observedTime.ts';
import { firstBucketOf, type PageRange } from '../../shared/range/pageRange.ts';

/** Transactions a second in one bar of the chart. */
export interface Column {
  /** Start of the bucket in milliseconds since 1970. The first bucket may begin before the range, and the last end after it. */
  readonly at: number;
  /** In the order of `STACKED`. */
  readonly rates: readonly number[];
}

/** From the bottom of a bar to its top. Failures come first, because the axis makes even a few of them visible. */
export const STACKED: readonly TxState[] = ['lost', 'rejected', 'invalid', 'valid', 'query', 'in_progress', 'unknown'];

/** A bar that covers less than this share of its bucket would show a meaningless rate. */
const MIN_BUCKET_SHARE = 0.25;

/** Narrows a range to the bars in which FTL observed the network. Observed time without transactions stays, because it may be an outage. */
export function observedPart(range: PageRange, observed: TimeWindow): PageRange {
  const { bucketMs } = range;
  const from = Math.max(range.from, firstBucketOf({ from: observed.from, bucketMs }));
  const to = Math.min(range.to, firstBucketOf({ from: observed.to, bucketMs }) + bucketMs);
  return from < to ? { ...range, from, to } : range;
}

/** Returns one column per bucket, including buckets without transactions. */
export function columnsOf(
  throughput: Statistics['throughput'],
  { from, to, bucketMs }: PageRange,
  observed: TimeWindow,
  nowMillis: number,
): Column[] {
  const states = new Map(throughput.map((bucket) => [Date.parse(bucket.at), bucket.states]));
  const columns: Column[] = [];
  for (let at = firstBucketOf({ from, bucketMs }); at < to; at += bucketMs) {
    if (nowMillis - at < bucketMs * MIN_BUCKET_SHARE) {
      break;
    }
    const ms = Math.max(
      bucketMs * MIN_BUCKET_SHARE,
      observedMs({ from: Math.max(at, from), to: Math.min(at + bucketMs, to) }, observed),
    );
    const counts = states.get(at) ?? {};
    columns.push({ at, rates: STACKED.map((state) => ((counts[state] ?? 0) * 1000) / ms) });
  }
  return columns;
}

/** The height of a bar up to and including a layer. */
export const heightOf = ({ rates }: Column, layer: number): number =>
  rates.slice(0, layer + 1).reduce((sum, rate) => sum + rate, 0);

export const totalOf = (column: Column): number => heightOf(column, STACKED.length);

/** Transactions a second. */
export const rateOf = ({ states }: Pick<Statistics, 'states'>, range: TimeWindow, observed: TimeWindow): number =>
  countOf('total', states) / Math.max(1, observedMs(range, observed) / 1000);
