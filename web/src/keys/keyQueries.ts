import { useInfiniteQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { useParams, useSearchParams } from 'react-router';
import { spelt } from '#ledger/questions/cells.ts';
import type { KeyName } from '../../../trace/keys/keyHistory.ts';
import { looksLikeHash } from '../../../trace/keys/keyParts.ts';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { KeyHistory } from '../shared/api/types.ts';
import { hashOfKey } from '../shared/model/hashes.ts';

/** Returns the key in the URL, and the block as of which it is shown; the block is null for the current state. A plain private key is hashed. */
export function useAddressedKey(): { readonly name: KeyName; readonly block: number | null } {
  const { channel = '', namespace = '' } = useParams();
  const [params] = useSearchParams();
  const [collection, block] = [params.get('collection'), params.get('block') ?? ''];
  const written = params.get('key') ?? '';
  // An address that somebody wrote manually may separate the parts of a composite key with `%00`.
  const key = collection === null ? spelt(written) : looksLikeHash(written) ? written : hashOfKey(written);
  return {
    name: { channel, namespace, key, ...(collection !== null && { collection }) },
    block: /^\d{1,10}$/.test(block) ? Number(block) : null,
  };
}

/** Replaces a plain private key in the address by its hash, so that it does not stay in the tab's history or in copied links. */
export function useHashInAddress(hash: string): void {
  const [params, setParams] = useSearchParams();
  const isPlain = params.has('collection') && params.get('key') !== hash;
  useEffect(() => {
    if (isPlain) {
      setParams((before) => new URLSearchParams({ ...Object.fromEntries(before), key: hash }), { replace: true });
    }
  }, [isPlain, hash, setParams]);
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
    queryFn: ({ pageParam, signal }) => ask('getKeyHistory', { ...query, cursor: pageParam }, signal),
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

/** Loads all entries and gaps of a key up to a block. */
export async function wholeHistory(name: KeyName, block: number | null): Promise<Pick<KeyHistory, 'items' | 'gaps'>> {
  const pages: KeyHistory[] = [];
  do {
    const cursor = pages.at(-1)?.next ?? null;
    pages.push(await ask('getKeyHistory', { ...keyQuery(name), block, limit: 1000, cursor }));
  } while (pages.at(-1)?.next !== null);
  return { items: pages.flatMap(({ items }) => items), gaps: pages.flatMap(({ gaps }) => gaps) };
}
