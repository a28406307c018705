import { readMoment } from '#base/timeZone.ts';
import { isoSpelling, WRITTEN_DATE } from './writtenDates.ts';

/** Milliseconds since 1970. The end is exclusive, and a missing end is open. */
export interface DateRange {
  readonly from?: number | undefined;
  readonly to?: number | undefined;
}

/** A longer text is not a date, and clients choose how long values are. */
const MAX_DATE_LENGTH = 64;

/** The first millisecond of a date or time, in UTC unless it names its zone. Null for any other text, and for `01/09/2026`. */
export const dateOf = (text: string, edge: 'start' | 'end' = 'start'): number | null =>
  text.length > MAX_DATE_LENGTH || /^\d+\.\d+$/.test(text) ? null : readMoment(isoSpelling(text), 'UTC', edge);

/** The whole month, day or millisecond that a bound names. */
export function spanOf(bound: string): { readonly from: number; readonly to: number } | null {
  const [from, to] = [dateOf(bound), dateOf(bound, 'end')];
  return from === null || to === null ? null : { from, to: Math.max(to, from + 1) };
}

/** The months and days among the values of a condition such as `due:2027-01`. */
export const periodsIn = (values: readonly string[]): DateRange[] =>
  values.flatMap((value) => (/^\d{4}-\d\d(?:-\d\d)?$/.test(value) ? (spanOf(value) ?? []) : []));

export function isInDates(text: string, { from = -Infinity, to = Infinity }: DateRange): boolean {
  const date = dateOf(text);
  return date !== null && date >= from && date < to;
}

const LIKE_A_DATE = new RegExp(`^${WRITTEN_DATE}$`, 'i');

/** True even if the day does not exist, or if day and month are ambiguous. */
export const looksLikeDate = (text: string): boolean => LIKE_A_DATE.test(text) && !/^[\d.]{0,8}$/.test(text);

const BOUND = new RegExp(
  String.raw`(?<=[<>≤≥]=?|\.\.)${WRITTEN_DATE}(?![^\s)])|(?<=\S[:=])${WRITTEN_DATE}(?=\.\.)`,
  'gi',
);

/** Makes one word of a comparison such as `due<2027-01-01 10:00`. Otherwise its time would be searched for as a text. */
export const withJoinedBounds = (text: string): string =>
  text.replaceAll(BOUND, (bound) => (bound.includes(' ') ? isoSpelling(bound).replaceAll(' ', '_') : bound));
