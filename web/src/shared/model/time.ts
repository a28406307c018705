import { formatDuration as formatMicros } from '../../../../base/duration.ts';
import { instantOf, isShownTwice, offsetOf, offsetText } from '../../../../base/timeZone.ts';
import { modelTexts } from './texts.ts';
import { timeZone } from './timeZone.ts';

const { text } = modelTexts;

/** Formats microseconds as `base/duration.ts` does, in all languages alike. */
export const formatDuration = (us: number | null | undefined): string =>
  us === null || us === undefined || !Number.isFinite(us) ? text('unknown') : formatMicros(us);

/**
 * Converts ISO 8601 UTC to microseconds since the epoch; null for null and for an invalid time. The result is exact, because 2^53
 * microseconds last until 2255.
 */
export function microsOf(iso: string | null | undefined): number | null {
  if (iso === null || iso === undefined) {
    return null;
  }
  const millis = Date.parse(iso);
  if (Number.isNaN(millis)) {
    return null;
  }
  const fraction = /\.(\d+)/.exec(iso)?.[1] ?? '';
  return Math.floor(millis / 1000) * 1_000_000 + Number(fraction.padEnd(6, '0').slice(0, 6));
}

/** Milliseconds since 1970 as ISO 8601 UTC. */
export const isoOf = (millis: number): string => new Date(millis).toISOString();

const two = (n: number) => String(n).padStart(2, '0');

/** Returns the wall-clock time in the given zone, as the UTC fields of a `Date`. */
function localDate(millis: number, zone: string): Date {
  const whole = Math.floor(millis);
  return new Date(whole + offsetOf(zone, whole));
}

const clockOf = (date: Date) =>
  `${two(date.getUTCHours())}:${two(date.getUTCMinutes())}:${two(date.getUTCSeconds())}.${String(date.getUTCMilliseconds()).padStart(3, '0')}`;
const dayOf = (date: Date) => `${date.getUTCFullYear()}-${two(date.getUTCMonth() + 1)}-${two(date.getUTCDate())}`;

/** Clock time with milliseconds, `00:20:43.026`, in the zone of the page. */
export function formatClock(iso: string | null | undefined): string {
  const us = microsOf(iso);
  return us === null ? text('unknown') : clockOf(localDate(us / 1000, timeZone()));
}

/** Date and clock time, `2026-11-21 00:20:43.026`, in the zone of the page. */
export function formatDateTime(iso: string | null | undefined): string {
  const us = microsOf(iso);
  if (us === null) {
    return text('unknown');
  }
  const date = localDate(us / 1000, timeZone());
  return `${dayOf(date)} ${clockOf(date)}`;
}

/** Date and clock time without seconds, `2026-11-21 00:20`, in the zone of the page. */
export const formatMinute = (iso: string | null | undefined): string => formatDateTime(iso).slice(0, 16);

/** Date, `2026-11-21`, in the zone of the page. */
export const formatDate = (iso: string | null | undefined): string => formatDateTime(iso).slice(0, 10);

/**
 * Date and clock time with all known digits, `2026-11-21 00:20:43.026123`, for documents. Times that are ambiguous because of daylight
 * saving also show their offset.
 */
export function formatExact(iso: string | null | undefined): string {
  const us = microsOf(iso);
  if (us === null) {
    return text('unknown');
  }
  const [zone, millis] = [timeZone(), Math.floor(us / 1000)];
  const date = localDate(millis, zone);
  const fraction = /\.\d+/.exec(iso ?? '')?.[0] ?? '';
  const offset = isShownTwice(zone, millis) ? ` ${offsetText(offsetOf(zone, millis))}` : '';
  return `${dayOf(date)} ${clockOf(date).slice(0, 8)}${fraction}${offset}`;
}

/** Date in the zone of the page, `2026-11-21`. */
export const formatDay = (millis: number): string => dayOf(localDate(millis, timeZone()));

/** The start of the day that a time belongs to, or of a later one, in the zone of the page. Days may have 23 or 25 hours. */
export function startOfDay(millis: number, daysLater = 0): number {
  const zone = timeZone();
  const date = localDate(millis, zone);
  return instantOf(zone, Date.UTC(date.getUTCFullYear(), date.getUTCMonth(), date.getUTCDate() + daysLater));
}

/** Clock time, with the date if it differs from that of `nowMillis`, `11-21 00:20:43.026`, and with the year if that differs. */
export function formatWhen(iso: string | null, nowMillis: number): string {
  const us = microsOf(iso);
  if (us === null) {
    return text('unknown');
  }
  const [own, today] = [formatDay(us / 1000), formatDay(nowMillis)];
  const isSameYear = own.split('-')[0] === today.split('-')[0];
  return own === today ? formatClock(iso) : `${isSameYear ? own.slice(5) : own} ${formatClock(iso)}`;
}

/** `1st`, `2nd`, `3rd`, `11th`. */
export function ordinal(n: number): string {
  const tens = n % 100;
  if (tens >= 11 && tens <= 13) {
    return `${n}th`;
  }
  return `${n}${{ 1: 'st', 2: 'nd', 3: 'rd' }[n % 10] ?? 'th'}`;
}
