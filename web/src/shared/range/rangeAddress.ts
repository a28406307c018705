import type { TimeWindow } from '../model/range.ts';
import { isoOf } from '../model/time.ts';
import { readTime } from '../model/timeZone.ts';
import { AGAINST, type Against, type PageRange, type RangeChoice, SPANS } from './pageRange.ts';

type Params = { get(name: string): string | null };

export function readChoice(params: Params): RangeChoice {
  const [from, to] = [readTime(params.get('from') ?? '', 'start'), readTime(params.get('to') ?? '', 'end')];
  if (from !== null && to !== null && from < to) {
    return { span: null, own: { from, to } };
  }
  return { span: SPANS.find(({ key }) => key === params.get('range'))?.key ?? null, own: null };
}

/** Which earlier time to compare with. A week overlaps with the week that began a day before. */
export function readAgainst(params: Params, { from, to }: TimeWindow): Against {
  return params.get('against') === 'week' || to - from > AGAINST.day ? 'week' : 'day';
}

/** The range as tokens of a search. */
export function searchTimes({ kind, span, from, to }: PageRange): Readonly<Record<string, string>> {
  const since = SPANS.find(({ key }) => key === span)?.since;
  return kind === 'live' && since !== undefined ? { since } : { since: isoOf(from), until: isoOf(to) };
}
