import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { Statistics } from '../shared/api/types.ts';
import type { PageRange } from '../shared/range/pageRange.ts';
import { figuresInput } from './figuresInput.ts';

const MIN_REFETCH_MS = 5000;
const SETTLED = 60_000;
/** The delay between two requests is this multiple of the response time, so that the server has time for other clients. */
const EASE = 20;

export interface RangeStatistics {
  readonly statistics: Statistics;
  readonly range: PageRange;
  /** Response time in milliseconds. */
  readonly took: number;
}

/** While another range is loading, the previous figures stay, with their own `range`. */
export function useRangeStatistics(range: PageRange | null) {
  return useQuery<RangeStatistics, ApiError>({
    queryKey: ['statistics', 'overview', range?.from ?? null, range?.to ?? null],
    queryFn: async ({ signal }) => {
      const began = performance.now();
      const statistics = await ask('getStatistics', figuresInput(range!), signal);
      return { statistics, range: range!, took: performance.now() - began };
    },
    enabled: range !== null,
    placeholderData: keepPreviousData,
    staleTime: MIN_REFETCH_MS,
    refetchInterval: ({ state: { data, isInvalidated } }) =>
      isInvalidated && range !== null && range.to >= Date.now() - SETTLED
        ? Math.max(MIN_REFETCH_MS, EASE * (data?.took ?? 0))
        : false,
  });
}
