import { expect, it } from 'vitest';
import type { Inspection } from './inspection.ts';
import { engineClock, fileTimeOf, skipDetector } from './skips.ts';

it.each([
  ['json-file', {}, null],
  ['json-file', { 'max-size': '10m' }, 1000],
  ['json-file', { 'max-size': '1.5GB' }, 150_000],
  ['json-file', { 'max-size': '-1' }, null],
  ['local', null, 2000],
  ['local', { 'max-size': '500k' }, 50],
  ['fluentd', { 'cache-max-size': '5m' }, 500],
  ['journald', {}, null],
])('computes how soon %s with %o can fill a file', (Type, Config, ms) => {
  expect(fileTimeOf({ HostConfig: { LogConfig: { Type, Config } } } as Inspection)).toBe(ms);
});

it.each([
  ['agrees with this machine', 'Thu, 01 Jan 1970 00:01:00 GMT', 60_500],
  ['is ahead', 'Thu, 01 Jan 1970 00:02:00 GMT', 120_000],
  ['is behind', 'Thu, 01 Jan 1970 00:00:30 GMT', 31_100],
  ['is not told', undefined, 60_500],
])("follows an engine's clock that %s", (_, date, time) => {
  expect(engineClock(date, 60_400, 60_500)(60_500)).toBe(time);
});

/**
 * Each line is a pair of seconds: when it was written and when it arrived. The request began at second 10, and a file takes at least 1 s to
 * fill.
 */
it.each([
  ['a pause that had ended before the earlier line arrived', [11, 30], [20, 30], true],
  ['such a pause after the last line that the log held at the request', [5, 30], [20, 30], true],
  ['a pause of a log that is read in time', [11, 11.1], [20, 20.1], false],
  ['a pause after an old line', [5, 10.1], [20, 20.1], false],
  ['a pause before the request', [1, 11], [9, 11], false],
  ['late lines that are too close for a file between them', [11, 30], [11.9, 30], false],
])('decides whether Docker may have skipped files in %s', (_, first, second, maySkip) => {
  const test = skipDetector(1000, 10_000);
  const results = [first, second].map(([written, arrived]) =>
    test({ time: new Date(written! * 1000).toISOString(), text: '' }, arrived! * 1000),
  );
  expect(results).toEqual([false, maySkip]);
});
