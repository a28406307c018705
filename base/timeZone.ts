import { getOrMake } from './getOrMake.ts';
import { DAY_MS } from './timeUnits.ts';
import { tryOr } from './tryOr.ts';

/** Local times of the zones in the IANA time zone database, with their 23-hour and 25-hour days. */

interface Zone {
  readonly format: Intl.DateTimeFormat;
  /** Milliseconds ahead of UTC, by quarter of an hour since 1970. Clocks are only changed at these times. */
  readonly offsets: Map<number, number>;
}

const QUARTER_MS = 15 * 60_000;
const zones = new Map<string, Zone>();

function zoneOf(name: string): Zone {
  return getOrMake(zones, name, () => ({
    format: new Intl.DateTimeFormat('en', { timeZone: name, timeZoneName: 'longOffset' }),
    offsets: new Map(),
  }));
}

/** Returns the zone's canonical spelling in the time zone database, or null if there is no such zone. */
export function timeZoneNamed(name: string): string | null {
  return tryOr(() => new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone, null);
}

/** Abbreviations that need no warning, because each means one zone and has the summer time that people expect. */
const CLEAR = /^(?:GMT|UCT|[CEMW]ET|[HJ]ST|[CE]AT)$/i;

/**
 * Explains a time zone name that people often misread: `CST` is Chicago, `BST` is Dhaka, `EST` has no summer time, and `Etc/GMT+8` is
 * behind UTC. Returns null for other names.
 */
export function surprisingZone(name: string): string | null {
  if (/^Etc\/GMT[+-][1-9]/i.test(name)) {
    return `UTC${offsetText(offsetOf(name, 0))}`;
  }
  return /^[a-z]{2}t$/i.test(name) && !CLEAR.test(name) ? timeZoneNamed(name) : null;
}

/** How far the zone's clocks are ahead of UTC, in milliseconds. */
export function offsetOf(zone: string, millis: number): number {
  const { format, offsets } = zoneOf(zone);
  const quarter = Math.floor(millis / QUARTER_MS);
  return getOrMake(offsets, quarter, () => {
    const name = format.formatToParts(millis).find(({ type }) => type === 'timeZoneName')?.value ?? '';
    const [, sign, hours = 0, minutes = 0, seconds = 0] = /([+-])(\d+):(\d+)(?::(\d+))?/.exec(name) ?? [];
    return (sign === '-' ? -1000 : 1000) * (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds));
  });
}

const two = (part: number) => String(part).padStart(2, '0');

/** `+02:00` */
export function offsetText(offset: number): string {
  const minutes = Math.round(Math.abs(offset) / 60_000);
  return `${offset < 0 ? '-' : '+'}${two(Math.floor(minutes / 60))}:${two(minutes % 60)}`;
}

/**
 * Returns the instant at which the zone's clocks show a local time, in milliseconds since 1970. A repeated local time gives its first
 * occurrence. A skipped local time is read with the offset from before the clock change.
 *
 * @param local the local time, as milliseconds since 1970 if it were in UTC
 */
export function instantOf(zone: string, local: number): number {
  const before = offsetOf(zone, local - DAY_MS);
  const after = offsetOf(zone, local + DAY_MS);
  return (
    [before, after].map((offset) => local - offset).find((time) => time + offsetOf(zone, time) === local) ??
    local - before
  );
}

const LOCAL = /^(\d{4})-(\d\d)(?:-(\d\d)(?:[T ](\d\d):(\d\d)(?::(\d\d)(?:\.(\d{1,9}))?)?)?)?$/;
const WITH_OFFSET = /^\d{4}-\d\d-\d\dT.*(?:Z|[+-]\d\d:?\d\d)$/i;

/** Whether the text is a date or time that means different instants in different zones. */
export const isLocalTime = (text: string): boolean => LOCAL.test(text);

/**
 * Reads a time: with an offset or `Z` exactly, otherwise in the zone. A date is the whole day and a month the whole month, of which this is
 * the start or the end.
 *
 * @returns milliseconds since 1970; null if it is not a time
 */
export function readMoment(text: string, zone: string, edge: 'start' | 'end'): number | null {
  const [, year = '', month = '', day, hour, minute = '00', second = '00', fraction = ''] = LOCAL.exec(text) ?? [];
  if (year === '') {
    const isValid = WITH_OFFSET.test(text) && readMoment(text.slice(0, 10), 'UTC', 'start') !== null;
    const millis = isValid ? Date.parse(text) : Number.NaN;
    return Number.isNaN(millis) ? null : millis;
  }
  const written = `${year}-${month}-${day ?? '01'}T${hour ?? '00'}:${minute}:${second}.${fraction.slice(0, 3).padEnd(3, '0')}Z`;
  const local = new Date(written);
  // Compare the result with the input, because `Date` reads 30 February as 2 March.
  if (Number.isNaN(local.getTime()) || local.toISOString() !== written) {
    return null;
  }
  if (edge === 'end' && day === undefined) {
    local.setUTCMonth(local.getUTCMonth() + 1);
  } else if (edge === 'end' && hour === undefined) {
    local.setUTCDate(local.getUTCDate() + 1);
  }
  return instantOf(zone, local.getTime());
}

/** The offsets of a time range in order, each with the time of its change; null for the first. */
export function offsetsIn(
  zone: string,
  from: number,
  to: number,
): { readonly since: number | null; readonly offset: number }[] {
  const offsets: { since: number | null; offset: number }[] = [{ since: null, offset: offsetOf(zone, from) }];
  for (let [time, before] = [from, offsetOf(zone, from)]; time < to; ) {
    const next = Math.min(to, time + DAY_MS);
    const offset = offsetOf(zone, next);
    if (offset !== before) {
      let [low, high] = [time, next];
      while (high - low > 1) {
        const middle = Math.floor((low + high) / 2);
        [low, high] = offsetOf(zone, middle) === before ? [middle, high] : [low, middle];
      }
      offsets.push({ since: high, offset });
    }
    [time, before] = [next, offset];
  }
  return offsets;
}

/** Whether clocks in the zone show the local time of this instant twice, because they are set back. */
export function isShownTwice(zone: string, millis: number): boolean {
  const offset = offsetOf(zone, millis);
  return [-DAY_MS, DAY_MS].some((distance) => {
    const other = offsetOf(zone, millis + distance);
    return other !== offset && offsetOf(zone, millis + offset - other) === other;
  });
}
