import { isKnownLine } from '../registry.ts';
import type { Json } from './entryFields.ts';
import { insideObject } from './objects.ts';

/** Detects the order of lines in a document, because log services show the newest first. */

/** Number of rows to inspect at each end, because continuation lines have no timestamp. */
const SAMPLE = 50;
const OWN = /(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d:\d\d)(?:[.,](\d{1,3}))?|"?\bts"?[:=]"?(\d{10}(?:\.\d+)?)/;
const MAX_BEFORE = 200;
const TIME = /^(?:@?timestamp|time|ts|date|_time|eventtime)$/i;

export function oldestFirst(rows: readonly Json[]): readonly Json[] {
  return isNewestFirst(rows) ? rows.toReversed() : rows;
}

export function isNewestFirst(rows: readonly Json[]): boolean {
  const ends = rows.length <= 2 * SAMPLE ? rows : [...rows.slice(0, SAMPLE), ...rows.slice(-SAMPLE)];
  // The timestamp column of a log service may have any format, and may contain the time of arrival.
  for (const timeOf of [ownTime, columnTime]) {
    const times = ends.map(timeOf).filter((time) => time !== undefined);
    const [first, last] = [times[0], times.at(-1)];
    if (first === undefined || last === undefined || first === last) {
      continue;
    }
    // Also require most steps to descend, because concatenated logs ascend within each file even if the newest file comes first.
    const steps = times.slice(1).map((time, at) => Math.sign(time - times[at]!));
    return first > last && steps.reduce((sum, step) => sum + step, 0) < 0;
  }
  return false;
}

function ownTime(row: Json): number | undefined {
  const text = insideObject(row, isKnownLine)?.text;
  if (text === undefined || !isKnownLine(text)) {
    return undefined;
  }
  const [, day, time, fraction = '0', seconds] = OWN.exec(text.slice(0, MAX_BEFORE)) ?? [];
  if (seconds !== undefined) {
    return Number(seconds) * 1000;
  }
  return day === undefined ? undefined : known(Date.parse(`${day}T${time}.${fraction.padEnd(3, '0')}Z`));
}

function columnTime(row: Json): number | undefined {
  const value = Object.entries(row).find(([key]) => TIME.test(key))?.[1];
  if (typeof value === 'number') {
    return value;
  }
  if (typeof value !== 'string' || value === '') {
    return undefined;
  }
  // The format of Kibana is `Nov 30, 2026 @ 23:59:51.615`.
  return known(Number(value)) ?? known(Date.parse(value.replace(' @ ', ' ')));
}

function known(time: number): number | undefined {
  return Number.isFinite(time) ? time : undefined;
}
