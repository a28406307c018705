import { DAY_MS, DAY_US } from './timeUnits.ts';

/**
 * Times in the store are integer microseconds since 1970. A timestamp is stored as microseconds and its number of fraction digits, so that
 * it can be restored exactly. Timestamps for which this is not possible (more than six digits, a month 13) are stored as text by the codec.
 */
let parsed = { day: '-', us: Number.NaN };

/** Returns midnight of a timestamp's day in microseconds, or NaN unless it begins with a valid `YYYY-MM-DD`. */
function dayStart(timestamp: string): number {
  if (!timestamp.startsWith(parsed.day)) {
    const day = timestamp.slice(0, 10);
    const ms = Date.parse(`${day}T00:00:00.000Z`);
    parsed = { day, us: Number.isNaN(ms) || new Date(ms).toISOString().slice(0, 10) !== day ? Number.NaN : ms * 1000 };
  }
  return parsed.us;
}

const SCALES = [1_000_000, 100_000, 10_000, 1_000, 100, 10, 1];

/** Returns the number of fraction digits of a timestamp in the format of the record schema (0 without a fraction). */
export function fractionDigits(timestamp: string): number {
  return timestamp.length > 20 ? timestamp.length - 21 : 0;
}

/** The latest time that is stored as a number. Later timestamps (from the year 2112), and those before 1970, are stored as text. */
export const LATEST_TIME = 2 ** 52;

/** Returns the microseconds of `YYYY-MM-DDTHH:MM:SS[.f{1,6}]Z`, or NaN for a timestamp that `formatTime` would not restore exactly. */
export function parseTime(timestamp: string): number {
  const length = timestamp.length;
  if (length < 20 || length === 21 || length > 27 || timestamp.charCodeAt(length - 1) !== 90) {
    return Number.NaN;
  }
  if (timestamp.charCodeAt(10) !== 84 || timestamp.charCodeAt(13) !== 58 || timestamp.charCodeAt(16) !== 58) {
    return Number.NaN;
  }
  const hours = twoDigits(timestamp, 11);
  const minutes = twoDigits(timestamp, 14);
  const seconds = twoDigits(timestamp, 17);
  if (!(hours < 24 && minutes < 60 && seconds < 60)) {
    return Number.NaN;
  }
  let fraction = 0;
  if (length > 20) {
    if (timestamp.charCodeAt(19) !== 46) {
      return Number.NaN;
    }
    for (let at = 20; at < length - 1; at++) {
      const value = timestamp.charCodeAt(at) - 48;
      if (value < 0 || value > 9) {
        return Number.NaN;
      }
      fraction = fraction * 10 + value;
    }
    fraction *= SCALES[length - 21] ?? Number.NaN;
  }
  const us = dayStart(timestamp) + (hours * 3600 + minutes * 60 + seconds) * 1_000_000 + fraction;
  return us >= 0 && us <= LATEST_TIME ? us : Number.NaN;
}

function twoDigits(text: string, at: number): number {
  const tens = text.charCodeAt(at) - 48;
  const ones = text.charCodeAt(at + 1) - 48;
  return tens >= 0 && tens <= 9 && ones >= 0 && ones <= 9 ? tens * 10 + ones : Number.NaN;
}

/**
 * Returns the nearest microsecond of any timestamp, limited to the range of the store, or 0 if it is not a time. Used for order and
 * retention.
 */
export function approximateTime(timestamp: string): number {
  const exact = parseTime(timestamp);
  if (!Number.isNaN(exact)) {
    return exact;
  }
  const ms = Date.parse(timestamp);
  // `Date` drops the digits after the milliseconds.
  const rest = Number((/\.\d{3}(\d{1,3})/.exec(timestamp)?.[1] ?? '').padEnd(3, '0'));
  return Number.isNaN(ms) ? 0 : Math.min(Math.max(ms * 1000 + rest, 0), LATEST_TIME);
}

let lastDay = Number.NaN;
/** The character codes of `YYYY-MM-DD`. */
let date: readonly number[] = [];

/** The character code of a decimal digit of a number below 2^31. */
const digit = (value: number, unit: number): number => 48 + (((value / unit) | 0) % 10);

/** ISO 8601 UTC with `digits` (0 to 6) fraction digits. */
export function formatTime(us: number, digits = 6): string {
  const day = Math.floor(us / DAY_US);
  if (day !== lastDay) {
    date = Array.from(new Date(day * DAY_MS).toISOString(), (character) => character.charCodeAt(0));
    lastDay = day;
  }
  const rest = us - day * DAY_US;
  const ofDay = Math.floor(rest / 1_000_000) | 0;
  const fraction = (rest - ofDay * 1_000_000) | 0;
  const hours = (ofDay / 3600) | 0;
  const minutes = ((ofDay / 60) | 0) % 60;
  const seconds = ofDay % 60;
  // One call makes one flat string. Concatenation makes ten, and this runs some 25 times for each transaction.
  // biome-ignore format: one line for each part of the time
  const text = String.fromCharCode(
    date[0]!, date[1]!, date[2]!, date[3]!, 45, date[5]!, date[6]!, 45, date[8]!, date[9]!, 84,
    digit(hours, 10), digit(hours, 1), 58, digit(minutes, 10), digit(minutes, 1), 58, digit(seconds, 10), digit(seconds, 1), 46,
    digit(fraction, 100_000), digit(fraction, 10_000), digit(fraction, 1000), digit(fraction, 100), digit(fraction, 10), digit(fraction, 1),
    90,
  );
  return digits === 6 ? text : `${text.slice(0, digits === 0 ? 19 : 20 + digits)}Z`;
}

export const dayOf = (timestamp: string): string => timestamp.slice(0, 10);
