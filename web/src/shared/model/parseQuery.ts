import type { SearchContext } from '../../../../trace/search/field.ts';
import { type ParsedSearch, parseSearch, searchParameters } from '../../../../trace/search/parseSearch.ts';
import { timeZone } from './timeZone.ts';

export { parseDuration } from '../../../../trace/search/writtenValues.ts';

export type ParsedQuery = ParsedSearch;

/** Parses the search text in the time zone of the page. */
export const parseQuery = (text: string, known: Omit<SearchContext, 'timeZone'> = {}): ParsedQuery =>
  parseSearch(text, { ...known, timeZone: timeZone() });

/** The API's query, with relative times converted to times before `nowMillis`. */
export const apiQuery = (parsed: ParsedQuery, nowMillis: number) => searchParameters(parsed, nowMillis, timeZone());
