import type { Sums } from '#ledger/tables/sumAnswers.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { unknownNamesOfSearch } from '../names/knownNames.ts';
import type { FieldSource } from './columns.ts';
import { contentsNotices } from './contentsNotices.ts';

/** The notices about the unknown names and the contents of a search. */
export async function searchNotices(
  { store, contents }: FieldSource,
  query: TraceQuery,
  isEmpty: boolean,
): Promise<InputIssue[]> {
  return [
    ...(await unknownNamesOfSearch(store, query, isEmpty)),
    ...(await contentsNotices(store, query, { contents, isEmpty })),
  ];
}

/** The notices that the list of transactions would have for the same search. */
export const sumsNotices = (source: FieldSource, query: TraceQuery, sums: Sums): Promise<InputIssue[]> =>
  searchNotices(source, query, sums.counted + sums.notValid + sums.withoutField === 0);
