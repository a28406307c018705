import { withToken } from '../model/query.ts';
import type { TimeWindow } from '../model/range.ts';
import { isoOf } from '../model/time.ts';
import { readTime } from '../model/timeZone.ts';
import { AGAINST, type Against, type PageRange, type RangeChoice, SPANS } from './pageRange.ts';

type Params = { get(name: string): string | null };

/** From the page's URL: `?from=2026-09-01&to=2026-09-30`, both days included. Null without a valid period. */
export function readPeriod(params: Params): TimeWindow | null {
  const [first, last] = [params.get('from') ?? '', params.get('to') ?? ''];
  // Accept the two days in either order.
  return periodOf(first, last) ?? periodOf(last, first);
}

function periodOf(first: string, last: string): TimeWindow | null {
  const [from, to] = [readTime(first, 'start'), readTime(last, 'end')];
  return from === null || to === null || from >= to ? null : { from, to };
}

/**
 * `?range=1h`, or `?from=…&to=…`. Older addresses name a span as `since`, and place it around the time `at` or before the time `until`.
 */
export function readChoice(params: Params): RangeChoice {
  const own = readPeriod(params);
  if (own !== null) {
    return { span: null, own };
  }
  const time = (name: string) => readTime(params.get(name) ?? '');
  const span = SPANS.find(({ key }) => key === (params.get('range') ?? params.get('since')));
  const { ms } = span ?? SPANS[0];
  const middle = time('at');
  const end = middle === null ? time('until') : middle + ms / 2;
  return end === null ? { span: span?.key ?? null, own: null } : { span: null, own: { from: end - ms, to: end } };
}

/** The URL parameters of a choice. A parameter that must be removed is null. */
export const writeChoice = ({ span, own }: RangeChoice): Readonly<Record<string, string | null>> => ({
  range: span,
  from: own === null ? null : isoOf(own.from),
  to: own === null ? null : isoOf(own.to),
  since: null,
  at: null,
  until: null,
});

/** A search text with the choice as its only time range. */
export function searchWith(text: string, { span, own }: RangeChoice): string {
  const since = own === null ? SPANS.find(({ key }) => key === span)?.since : isoOf(own.from);
  return withToken(withToken(text, 'since', since), 'until', own === null ? null : isoOf(own.to));
}

/** Returns the earlier time to compare with. A week is not compared with the day before, because the ranges would overlap. */
export function readAgainst(params: Params, { from, to }: TimeWindow): Against {
  return params.get('against') === 'week' || to - from > AGAINST.day ? 'week' : 'day';
}

/** The range as search filters with absolute times. It starts at a bar boundary, so `since:1h` would list more than the chart counts. */
export const searchTimes = ({ kind, from, to }: PageRange): Readonly<Record<string, string>> =>
  kind === 'live' ? { since: isoOf(from) } : { since: isoOf(from), until: isoOf(to) };
