import { useSearchParams } from 'react-router';
import { tokenValue } from '../shared/model/query.ts';
import { usePutAddress } from '../shared/parts/usePutAddress.ts';
import { SORTS, type Sorting } from './resultsTable.tsx';
import { isGrouped, useFieldChoice } from './useFieldChoice.ts';

export type SearchAddress = ReturnType<typeof useSearchAddress>;

/**
 * Reads and changes the address `/transactions?q=…&sort=…&order=…&live=1`. The search text defines the whole search, and the filters only
 * change the text.
 */
export function useSearchAddress() {
  const [params] = useSearchParams();
  const [push, replace] = [usePutAddress('push'), usePutAddress()];
  const text = params.get('q') ?? '';
  const choice = useFieldChoice();
  const isList = !isGrouped(choice);
  const column = isList ? choice.column : [];
  // The stream cannot select the transactions of an incident, and has no columns or sums.
  const canBeLive = tokenValue(text, 'incident') === undefined && isList && column.length === 0;
  const defaultSort = tokenValue(text, 'block') === undefined ? 'startedAt' : 'block';
  const sorting: Sorting = {
    sort: SORTS.find((one) => one === params.get('sort')) ?? defaultSort,
    order: params.get('order') === 'asc' ? 'asc' : 'desc',
  };
  return {
    text,
    choice,
    /** Whether the page lists transactions. Otherwise it counts them in groups. */
    isList,
    /** The fields that the list has as further columns. */
    column,
    sorting,
    canBeLive,
    isLive: canBeLive && params.get('live') === '1',
    setText: (next: string) => push({ q: next || null }),
    setSorting: ({ sort, order }: Sorting) =>
      push({ sort: sort === defaultSort ? null : sort, order: order === 'asc' ? 'asc' : null }),
    setLive: (isOn: boolean) => replace({ live: isOn ? '1' : null }),
  };
}
