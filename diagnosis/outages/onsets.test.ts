import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { lastFailureBefore, onsetOf } from './onsets.ts';
import type { Outage } from './outage.ts';

const signAt = (at: number, type = 'failed_contact') => ({ type, at: at - 1000, seen: { at } });
const outageOf = (signals: object[], starts = [60_000]) => stub<Outage>({ node: 'p', from: 20_000, starts, signals });

test.for<[string, number[], Outage, [number, number]]>([
  ['its last record and the first failed contact', [5000], outageOf([signAt(25_000), signAt(30_000)]), [5000, 25_000]],
  [
    'its last record and its start, if it only missed blocks',
    [5000],
    outageOf([signAt(20_000, 'lag')]),
    [5000, 60_000],
  ],
  ['a last word and the next failed contact', [20_500], outageOf([signAt(20_000), signAt(22_000)]), [20_500, 22_000]],
  ['no record and the first failed contact', [], outageOf([signAt(20_000)]), [-Infinity, 20_000]],
  ['records of the old process only', [5000, 21_000], outageOf([signAt(20_000)], [21_500]), [5000, 20_000]],
])('dates a failure between %s', ([, life, outage, expected]) => {
  expect(onsetOf(stubTimeline({ life: { p: life } }), outage, outage.starts[0]!)).toEqual(expected);
});

test('takes the last failed contact before a node ran again as the last sign of its failure', () => {
  expect(lastFailureBefore(outageOf([20_000, 30_000, 41_000].map((at) => signAt(at))), 40_000)).toBe(30_000);
});
