import { afterEach, expect, test } from 'vitest';
import { formatClock, formatDateTime, formatWhen, microsOf, ordinal, startOfDay } from './time.ts';
import { showTimeZone } from './timeZone.ts';

afterEach(() => showTimeZone(null));

test.each([
  ['UTC', '2026-11-21 23:20:43.026', '23:20:43.026'],
  ['Europe/Berlin', '2026-11-22 00:20:43.026', '11-22 00:20:43.026'],
  ['Asia/Kathmandu', '2026-11-22 05:05:43.026', '11-22 05:05:43.026'],
  ['America/St_Johns', '2026-11-21 19:50:43.026', '19:50:43.026'],
])('formats a time in the zone %s as %s', (zone, whole, short) => {
  showTimeZone(zone);
  const time = '2026-11-21T23:20:43.026123Z';
  expect(formatDateTime(time)).toBe(whole);
  expect(formatClock(time)).toBe(whole.slice(11));
  expect(formatWhen(time, Date.parse('2026-11-21T18:15:00Z') - 1)).toBe(short);
});

test('shows the year of a time that is in another year', () => {
  showTimeZone('UTC');
  expect(formatWhen('2025-09-10T05:00:04Z', Date.parse('2026-12-24T16:00:00Z'))).toBe('2025-09-10 05:00:04.000');
});

test('shows the year for certificates that never expire', () => {
  showTimeZone('Asia/Shanghai');
  expect(formatDateTime('9999-12-31T23:59:59Z')).toBe('10000-01-01 07:59:59.000');
});

const hours = (time: string) => (startOfDay(Date.parse(time), 1) - startOfDay(Date.parse(time))) / 3_600_000;

test('a day has 23, 24 or 25 hours', () => {
  showTimeZone('Europe/Berlin');
  expect(['2026-03-29T12:00:00Z', '2026-06-01T12:00:00Z', '2026-10-25T12:00:00Z'].map(hours)).toEqual([23, 24, 25]);
});

test('microseconds are kept exactly', () => {
  const base = Date.parse('2026-11-21T00:20:42Z') * 1000;
  expect(microsOf('2026-11-21T00:20:42.882123Z')).toBe(base + 882_123);
  expect(microsOf('2026-11-21T00:20:42.8821239Z')).toBe(base + 882_123);
  expect(microsOf('2026-11-21T00:20:42Z')).toBe(base);
  expect(microsOf('not a time')).toBeNull();
  expect(microsOf(null)).toBeNull();
});

test('formats ordinals', () => {
  expect([1, 2, 3, 4, 11, 12, 13, 21, 112].map(ordinal)).toEqual(
    '1st 2nd 3rd 4th 11th 12th 13th 21st 112th'.split(' '),
  );
});
