import { ResultsHead } from './resultsHead.tsx';
import { ResultsTable } from './resultsTable.tsx';
import type { SearchProps } from './useSearch.ts';

/** The matching transactions, below a head with their number. */
export function ResultsList({ search: { address, results, live } }: SearchProps) {
  const { list, conditions } = results;
  return (
    <>
      {conditions !== null && (
        <ResultsHead
          search={address.text}
          conditions={conditions}
          column={address.column}
          sorting={address.sorting}
          listed={{ count: live.rows.length, isExact: !list.hasNextPage }}
          added={live.state.admitted.length}
        />
      )}
      <ResultsTable
        rows={live.rows}
        added={results.addedColumns}
        fresh={live.state.fresh}
        unmatched={live.state.unmatched}
        sorting={address.sorting}
        onSort={address.setSorting}
        more={list.hasNextPage && results.searchedTo === undefined}
        isAtEnd={!list.hasNextPage}
        loadingMore={list.isFetchingNextPage}
        failedMore={list.isFetchNextPageError}
        onMore={() => void list.fetchNextPage()}
      />
    </>
  );
}
