import { expect, test } from 'vitest';
import type { MetricSeries } from '#trace/metrics/metricSeries.ts';
import { deviationOf } from './deviation.ts';

/** @param values those before, during and after the period, separated by bars */
function deviation(how: MetricSeries['how'], values: string, name = 'any') {
  const [past = [], during = [], later = []] = values.split('|').map((part) => part.match(/\S+/g)?.map(Number) ?? []);
  const points = [...past, ...during, ...later].map((value, n) => ({ at: (n + 1) * 10_000, value }));
  return deviationOf(
    { target: {}, labels: {}, name, how, points },
    past.length * 10_000,
    (past.length + during.length) * 10_000,
  );
}

test.for([
  ['mean', '1 1 1 | 3.1 3.1', 3.1],
  ['mean', '1 1 1 | 3 3', null],
  ['mean', '0 0 0 | .021 .021', 0.021],
  ['mean', '0 0 0 | .02 .02', null],
  ['mean', '9 9 9 | 0 0', null],
  ['mean', '1 1 1 | 9 1', undefined],
  ['mean', '1 1 1 | 9', 9],
  ['mean', '1 1 1 | 2', null],
  ['mean', '1 1 1 |', undefined],
  ['mean', '1 1 1 | 9 9 1 1 1 1', 9],
  ['mean', '1 1 1 | 9 9 1 1 1 1 1', undefined],
  ['mean', '1 9 1 1 1 | 9 9', 9],
  ['mean', '1 9 9 1 1 | 9 9', null],
  ['mean', '| 1.1 1.1', 1.1],
  ['mean', '0 0 | 1 1', undefined],
  ['rate', '0 0 0 | .6 .6', 0.6],
  ['rate', '0 0 0 | .5 .5', null],
  ['rate', '3 3 3 | .9 .9', 0.9],
  ['rate', '3 3 3 | 1 1', null],
  ['rate', '.5 .5 .5 | 0 0', null],
  ['rate', '| 9 9', undefined],
  ['gauge', '19 19 19 | 18 18', 18],
  ['gauge', '20 20 20 | 19 19', null],
  ['gauge', '3 3 3 | 3 2', undefined],
  ['gauge', '2 2 3 3 3 | 1 1', null],
  ['gauge', '0 0 0 | 11 11', 11],
  ['gauge', '0 0 0 | 10 10', null],
] as const)('judges the %s %s as %s', ([how, values, expected]) => {
  const found = deviation(how, values);
  expect(found && found.value).toBe(expected);
});

test('notices rare failures', () => {
  expect(deviation('rate', '0 0 0 | .1 .1', 'launch_failures')?.value).toBe(0.1);
});

test('tells whether the deviation began and ended with the period', () => {
  const usual = '1 '.repeat(12);
  expect(deviation('mean', `${usual} 9 9 | 1 9 9 | 1`)).toEqual({
    at: 160_000,
    usual: 1,
    value: 9,
    isNew: true,
    hasRecovered: true,
  });
  expect(deviation('mean', `${usual} 9 9 9 | 9 9 | 9`)).toMatchObject({ isNew: false, hasRecovered: false });
  expect(deviation('mean', '| 9 9')).toMatchObject({ usual: null, isNew: true, hasRecovered: false });
});

test('ignores values that are older than ten minutes', () => {
  expect(deviation('mean', `${'9 '.repeat(40)} ${'1 '.repeat(50)} | 9 9`)?.usual).toBe(1);
});
