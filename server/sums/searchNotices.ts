import type { Sums } from '#ledger/tables/sumAnswers.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { unknownNamesOfSearch } from '../names/knownNames.ts';
import type { FieldSource } from '../traces/columns.ts';
import { contentsNotices } from '../traces/contentsNotices.ts';

/** The notices that the list of transactions would have for the same search. */
export async function searchNotices(
  { store, contents }: FieldSource,
  query: TraceQuery,
  sums: Sums,
): Promise<InputIssue[]> {
  const isEmpty = sums.counted + sums.notValid + sums.withoutField === 0;
  return [
    ...(await unknownNamesOfSearch(store, query, isEmpty)),
    ...(await contentsNotices(store, query, { contents, isEmpty })),
  ];
}
