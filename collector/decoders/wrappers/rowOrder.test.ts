import { describe, expect, it } from 'vitest';
import { isNewestFirst, oldestFirst } from './rowOrder.ts';

const consoleAt = (ms: number) =>
  `${new Date(1_795_220_418_000 + ms).toISOString().slice(0, 23).replace('T', ' ')} UTC 0001 INFO [endorser] f -> x`;
const rows = (...times: readonly number[]) => times.map((ms) => ({ message: consoleAt(ms) }));
const json = (ts: number) => ({ message: `{"level":"info","ts":${ts},"name":"endorser","msg":"x"}` });
/** Builds rows with the same time, whose order only this column shows. */
const columns = (name: string, ...values: readonly unknown[]) =>
  values.map((value) => ({ [name]: value, message: consoleAt(0) }));
const range = (from: number, count: number, step: number) => Array.from({ length: count }, (_, at) => from + at * step);

describe('rows', () => {
  it.each([
    ['by milliseconds', rows(2, 1)],
    ['by the times of JSON', [json(1795220418.5), json(1795220418.25)]],
    ['but for some', rows(5, 4, 4.5, 3, 2)],
    ['at both ends of many', rows(...range(900, 50, -1), ...range(500, 101, 1), ...range(400, 50, -1))],
    ['by a column of numbers', columns('timestamp', 2, 1)],
    ['by a column of numbers as text', columns('@timestamp', '10', '9')],
    ['by a column of dates', columns('date', 'Dec 1, 2026 @ 00:00:01.615', 'Nov 30, 2026 @ 23:59:51.615')],
    ['by a column with gaps', columns('_time', '', null, '2026-11-21T00:00:02Z', 'soon', '2026-11-21T00:00:01Z')],
    ['of other text', [{ message: 'hello' }, ...rows(2), { message: 'hello' }, ...rows(1)]],
  ])('reverses rows that are sorted newest first: %s', (_, some) => {
    expect(isNewestFirst(some)).toBe(true);
    expect(oldestFirst(some)).toEqual(some.toReversed());
  });

  it.each([
    ['the oldest is first', rows(1, 2)],
    ['a newer log is before an older one', rows(5, 6, 7, 1, 2, 3)],
    ['they go up and down', rows(3, 1, 2)],
    ['all have one time', rows(1, 1)],
    ['none has a time', [{ message: 'b' }, { message: 'a' }]],
    ['a column is not about the time', columns('count', 2, 1)],
    ['there is one', rows(1)],
    ['there is none', []],
  ])('keeps the order of rows if %s', (_, some) => {
    expect(isNewestFirst(some)).toBe(false);
    expect(oldestFirst(some)).toBe(some);
  });
});
