import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { countOf } from '#trace/figures.ts';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { Statistics } from '../shared/api/types.ts';
import { isoOf } from '../shared/model/time.ts';
import { firstBucketOf, type PageRange } from '../shared/range/pageRange.ts';

export interface RangeFindings {
  readonly findings: NonNullable<NonNullable<Statistics['breakdown']>['finding']>;
  readonly hasTransactions: boolean;
  readonly range: PageRange;
}

/** The figures for the charts of findings. While another range is loading, the previous figures stay, with their own `range`. */
export function useRangeFindings(range: PageRange | null) {
  return useQuery<RangeFindings, ApiError>({
    queryKey: ['statistics', 'findings', range?.from ?? null, range?.to ?? null],
    queryFn: async ({ signal }) => {
      const { from, to, bucketMs } = range!;
      const query = { from: isoOf(from), to: isoOf(to), bucketUs: bucketMs * 1000, by: 'finding' } as const;
      const { breakdown, states } = await ask('getStatistics', query, signal);
      return { findings: breakdown?.finding ?? [], hasTransactions: countOf('total', states) > 0, range: range! };
    },
    enabled: range !== null,
    placeholderData: keepPreviousData,
    // Poll, because the live stream does not refetch these statistics, and a range of a week moves only every few hours.
    refetchInterval: range?.kind === 'live' && 30_000,
  });
}

type Figures = RangeFindings['findings'];

export const transactionsIn = (figures: Figures): number => figures.reduce((sum, { count }) => sum + count, 0);

/** Returns the number of transactions in each bucket of the range, including empty buckets. */
export function barsOf(figures: Figures, range: PageRange): number[] {
  const { to, bucketMs } = range;
  const from = firstBucketOf(range);
  const bars = Array.from({ length: Math.max(1, Math.ceil((to - from) / bucketMs)) }, () => 0);
  for (const { at, count } of figures.flatMap(({ times }) => times)) {
    const index = Math.floor((Date.parse(at) - from) / bucketMs);
    if (index >= 0 && index < bars.length) {
      bars[index] = (bars[index] ?? 0) + count;
    }
  }
  return bars;
}
