import { Skeleton } from 'antd';
import { ErrorNotice, NothingYet } from '../shared/parts/states.tsx';
import { StoppedSearch } from './stoppedSearch.tsx';
import type { SearchProps } from './useSearch.ts';

/** Says why rows are absent: they are being loaded, a request has failed, the store is empty, or the search has stopped early. */
export function SearchStatus({ search: { address, input, results, live } }: SearchProps) {
  const { list, searchedTo } = results;
  const isLoading = (list.isPending && input.isValidSearch) || input.isExplaining;
  const loadMore = () => void list.fetchNextPage();
  return (
    <>
      {isLoading && <Skeleton active className="panel pad" title={false} paragraph={{ rows: 10, width: '100%' }} />}
      {list.isError && !list.data && <ErrorNotice error={list.error} onRetry={() => void list.refetch()} />}
      {live.isEmpty && address.text === '' && <NothingYet />}
      {searchedTo !== undefined && (
        <StoppedSearch searchedTo={searchedTo} isLoading={list.isFetchingNextPage} onContinue={loadMore} />
      )}
      {/* If there are rows, the table shows this error at its end. */}
      {live.rows.length === 0 && list.isFetchNextPageError && <ErrorNotice error={list.error} onRetry={loadMore} />}
    </>
  );
}
