import { useMemo } from 'react';
import { apiQuery } from '../shared/model/parseQuery.ts';
import { timeZone } from '../shared/model/timeZone.ts';
import { rowKey } from './model/live.ts';
import { useTraces } from './searchQueries.ts';
import type { SearchAddress } from './useSearchAddress.ts';
import type { SearchInput } from './useSearchInput.ts';

export type SearchResults = ReturnType<typeof useSearchResults>;

/** Loads the matching transactions page by page. The rows do not include live updates. */
export function useSearchResults(
  { text, sorting, column, isList }: SearchAddress,
  { organizations, parsed, isValidSearch }: SearchInput,
) {
  const key = [text, sorting.sort, sorting.order, timeZone(), ...column];
  const list = useTraces(organizations === null || !isValidSearch ? null : key, () => ({
    ...apiQuery(parsed, Date.now()),
    ...sorting,
    column,
    matches: true,
  }));
  const listed = useMemo(() => list.data?.flatMap((page) => page.items) ?? [], [list.data]);
  // The cells are kept apart from the rows, because an update replaces a row by one without them.
  const cells = useMemo(() => new Map(listed.map((row) => [rowKey(row), row.columns])), [listed]);
  const matches = useMemo(
    () => new Map(listed.flatMap((row) => (row.matches?.length ? [[rowKey(row), row.matches] as const] : []))),
    [listed],
  );
  // Relative times count back from the time at which the list was loaded, because the stream continues that list.
  const conditions = useMemo(
    () => (list.dataUpdatedAt === 0 || !isValidSearch ? null : apiQuery(parsed, list.dataUpdatedAt)),
    [parsed, isValidSearch, list.dataUpdatedAt],
  );
  return {
    /** Changes whenever another list is requested. */
    searchKey: key.join(' '),
    list,
    listed,
    addedColumns: { fields: column, cells, matches },
    /** Null until the first page is loaded. */
    conditions,
    /** The time at which the search has stopped early, if it has. */
    searchedTo: isList ? list.data?.at(-1)?.searchedTo : undefined,
  };
}
