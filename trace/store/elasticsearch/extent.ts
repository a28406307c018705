import type { FindingCode } from '../../findings/codes.ts';
import { bucketWidth } from '../throughputBuckets.ts';
import { formatTime } from '../time.ts';
import type { Statistics, StatisticsQuery } from '../traceStore.ts';
import type { Counted } from './edgePercentiles.ts';

/** More than the number of existing kinds of findings. */
const MOST_KINDS = 1000;

/** Selects the traces that have a start time. */
export const STARTED = { range: { started: { gte: 0 } } };

/** The first aggregations of statistics, on which the others depend. `extentOf` reads their results. */
export const EXTENT = {
  findings: { terms: { field: 'findingKinds', size: MOST_KINDS } },
  started: { filter: STARTED, aggs: { first: { min: { field: 'started' } }, last: { max: { field: 'started' } } } },
};

interface Extent {
  readonly findings: { readonly buckets: readonly (Counted & { readonly key: string })[] };
  readonly started: Readonly<Record<'first' | 'last', { readonly value: number | null }>>;
}

/** @throws StoreError `invalid_query` */
export function extentOf(
  query: StatisticsQuery,
  answer: Readonly<Record<string, unknown>>,
): Pick<Statistics, 'from' | 'to' | 'bucketUs' | 'findings'> {
  const { findings, started } = answer as unknown as Extent;
  const [first, last] = [started.first.value, started.last.value];
  return {
    from: query.from ?? (first === null ? null : formatTime(first)),
    to: query.to ?? (last === null ? null : formatTime(last)),
    bucketUs: bucketWidth(query, first, last),
    findings: findings.buckets
      .map(({ key, doc_count: count }) => {
        const [code = '', severity = ''] = key.split(' ');
        return { code: code as FindingCode, severity, count };
      })
      .toSorted((a, b) => b.count - a.count || (a.code < b.code ? -1 : 1)),
  };
}
