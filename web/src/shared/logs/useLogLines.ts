import { type InfiniteData, keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import type { LogPage, LogQuery } from '../../../../server/logs/schemas.ts';
import { type ApiError, getJson, paths } from '../api/client.ts';

/** Selects log lines. Without a time or a transaction, it selects the end of the logs. */
export interface LogSubject extends Readonly<Pick<LogQuery, 'at' | 'node' | 'txId' | 'channel'>> {
  /** The end of the activity that started at that time. */
  readonly end?: string | null;
}

/** The lines on one side of a moment. */
export function useLogLines(query: Omit<LogQuery, 'limit'>, enabled = true) {
  return useInfiniteQuery<LogPage, ApiError, InfiniteData<LogPage>, unknown[], string | undefined>({
    queryKey: ['logs', query],
    queryFn: ({ signal, pageParam: cursor }) => getJson(paths.logs({ ...query, cursor }), signal),
    initialPageParam: query.cursor,
    getNextPageParam: ({ next }) => next,
    placeholderData: keepPreviousData,
    enabled,
    // Never refetch, because lines must not move while somebody reads them.
    staleTime: 'static',
    gcTime: 0,
  });
}
