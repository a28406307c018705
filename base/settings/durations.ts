import { DAY_MS, HOUR_MS, MINUTE_MS } from '../timeUnits.ts';

/** Months and years have their greatest length, so that retention never deletes before the calendar allows it. */
const UNITS: readonly (readonly [spellings: string, ms: number])[] = [
  ['ms', 1],
  ['s|seconds?', 1000],
  ['m|min|minutes?', MINUTE_MS],
  ['h|hours?', HOUR_MS],
  ['d|days?', DAY_MS],
  ['w|weeks?', 7 * DAY_MS],
  ['mo|months?', 31 * DAY_MS],
  ['y|years?', 366 * DAY_MS],
];

/** `6 m` and `6M` are refused, because they can mean minutes or months. */
export const DURATION = new RegExp(`^(\\d+)(?! m$) ?(?:${UNITS.map(([spellings]) => `(${spellings})`).join('|')})$`);

/** The length of a unit such as `min` or `days`. Undefined if there is no such unit. */
export const unitMs = (spelling: string): number | undefined =>
  UNITS.find(([spellings]) => new RegExp(`^(?:${spellings})$`).test(spelling))?.[1];

/** `250ms` → 250. The text must be a valid duration. */
export function durationMs(text: string): number {
  const [, count, ...spellings] = DURATION.exec(text) ?? [];
  const unit = UNITS.find((_, at) => spellings[at] !== undefined);
  if (unit === undefined) {
    throw new RangeError(`not a duration: ${text}`);
  }
  return Number(count) * unit[1];
}

/** Returns the number in a text such as `6m`, which means minutes but is often meant as months. Null for any other spelling. */
export const doubtfulMinutes = (text: string): number | null =>
  /^0*[1-9]\d*m$/.test(text) ? Number(text.slice(0, -1)) : null;
