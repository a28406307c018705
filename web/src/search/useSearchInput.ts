import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import { parseQuery } from '../shared/model/parseQuery.ts';
import { useOrganizations } from '../shared/parts/useOrganizations.ts';
import { explanationQuery } from './searchQueries.ts';

/** The limit of the API for the words of a search. */
const MAX_SEARCH_TEXT = 256;

export type SearchInput = ReturnType<typeof useSearchInput>;

/** Parses the search text, and decides whether it is a search or a pasted error message that the page explains instead. */
export function useSearchInput(text: string) {
  const organizations = useOrganizations(text);
  const parsed = useMemo(
    () => parseQuery(text, { findings: FINDING_CODES, organizations: organizations ?? [] }),
    [text, organizations],
  );
  const { data: answer, isLoading: isExplaining, isSuccess: mayBeError } = useQuery(explanationQuery(text));
  const isWellFormed = parsed.problems.length === 0;
  const canBeSearch = isWellFormed && (parsed.filter.text?.length ?? 0) <= MAX_SEARCH_TEXT;
  const isKnownError = answer !== undefined && (answer.causes.length > 0 || answer.context !== null);
  const explanation = isKnownError || !canBeSearch ? (answer ?? null) : null;
  const isSearch = explanation === null && !isExplaining;
  return {
    /** Null while they are being loaded. */
    organizations,
    parsed,
    /** Null unless the text is treated as an error message. */
    explanation,
    isExplaining,
    /** Whether the text looks like an error message, and the server has tried to explain it. */
    mayBeError,
    /** Only a valid search is sent. Ignoring an invalid filter would list transactions that the user did not ask for. */
    isValidSearch: isSearch && isWellFormed,
    isInvalidSearch: isSearch && !isWellFormed,
  };
}
