import { expect, test } from 'vitest';
import { callOf, summaryOf, times } from '#test/kit/trace/exampleHarm.ts';
import { failedCall, reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { findHarms, harmOf } from './findHarms.ts';
import { Traffic } from '../signals/traffic.ts';

const START = 100_000;
const call = (after: number, ms: number, fields: object = {}) =>
  callOf(START + after, summaryOf(ms, { channel: 'c', ...fields }));
const healthy = (fields: object = {}, offset = 0) => times(100, (n) => call(offset + n * 500 - START, 100, fields));
const HEALTHY = healthy();

function timelineWith(calls: readonly ReadTransaction[], sketch: Sketch = {}) {
  const traffic = new Traffic();
  [...HEALTHY, ...calls].forEach(({ summary, at }) => traffic.add(summary, at));
  return stubTimeline({ at: 200_000, evidence: { traffic }, ...sketch });
}
const harmFrom = (outcome: string, calls: ReadTransaction[], sketch: Sketch = {}, others: ReadTransaction[] = []) =>
  harmOf(
    timelineWith([...calls, ...others], sketch),
    outcome,
    calls.map((transaction) => ({ transaction, stage: 'endorse', nodes: [], ms: 0 })),
  );
const spread = (count: number, ms: number) => times(count, (n) => Math.round((n * ms) / (count - 1)));
const refusals = (count: number, ms: number) =>
  spread(count, ms).map((at) => failedCall(START + at, 'chaincode response 500, no such asset'));

test.for<[string, boolean, ReadTransaction[]]>([
  ['nine errors of the application within 20 s', true, refusals(9, 19_999)],
  ['nine over 20 s', false, refusals(9, 20_000)],
  ['99 in 10 s', true, refusals(99, 10_000)],
  ['100 in 10 s', false, refusals(100, 10_000)],
  ['ten in a longer time', false, refusals(10, 10_001)],
  ['a few with another error', false, [...refusals(5, 9000), failedCall(START + 9500, 'broken')]],
  ['two long waits', true, times(2, (n) => call(n, 10_000))],
  ['three long waits', false, times(3, (n) => call(n, 10_000))],
  ['99 waits of 5 s at once', true, times(99, (n) => call(n, 5000))],
  ['100 waits of 5 s at once', false, times(100, (n) => call(n, 5000))],
  ['100 shorter waits at once', true, times(100, (n) => call(n, 4999))],
])('%s are a brief glitch: %s', ([, isBrief, calls]) => {
  expect(harmFrom('rejected', calls).isBrief).toBe(isBrief);
});

test.for<[string, number, number, number | null]>([
  ['slow', 3, 133_000, null],
  ['slow', 2, 133_001, 108_000],
  ['slow', 1, 1_008_000, null],
  ['slow', 0, 1_008_001, 108_000],
  ['waiting', 4, 1_008_001, null],
])('a %s call that %i healthy calls follow has at %i the end %s', ([outcome, count, at, to]) => {
  const others = times(count, (n) => call(10_000 + n, 100));
  expect(harmFrom(outcome, [call(0, 8000)], { at }, others).to).toBe(to);
});

test('keeps the untraced lines of its own gateways and period', () => {
  const reports = [
    reportOf(START, 'p', 'call_slow'),
    reportOf(START + 1, 'p', 'call_slow'),
    reportOf(START + 2, 'q', 'call_slow'),
    reportOf(START + 3, 'p', 'panic'),
  ];
  const harm = harmFrom(
    'slow',
    [{ ...call(0, 10_000), gateway: 'p' }],
    { reports },
    times(3, (n) => call(n + 1, 100)),
  );
  expect(harm).toMatchObject({ untraced: [reports[1]], share: 0.25 });
});

test.for<[string, number, object, number]>([
  ['10 s and the batch timeout later', 12_000, {}, 1],
  ['sooner', 11_999, {}, 0],
  ['late after a slow endorsement', 1000, { stages: { endorse: 11e6 } }, 1],
  ['soon after a slow endorsement', 1000, { stages: { endorse: 10e6 } }, 0],
  ['with an unknown result', 12_000, { state: 'unknown' }, 1],
  ['and rejected', 12_000, { state: 'rejected' }, 0],
  ['and ordered', 12_000, { block: { number: 1 } }, 0],
  ['to no orderer', 12_000, { participants: ['p'] }, 0],
  ['for a chaincode without a baseline', 12_000, { chaincode: 'new' }, 0],
])('judges a standstill by a second call that is submitted %s', ([, after, fields, count]) => {
  const waiting = { state: 'in_progress', participants: ['p', 'o1'] };
  const calls = [call(-9000, 1, waiting), call(0, 1, waiting), call(after, 1, { ...waiting, ...fields })];
  expect(findHarms(timelineWith(calls, { blocks: [[0], [START - 1]] }), [])).toMatchObject(
    times(count, () => ({ effect: 'waiting', from: START, to: null, step: 'order' })),
  );
});

test.for<[string, object, number, number[]]>([
  ['joins the losses of two chaincodes that overlap', { chaincode: 'other' }, 3999, [10]],
  ['separates them if they follow each other', { chaincode: 'other' }, 4001, [5, 5]],
  ['separates the losses of two channels', { channel: 'd' }, 1, [5, 5]],
])('%s', ([, fields, after, sizes]) => {
  const lost = times(5, (n) => [
    call(n * 1000, 1, { state: 'lost' }),
    call(after + n * 1000, 1, { state: 'lost', ...fields }),
  ]).flat();
  const harms = findHarms(
    timelineWith([...healthy(fields, 1), ...lost]),
    lost.toSorted((a, b) => a.at - b.at),
  );
  expect(harms.map(({ transactions }) => transactions.length)).toEqual(sizes);
});

test.for([
  [3000, null, 0],
  [3001, null, 1],
  [2500, 1_500_000, 0],
  [2501, 1_500_000, 1],
] as const)(
  'after the wait for the batch, calls of %i ms with %s µs of ordering make %i harms',
  ([ms, order, count]) => {
    const calls = times(6, (n) => call(n * 1000, ms, { stages: { ...summaryOf(0).stages, order } }));
    expect(findHarms(timelineWith(calls), calls)).toHaveLength(count);
  },
);
