import { type InfiniteData, keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import type { LogPage, LogQuery } from '../../../../server/logs/schemas.ts';
import { type ApiError, ask } from '../api/client.ts';

/** Selects log lines. Without a time or a transaction, it selects the end of the logs. */
export interface LogSubject extends Readonly<Pick<LogQuery, 'at' | 'node' | 'txId' | 'channel'>> {
  /** The end of the activity that started at that time. */
  readonly end?: string | null;
}

/** The server whose lines a view shows. Each server has its own lines, and cursors of its own. */
export interface ChosenServer {
  name?: string | undefined;
}

/** A load balancer that chooses one of two servers at random misses the wanted one this often only once in 2,000 times. */
const MAX_ATTEMPTS = 12;

/** Repeats the request until the chosen server answers. The last attempt accepts any server, because the chosen one may have stopped. */
async function readPage(query: Omit<LogQuery, 'limit'>, chosen: ChosenServer, signal: AbortSignal): Promise<LogPage> {
  for (let attempt = 1; attempt < MAX_ATTEMPTS; attempt++) {
    const page = await ask('listLogLines', { ...query, server: chosen.name }, signal);
    chosen.name ??= page.nodes.length > 0 ? page.server : page.elsewhere?.find(({ isServing }) => isServing)?.name;
    if (page.server === undefined || page.server === (chosen.name ?? page.server)) {
      return page;
    }
  }
  chosen.name = undefined;
  return ask('listLogLines', query, signal);
}

/** The lines on one side of a moment. */
export function useLogLines(query: Omit<LogQuery, 'limit'>, chosen: ChosenServer, enabled = true) {
  return useInfiniteQuery<LogPage, ApiError, InfiniteData<LogPage>, unknown[], string | undefined>({
    queryKey: ['logs', query],
    queryFn: ({ signal, pageParam: cursor }) => readPage({ ...query, cursor }, chosen, signal),
    initialPageParam: query.cursor,
    getNextPageParam: ({ next }) => next,
    placeholderData: keepPreviousData,
    enabled,
    // Never refetch, because lines must not move while somebody reads them.
    staleTime: 'static',
    gcTime: 0,
  });
}
