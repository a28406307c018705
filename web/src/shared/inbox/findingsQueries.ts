import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { countOf } from '#trace/figures.ts';
import { type ApiError, getJson, paths } from '../api/client.ts';
import type { Statistics } from '../api/types.ts';
import { isoOf } from '../model/time.ts';
import type { PageRange } from '../range/pageRange.ts';

export interface RangeFindings {
  readonly findings: NonNullable<NonNullable<Statistics['breakdown']>['finding']>;
  readonly hasTransactions: boolean;
  readonly range: PageRange;
}

/** While another range is loading, the previous figures stay, with their own `range`. */
export function useRangeFindings(range: PageRange | null) {
  return useQuery<RangeFindings, ApiError>({
    queryKey: ['statistics', 'findings', range?.from ?? null, range?.to ?? null],
    queryFn: async ({ signal }) => {
      const { from, to, bucketMs } = range!;
      const path = paths.statistics({ from: isoOf(from), to: isoOf(to), bucketUs: bucketMs * 1000, by: ['finding'] });
      const { breakdown, states } = await getJson<Statistics>(path, signal);
      return { findings: breakdown?.finding ?? [], hasTransactions: countOf('total', states) > 0, range: range! };
    },
    enabled: range !== null,
    placeholderData: keepPreviousData,
    // The stream does not refetch statistics, and a range of a week moves only every few hours.
    refetchInterval: range?.kind === 'live' && 30_000,
  });
}
