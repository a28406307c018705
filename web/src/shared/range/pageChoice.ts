import { parseDuration } from '../model/parseQuery.ts';
import { searchPath } from '../model/paths.ts';
import { tokenValue } from '../model/query.ts';
import { readTime } from '../model/timeZone.ts';
import { NO_CHOICE, type RangeChoice, SPANS } from './pageRange.ts';
import { readChoice, searchWith, writeChoice } from './rangeAddress.ts';

const SEARCH = searchPath();

/** The pages that have a time range, with their default: a range that fits their data, or everything. */
const USUAL = {
  automatic:
    /^\/(?:|dashboard|findings|conflicts|advice|network|nodes\/[^/]+\/[^/]+|reports\/(?:period|organizations\/[^/]+))\/?$/,
  anyTime:
    /^\/(?:incidents|alerts|checks|follow-up|nodes|certificates|audit|changes|transactions|latency|organizations(?:\/[^/]+)?|identities\/[^/]+\/[^/]+|assets\/[^/]+\/[^/]+(?:\/statement)?|audit-trail)\/?$/,
} as const;
export type Usual = keyof typeof USUAL;

/** Null for a page without a time range. */
export const usualOf = (pathname: string): Usual | null =>
  (['automatic', 'anyTime'] as const).find((name) => USUAL[name].test(pathname)) ?? null;

/** Whether the page has a search text, which also holds its time range. */
export const isSearch = (pathname: string): boolean => pathname.startsWith(SEARCH) || pathname.startsWith('/latency');

export interface PageChoice extends RangeChoice {
  /** A range that the time picker does not offer, as it is written: `since:today`. Otherwise null. */
  readonly written: string | null;
}

/** The time range in the address of a page. The search has it in its text. */
export function choiceOfPage(pathname: string, params: URLSearchParams): PageChoice {
  const text = params.get('q') ?? '';
  const [since, until] = isSearch(pathname)
    ? [tokenValue(text, 'since'), tokenValue(text, 'until')]
    : [params.get('from') ?? undefined, params.get('to') ?? undefined];
  const choice = isSearch(pathname) ? choiceOfTokens(since, until) : readChoice(params);
  // Only these pages accept a range that is open at one end.
  const isOther = choice.span === null && choice.own === null && (isSearch(pathname) || pathname === '/audit-trail');
  const written = [since && `since:${since}`, until && `until:${until}`].filter(Boolean).join(' ');
  return { ...choice, written: isOther && written !== '' ? written : null };
}

function choiceOfTokens(since = '', until = ''): RangeChoice {
  if (until === '') {
    return { span: SPANS.find(({ ms }) => ms * 1000 === parseDuration(since))?.key ?? null, own: null };
  }
  const [from, to] = [readTime(since, 'start'), readTime(until, 'end')];
  return from !== null && to !== null && from < to ? { span: null, own: { from, to } } : NO_CHOICE;
}

/** The parameters of a page with another time range. */
export function paramsWith(pathname: string, params: URLSearchParams, choice: RangeChoice): URLSearchParams {
  const next = new URLSearchParams(params);
  // Drop `before`, because it is a position in the list of the previous range.
  const changes = isSearch(pathname)
    ? { q: searchWith(params.get('q') ?? '', choice) || null }
    : { ...writeChoice(choice), before: null };
  for (const [name, value] of Object.entries(changes)) {
    if (value === null) {
      next.delete(name);
    } else {
      next.set(name, value);
    }
  }
  return next;
}

/** A link to a page, with the time range if the page has one. */
export function addressWith(pathname: string, choice: RangeChoice): string {
  const params = usualOf(pathname) === null ? '' : paramsWith(pathname, new URLSearchParams(), choice).toString();
  return params === '' ? pathname : `${pathname}?${params}`;
}
