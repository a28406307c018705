import { afterEach, expect, test } from 'vitest';
import { formatExact } from '../model/time.ts';
import { showTimeZone } from '../model/timeZone.ts';
import { offsetsText } from './offsetsText.ts';

afterEach(() => showTimeZone(null));

const words = (from: string, to: string) => offsetsText(Date.parse(from), Date.parse(to));

test('a report names the offset from UTC, and when it changes', () => {
  showTimeZone('Europe/Berlin');
  expect(words('2026-07-01T00:00:00Z', '2026-07-01T00:00:00Z')).toBe('UTC+02:00');
  expect(words('2026-10-01T00:00:00Z', '2026-12-01T00:00:00Z')).toBe(
    'UTC+02:00; UTC+01:00 since 2026-10-25 02:00:00 +01:00',
  );
  expect(words('2026-01-01T00:00:00Z', '2026-12-01T00:00:00Z').split('; ')).toHaveLength(3);
});

test('times in a report keep all digits, and show their offset if daylight saving makes them ambiguous', () => {
  showTimeZone('Europe/Berlin');
  expect(formatExact('2026-10-25T00:30:00.123456Z')).toBe('2026-10-25 02:30:00.123456 +02:00');
  expect(formatExact('2026-10-25T01:30:00Z')).toBe('2026-10-25 02:30:00 +01:00');
  expect(formatExact('2026-10-25T02:30:00Z')).toBe('2026-10-25 03:30:00');
});
