import { afterEach, expect, test } from 'vitest';
import { showTimeZone } from '../../shared/model/timeZone.ts';
import { readPeriod } from '../../shared/range/rangeAddress.ts';
import { usualDays } from '../../shared/range/usualPeriod.ts';
import { daysOf } from './reportPeriod.ts';

afterEach(() => showTimeZone(null));

const read = (text: string) => readPeriod(new URLSearchParams(text));
const time = (text: string) => Date.parse(text);

test('a period consists of whole days in the zone of the page', () => {
  showTimeZone('Europe/Berlin');
  const october = read('from=2026-10-01&to=2026-10-31');
  expect(october).toEqual({ from: time('2026-09-30T22:00:00Z'), to: time('2026-10-31T23:00:00Z') });
  expect(october && daysOf(october)).toEqual({ from: '2026-10-01', to: '2026-10-31' });
  expect(read('from=2026-10&to=2026-10')).toEqual(october);
  expect(read('from=2026-10-31&to=2026-10-01')).toEqual(october);
  expect([read(''), read('from=x&to=2026-10-01')]).toEqual([null, null]);
});

test('defaults to a period that contains the newest transactions', () => {
  const [oldest, newest] = [time('2026-01-01T00:00:00Z'), time('2026-11-21T00:23:07Z')];
  expect(daysOf(usualDays({ oldest: newest - 60_000, newest }))).toEqual({ from: '2026-11-21', to: '2026-11-21' });
  expect(daysOf(usualDays({ oldest, newest })).from).toBe('2026-10-21');
});
