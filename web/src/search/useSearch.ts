import { readHash } from '#trace/search/writtenHash.ts';
import { apiQuery } from '../shared/model/parseQuery.ts';
import { useSearchedCase } from './cases/casePreview.tsx';
import { useHashUses } from './hashUses.tsx';
import { useLiveRows } from './useLiveRows.ts';
import { type SearchAddress, useSearchAddress } from './useSearchAddress.ts';
import { type SearchInput, useSearchInput } from './useSearchInput.ts';
import { type SearchResults, useSearchResults } from './useSearchResults.ts';

export interface SearchProps {
  readonly search: ReturnType<typeof useSearch>;
}

/** The state of the search page. The address holds a text, the text is parsed, its results are loaded, and live updates change them. */
export function useSearch() {
  const address = useSearchAddress();
  const input = useSearchInput(address.text);
  const results = useSearchResults(address, input);
  const caseFile = useSearchedCase(input.isValidSearch && address.isList ? apiQuery(input.parsed, 0) : {});
  const hash = documentHashOf(address, input, results);
  const hashLookup = useHashUses(hash);
  const live = useLiveRows(address, results);
  const hasNoMatch = address.isList && live.isEmpty && results.searchedTo === undefined;
  return { address, input, results, caseFile, hash, hashLookup, live, hasNoMatch };
}

/** The search text as the hash of a document. The list is awaited, because the ID of a listed transaction is not such a hash. */
function documentHashOf(
  { text, isList }: SearchAddress,
  { isExplaining }: SearchInput,
  { list, listed }: SearchResults,
): string | null {
  const hash = isList && !list.isLoading && !isExplaining ? readHash(text) : null;
  return listed.some(({ txId }) => txId === hash) ? null : hash;
}
