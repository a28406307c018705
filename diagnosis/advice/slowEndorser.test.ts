import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { slowEndorsers } from './slowEndorser.ts';

const edge = (to: string, ms: number, fields: object = {}) => ({
  point: 'endorse',
  to,
  status: 200,
  durationUs: ms * 1000,
  ...fields,
});
const traces = (count: number, ms = 110, fields: object = {}) =>
  times(count, (n) => ({ txId: `${n}`, edges: [edge('p', ms, fields), edge('q', 10)] }));

test.for<[string, object[], object[] | string]>([
  [
    'nine times in ten is nearly always',
    [...traces(9), ...traces(1, 5)],
    [{ node: 'p', slowest: 9, medianUs: 110_000, othersUs: 10_000, savedUs: 90_000, example: { txId: '0' } }],
  ],
  ['eight times is not', [...traces(8), ...traces(2, 10)], []],
  ['a small difference does not count', traces(10, 11), []],
  ['two slow peers hide each other', times(10, () => ({ edges: [edge('p', 110), edge('q', 110), edge('r', 1)] })), []],
  ['nine comparisons are too few', [...traces(9), { edges: [] }], 'too_few'],
  ['nine traces without times are too few', traces(9, 0, { durationUs: null }), 'too_few'],
  ['ten show that times are missing', traces(10, 0, { durationUs: null }), 'no_times'],
  ['refusals are not compared', traces(10, 110, { status: 400 }), 'no_times'],
  ['nor are calls without a status', traces(10, 110, { status: null }), 'no_times'],
  ['nor are other steps', traces(10, 110, { point: 'commit' }), 'no_times'],
])('%s', ([, all, advice]) => {
  expect({ advice: slowEndorsers(all.map((one) => stub(one))) }).toMatchObject({ advice });
});
