import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ApiError, ask } from '../api/client.ts';
import type { Statistics } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';
import type { TimeWindow } from '../model/range.ts';
import { isoOf } from '../model/time.ts';

const SOMETIMES = 10_000;
const RARELY = 60_000;
/** The time in milliseconds for which late records may still arrive. */
const SETTLED = 60_000;
/** The delay between two requests is this multiple of the response time, so that the server has time for other clients. */
const EASE = 20;

interface Answered {
  readonly statistics: Statistics;
  /** Response time in milliseconds. */
  readonly took: number;
  readonly window: TimeWindow;
}

interface Asked {
  readonly channel: string | null;
  readonly window: TimeWindow;
  /** Bucket width of the throughput; by default, the server chooses it. */
  readonly bucketMs?: number;
  readonly enabled?: boolean;
}

export function rangeQuery(channel: string | null, { from, to }: TimeWindow) {
  return { from: isoOf(from), to: isoOf(to), ...(channel !== null && { channel }) };
}

/**
 * Outcomes, throughput and calls of a time range. While another range is loading, the previous data stays, with its own `window`. Data that
 * may still change is loaded again automatically.
 */
export function useStatistics({ channel, window, bucketMs, enabled = true }: Asked) {
  return useQuery<Answered, ApiError>({
    queryKey: ['statistics', channel, window.from, window.to, bucketMs ?? null],
    queryFn: async ({ signal }) => {
      const began = performance.now();
      const query = { ...rangeQuery(channel, window), ...(bucketMs !== undefined && { bucketUs: bucketMs * 1000 }) };
      const statistics = await ask('getStatistics', query, signal);
      return { statistics, took: performance.now() - began, window };
    },
    enabled,
    placeholderData: keepPreviousData,
    staleTime: () => (window.to < Date.now() - SETTLED ? RARELY : SOMETIMES / 2),
    refetchInterval: ({ state: { data, isInvalidated } }) =>
      isInvalidated && window.to >= Date.now() - SETTLED ? Math.max(SOMETIMES, EASE * (data?.took ?? 0)) : false,
  });
}

/** The interval for reloading data about a time, as long as it may change. */
export const whileRecent = (at: number) => at >= Date.now() - SETTLED && SOMETIMES;

/** The nodes as they were at a time. */
export function useNodeStates(channel: string | null, at: number) {
  const query = { at: isoOf(at), ...(channel !== null && { channel }) };
  return useApi(['nodeStates', query], 'listNodeStates', query, {
    placeholderData: keepPreviousData,
    refetchInterval: () => whileRecent(at),
  });
}
