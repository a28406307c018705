import { useInfiniteQuery } from '@tanstack/react-query';
import type { CaseFile } from '#ledger/cases/answers.ts';
import { type ApiError, ask } from '../../shared/api/client.ts';

const INDEXING_POLL_MS = 3000;

const isIndexing = ({ omissions }: CaseFile) => omissions.some(({ kind }) => kind === 'indexing');

/** The steps of a value that were loaded so far. @param value null asks nothing */
export function useCaseFile(value: string | null, limit: number) {
  return useInfiniteQuery<CaseFile, ApiError, CaseFile, readonly unknown[], string | null>({
    queryKey: ['case', value, limit],
    enabled: value !== null,
    initialPageParam: null,
    queryFn: ({ pageParam: cursor, signal }) => ask('getCase', { value: value!, limit, cursor }, signal),
    getNextPageParam: ({ next }) => next,
    select: ({ pages }) => ({ ...pages.at(-1)!, items: pages.flatMap(({ items }) => items) }),
    refetchInterval: ({ state }) => (state.data?.pages.some(isIndexing) === true ? INDEXING_POLL_MS : false),
  });
}
