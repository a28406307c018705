import { type InfiniteData, useInfiniteQuery } from '@tanstack/react-query';
import { Button } from 'antd';
import type { ReactNode } from 'react';
import type { Coverage } from '#ledger/assets/answers.ts';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { Input } from '../shared/api/types.ts';
import type { endOf, Scope } from './scope.ts';
import { whileIndexing } from '../shared/assets/assetQueries.ts';
import { PendingPart, QueryError } from '../shared/parts/inlineError.tsx';
import { FurtherOmissions } from './assetParts.tsx';
import { Empty } from './certainty.tsx';
import { assetTexts } from './texts.ts';

type Page<Item> = Coverage & { readonly items: readonly Item[]; readonly next: string | null };

function usePagedList<Item>(
  key: readonly unknown[],
  load: (cursor: string | undefined, signal: AbortSignal) => Promise<Page<Item>>,
) {
  return useInfiniteQuery<Page<Item>, ApiError, InfiniteData<Page<Item>>, unknown[], string | undefined>({
    queryKey: ['assets', 'pages', ...key],
    queryFn: ({ pageParam, signal }) => load(pageParam, signal),
    initialPageParam: undefined,
    getNextPageParam: ({ next }) => next,
    refetchInterval: ({ state }) => whileIndexing(state.data?.pages),
  });
}

export type TransferQuery = Scope &
  Pick<Input<'listTransfers'>, 'account' | 'type' | 'min' | 'max' | 'order' | 'limit'>;
type HolderQuery = ReturnType<typeof endOf> & Pick<Input<'listHolders'>, 'sort' | 'perOwner' | 'limit'>;

export const useTransfers = (query: TransferQuery) =>
  usePagedList(['transfers', query], (cursor, signal) => ask('listTransfers', { ...query, cursor }, signal));

export const useHolders = (query: HolderQuery) =>
  usePagedList(['holders', query], (cursor, signal) => ask('listHolders', { ...query, cursor }, signal));

interface Props<Item> {
  readonly list: ReturnType<typeof usePagedList<Item>>;
  /** The answer that the head of the page describes. */
  readonly head: Coverage;
  readonly show: (items: readonly Item[], answer: Coverage) => ReactNode;
}

/** The loaded items of a list, and a button that loads more. */
export function PagedList<Item>({ list, head, show }: Props<Item>) {
  const text = assetTexts.useText();
  if (list.data === undefined) {
    return <PendingPart query={list} className="pad" />;
  }
  const first = list.data.pages[0]!;
  const items = list.data.pages.flatMap((page) => page.items);
  return (
    <>
      {items.length === 0 ? (
        <Empty answer={first} className="pad" />
      ) : (
        <>
          <FurtherOmissions answers={list.data.pages} head={head} />
          {show(items, first)}
        </>
      )}
      <QueryError query={list} />
      {list.hasNextPage && (
        <div className="pages screen-only">
          <Button loading={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
            {text('showMore')}
          </Button>
        </div>
      )}
    </>
  );
}
