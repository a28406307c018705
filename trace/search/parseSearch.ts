import { instantOf, offsetOf } from '#base/timeZone.ts';
import type { SearchContext, SearchParameters } from './field.ts';
import { invalidValueOf, type SearchProblem } from './problems.ts';
import { ALIASES, FILTERS, type Token, tokenise, tokenValue, tokenValues, valuesOf, writeToken } from './tokens.ts';
import type { FieldParameters } from './traceQuery.ts';
import { readValue, readValues, TODAY } from './writtenValues.ts';

export interface ParsedSearch {
  readonly tokens: readonly Token[];
  /** The API's parameters, except for the times. */
  readonly filter: Omit<FieldParameters, 'from' | 'to'>;
  /** ISO time, `today`, or microseconds before now. */
  readonly since: string | number | null;
  readonly until: string | number | null;
  /** Invalid tokens, which are ignored. */
  readonly problems: readonly SearchProblem[];
}

/** Transaction IDs, or their beginnings of 8 or more characters: one, or a list as tables and JSON write it. Empty for other texts. */
function idsIn(text: string): string[] {
  const parts = text
    .toLowerCase()
    .split(/[,;"'[\]]+/)
    .filter((part) => part !== '');
  return parts.every((part) => /^[0-9a-f]{8,64}$/.test(part)) ? parts : [];
}

/** Parses the search text. Never throws. Invalid tokens are ignored and reported in `problems`. */
export function parseSearch(text: string, context: SearchContext): ParsedSearch {
  const tokens = tokenise(text.trim());
  const found: Record<string, SearchParameters[string]> = {};
  const words: string[] = [];
  const problems: SearchProblem[] = [];
  for (const token of tokens) {
    const { key, value, isNegated } = token;
    const filter = FILTERS.find(({ name }) => name === ALIASES[key ?? '']);
    if (filter === undefined) {
      const ids = idsIn(value);
      if (ids.length > 0) {
        // Any of them may match.
        found['txId'] = [...((found['txId'] ?? []) as readonly string[]), ...ids];
      } else if (/[^,;"'[\]]/.test(value)) {
        // The name of `Owner:"Zoe Smith"` may be that of a field.
        words.push(key === null ? value : writeToken(token));
      }
      continue;
    }
    const read = readFilter(filter, token, context);
    if (typeof read === 'string') {
      problems.push({ kind: read, token: `${isNegated === true ? '-' : ''}${key}:${value}` });
      continue;
    }
    for (const [parameter, more] of Object.entries(read)) {
      const before = found[parameter];
      found[parameter] = Array.isArray(before) && Array.isArray(more) ? [...before, ...more] : more;
    }
  }
  if (words.length > 0) {
    found['text'] = words.join(' ').slice(0, 256);
  }
  const { from: since = null, to: until = null, ...filter } = found;
  if (endsBeforeStart(since, until)) {
    problems.push({ kind: 'reversed', token: `since:${tokenValue(text, 'since')} until:${tokenValue(text, 'until')}` });
  }
  if (Number(filter['minDurationUs']) > Number(filter['maxDurationUs'])) {
    problems.push({ kind: 'reversed', token: `duration:${tokenValues(text, 'duration').join(' duration:')}` });
  }
  return { tokens, filter, since: since as ParsedSearch['since'], until: until as ParsedSearch['until'], problems };
}

/** A relative time and an absolute one can be in either order, depending on when the search is made. */
function endsBeforeStart(since: unknown, until: unknown): boolean {
  if (typeof since === 'number' && typeof until === 'number') {
    return until > since;
  }
  return typeof since === 'string' && typeof until === 'string' && Date.parse(until) <= Date.parse(since);
}

/** The API's parameters for a token, or the kind of its problem. */
function readFilter(
  { name, field, filter }: (typeof FILTERS)[number],
  token: Token,
  context: SearchContext,
): SearchParameters | string {
  const values = valuesOf(token);
  if (values.length === 0 || values.includes('')) {
    return 'value';
  }
  const isNegated = token.isNegated === true;
  const isBoolean = field.value.type === 'boolean';
  if (isNegated && !isBoolean && field.isExcludable !== true) {
    return 'notExcludable';
  }
  const readByType = () => {
    const value =
      field.list === undefined
        ? readValue(field.value, token.value, context)
        : readValues(field.value, values, context);
    return value === null ? null : { [name]: value };
  };
  const read = filter.read === undefined ? readByType() : filter.read({ value: token.value, values }, context);
  if (read === null || !isNegated) {
    return read ?? invalidValueOf(field, filter).kind;
  }
  const excluded = Object.entries(read).map(([parameter, one]) =>
    isBoolean ? [parameter, one === false] : [`not.${parameter}`, one],
  );
  // The API excludes what meets either condition, not only what meets both.
  return excluded.length > 1 ? 'notCalled' : (Object.fromEntries(excluded) as SearchParameters);
}

/** The API's parameters, with relative times converted to times before `nowMillis`. */
export function searchParameters(
  { filter, since, until }: ParsedSearch,
  nowMillis: number,
  timeZone: string,
): FieldParameters {
  const time = (value: string | number, daysLater: number) => {
    if (typeof value === 'number') {
      return new Date(Math.max(0, nowMillis - value / 1000)).toISOString();
    }
    if (value !== TODAY) {
      return value;
    }
    const midnight = new Date(nowMillis + offsetOf(timeZone, nowMillis)).setUTCHours(24 * daysLater, 0, 0, 0);
    return new Date(instantOf(timeZone, midnight)).toISOString();
  };
  return { ...filter, ...(since !== null && { from: time(since, 0) }), ...(until !== null && { to: time(until, 1) }) };
}
