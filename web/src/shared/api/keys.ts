import { useInfiniteQuery } from '@tanstack/react-query';
import { compositeKey } from '../../../../trace/keys/keyParts.ts';
import { type ApiError, ask } from './client.ts';
import type { KeyList } from './types.ts';

export interface KeySearch {
  readonly channel?: string | undefined;
  readonly chaincode?: string | undefined;
  readonly prefix: string;
  /** `true` adds the endorsement policy of each key. */
  readonly policies?: boolean | undefined;
  /** `false` leaves out the keys of system chaincodes. */
  readonly system?: boolean | undefined;
}

/** The position at which a list continues: which prefix, and which key. */
interface Place {
  readonly form: number;
  readonly cursor: string | null;
}

interface KeyPage {
  readonly items: KeyList['items'];
  readonly next: Place | null;
}

/** Nobody types the separators of a composite key, so `color / bl` is also read as the key parts that the page shows. */
export function prefixesOf(typed: string): string[] {
  const [objectType = '', ...attributes] = typed.split(/ \/(?: |$)/);
  const separator = compositeKey('').slice(0, compositeKey('').length / 2);
  return typed === '' || typed.startsWith(separator)
    ? [typed]
    : [typed, compositeKey(objectType, attributes).slice(0, -separator.length)];
}

/** The keys that begin with a prefix, page by page. No request is sent if the search is null. */
export function useKeys(search: KeySearch | null, limit: number) {
  const { prefix = '', ...scope } = search ?? {};
  const prefixes = prefixesOf(prefix);
  async function pageAt({ form, cursor }: Place, signal: AbortSignal): Promise<KeyPage> {
    const query = { ...scope, prefix: prefixes[form] || null, limit, cursor };
    const { items, next } = await ask('listKeys', query, signal);
    if (next !== null || form === prefixes.length - 1) {
      return { items, next: next === null ? null : { form, cursor: next } };
    }
    const following = await pageAt({ form: form + 1, cursor: null }, signal);
    return { items: [...items, ...following.items], next: following.next };
  }
  return useInfiniteQuery<KeyPage, ApiError, KeyList['items'], readonly unknown[], Place>({
    queryKey: ['keys', search, limit],
    enabled: search !== null,
    initialPageParam: { form: 0, cursor: null },
    queryFn: ({ pageParam, signal }) => pageAt(pageParam, signal),
    getNextPageParam: ({ next }) => next,
    select: ({ pages }) => pages.flatMap(({ items }) => items),
  });
}
