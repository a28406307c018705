import { useInfiniteQuery } from '@tanstack/react-query';
import { useParams, useSearchParams } from 'react-router';
import type { KeyName } from '../../../trace/keys/keyHistory.ts';
import { type ApiError, getJson, paths } from '../shared/api/client.ts';
import type { KeyHistory } from '../shared/api/types.ts';

/** Returns the key in the URL, and the block as of which it is shown; the block is null for the current state. */
export function useAddressedKey(): { readonly name: KeyName; readonly block: number | null } {
  const { channel = '', namespace = '' } = useParams();
  const [params] = useSearchParams();
  const [collection, block] = [params.get('collection'), params.get('block') ?? ''];
  return {
    name: { channel, namespace, key: params.get('key') ?? '', ...(collection !== null && { collection }) },
    block: /^\d{1,10}$/.test(block) ? Number(block) : null,
  };
}

/** A key as parameters of the API. */
export const keyQuery = ({ channel, namespace, collection, key }: KeyName) => ({
  channel,
  chaincode: namespace,
  ...(collection !== undefined && { collection }),
  key,
});

interface Part {
  readonly block: number | null;
  readonly only: 'versions' | 'failed' | null;
  readonly limit: number;
}

/** Returns the loaded pages of the history, merged into one. */
export function useKeyHistory(name: KeyName, part: Part) {
  const query = { ...keyQuery(name), ...part };
  return useInfiniteQuery<KeyHistory, ApiError, KeyHistory | undefined, readonly unknown[], string | null>({
    queryKey: ['keyHistory', keyQuery(name), part],
    initialPageParam: null,
    queryFn: ({ pageParam, signal }) => getJson(paths.keyHistory({ ...query, cursor: pageParam }), signal),
    getNextPageParam: ({ next }) => next,
    select: ({ pages }) =>
      pages[0] && {
        ...pages[0],
        items: pages.flatMap(({ items }) => items),
        gaps: pages.flatMap(({ gaps }) => gaps),
        next: pages.at(-1)?.next ?? null,
      },
  });
}
