import { expect, test } from 'vitest';
import { HOUR_MS } from '#base/timeUnits.ts';
import { daysIn, lastUnit, lengthOf, periodBefore, periodOf } from './period.ts';

test('periods follow the calendar of the time zone across a change of its clocks', () => {
  const zone = 'Europe/Berlin';
  const october = lastUnit('month', Date.parse('2026-10-31T23:30Z'), zone);
  expect(october).toEqual(periodOf({ from: '2026-09-30T22:00Z', to: '2026-10-31T23:00Z' }));
  expect(periodBefore(october, zone).from).toBe(Date.parse('2026-08-31T22:00Z'));
  const days = daysIn(october, zone);
  expect([days.length, lengthOf([days[24]!])]).toEqual([31, 25 * HOUR_MS]);
  expect(periodBefore(days[25]!, zone)).toEqual(days[24]);
  expect(lastUnit('quarter', Date.parse('2027-02-01'), 'UTC')).toEqual(periodOf({ from: '2026-10', to: '2027-01' }));
});
