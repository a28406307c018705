import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useEffect, useEffectEvent } from 'react';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { TraceSummary } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { useTraceEvents } from '../shared/live/useTraceEvents.ts';

/** Milliseconds between requests for a block that no record mentions yet, or that peers may still commit. */
const AWAIT_MS = 5000;
const PAGE = 1000;

export function useBlock(channel: string, number: number | null) {
  return useApi(
    ['block', 'details', channel, number],
    'getBlock',
    { channel, number: number ?? 0 },
    {
      enabled: number !== null,
      refetchInterval: ({ state: { data, error } }) =>
        error?.status === 404 || (data?.settlesAt ?? null) !== null ? AWAIT_MS : false,
    },
  );
}

export const BLOCKS_PER_PAGE = 50;

/** @param before shows only blocks with lower numbers */
export function useBlocks(channel: string, before: number | null) {
  return useApi(
    ['blocks', channel, before],
    'listBlocks',
    { channel, before, limit: BLOCKS_PER_PAGE },
    {
      refetchInterval: ({ state: { data } }) => (data?.items.some((one) => one.settlesAt !== null) ? AWAIT_MS : false),
    },
  );
}

/** Summaries of the block's transactions, with function and creator, which the block itself does not list. */
export function useBlockTransactions(channel: string, number: number) {
  return useQuery<readonly TraceSummary[], ApiError>({
    queryKey: ['block', 'transactions', channel, number],
    queryFn: async ({ signal }) => {
      const found: TraceSummary[] = [];
      let cursor: string | undefined;
      do {
        const page = await ask('searchTraces', { channel, block: number, limit: PAGE, cursor }, signal);
        found.push(...page.items);
        cursor = page.next ?? undefined;
      } while (cursor !== undefined);
      return found;
    },
  });
}

/** Refetches the block when its transactions change, because each commit changes them. */
export function useBlockUpdates(channel: string, number: number): void {
  const queries = useQueryClient();
  const load = useEffectEvent(() => void queries.invalidateQueries({ queryKey: ['block'] }, { cancelRefetch: false }));
  const stream = useTraceEvents({ channel, block: number }, { onTrace: () => load(), onGap: () => load() });
  useEffect(() => {
    // Refetch when the stream opens, because the block may have changed since it was loaded.
    if (stream === 'open') {
      load();
    }
  }, [stream]);
}
