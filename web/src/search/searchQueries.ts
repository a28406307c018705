import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useEffect, useEffectEvent } from 'react';
import { useChannels } from '../shared/api/channels.ts';
import { addressOf, ApiError, ask } from '../shared/api/client.ts';
import { traceRef } from '../shared/api/inputs.ts';
import type {
  Block,
  BlockList,
  TraceConditions,
  TraceList,
  TraceListQuery,
  TraceSummary,
} from '../shared/api/types.ts';
import { fitForAddress } from '#trace/texts/errorExcerpt.ts';
import { mayBeError } from './model/errorText.ts';

const PAGE = 100;

/**
 * `makeQuery` is called only for the first page, so that relative times do not change while the user scrolls. Once a search has
 * stopped early, its further pages search all remaining transactions.
 *
 * @param key null while the query is not known yet
 */
export function useTraces(key: readonly unknown[] | null, makeQuery: () => TraceListQuery) {
  const firstPage = () => ({ ...makeQuery(), limit: PAGE, partial: true });
  return useInfiniteQuery<TraceList, ApiError, TraceList[], readonly unknown[], TraceListQuery | null>({
    queryKey: ['traces', ...(key ?? [])],
    enabled: key !== null,
    initialPageParam: null,
    queryFn: ({ pageParam, signal }) => ask('searchTraces', pageParam ?? firstPage(), signal),
    getNextPageParam: (last, _pages, lastParam) =>
      last.next === null
        ? undefined
        : { ...(lastParam ?? firstPage()), cursor: last.next, ...(last.searchedTo && { partial: false }) },
    select: (data) => data.pages,
  });
}

/** The query that explains a search text as an error. It is disabled unless the text may be an error message. */
export function explanationQuery(text: string) {
  const input = { text: fitForAddress(text) };
  return {
    queryKey: ['explanation', input],
    queryFn: ({ signal }: { readonly signal: AbortSignal }) => ask('explainError', input, signal),
    enabled: mayBeError(text),
  };
}

/**
 * The number of matching transactions on all pages.
 *
 * @param added how many live rows the list shows. The store counts again when this changes, because its last count may already include
 * some of them
 */
export function useTotal(conditions: TraceConditions, added = 0) {
  const input = { ...conditions, limit: 1, count: true, partial: true };
  return useQuery<TraceList['total'], ApiError>({
    queryKey: ['total', input, added],
    queryFn: async ({ signal }) => (await ask('searchTraces', input, signal)).total,
    placeholderData: keepPreviousData,
  });
}

/** Searches the newest blocks of each channel for a hash, or all blocks if `isThorough`, which may take many requests. */
export function useBlocksWithHash(hash: string | null, isThorough: boolean) {
  const channels = useChannels().data?.items.flatMap(({ channel }) => channel || []) ?? [];
  return useQuery<{ readonly items: readonly Block[]; readonly hasOlder: boolean }, ApiError>({
    queryKey: ['blockHash', hash, isThorough],
    enabled: hash !== null && channels.length > 0,
    async queryFn({ signal }) {
      let hasOlder = false;
      for (const channel of channels) {
        let cursor: string | null = null;
        do {
          const { items, next }: BlockList = await ask('listBlocks', { channel, hash: hash!, cursor }, signal);
          if (items.length > 0) {
            return { items, hasOlder: false };
          }
          hasOlder ||= next !== null && !isThorough;
          cursor = isThorough ? next : null;
        } while (cursor !== null);
      }
      return { items: [], hasOlder };
    },
  });
}

/** Whether there is a transaction with this ID, or an error that its page explains. */
export async function isTransaction(txId: string): Promise<boolean> {
  try {
    await ask('getTrace', traceRef(txId));
    return true;
  } catch (error) {
    return !(error instanceof ApiError && error.status === 404);
  }
}

/**
 * Loads the newest rows when a stream has started, because some may have arrived between the list and the stream.
 *
 * @param conditions of the search; null while the stream is closed
 * @param onRows receives the rows, and whether these are all recent matching rows
 */
export function useMissedRows(
  conditions: TraceConditions | null,
  onRows: (newest: readonly TraceSummary[], isAll: boolean) => void,
): void {
  const told = useEffectEvent(onRows);
  const load = useEffectEvent((signal: AbortSignal) =>
    ask('searchTraces', { ...conditions, limit: PAGE, partial: true }, signal),
  );
  // Unlike the object, the address stays equal from one rendering to the next.
  const address = conditions && addressOf('searchTraces', conditions);
  useEffect(() => {
    if (address === null) {
      return undefined;
    }
    const left = new AbortController();
    void load(left.signal)
      .then(({ items, next, searchedTo }) => told(items, next === null || searchedTo !== undefined))
      // The error is ignored here, because the list itself shows it.
      .catch(() => undefined);
    return () => left.abort();
  }, [address]);
}
