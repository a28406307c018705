import { expect, test } from 'vitest';
import { callOf, stub, summaryOf, timelineOf, times } from '#test/kit/trace/exampleHarm.ts';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import { english } from '#trace/texts/render.ts';
import type { Hypothesis } from '../checks/hypothesis.ts';
import type { Report } from '../signals/reports.ts';
import { untracedHarms } from './untracedCalls.ts';

const TIMELINE = timelineOf(times(600, (second) => callOf(second * 1000, summaryOf(500))));
const report = (second: number, count: number, fields: Partial<Report> = {}): Report =>
  stub({ at: second * 1000, count, node: P01.id, kind: 'call_failed', message: 'Evaluate failed', ...fields });
const harmsOf = (reports: readonly Report[], ...stated: Hypothesis[]) =>
  untracedHarms(Object.assign(TIMELINE, { reports }), stated);
const FOUR = [report(100, 1), report(110, 4)];

test('reports four failed calls of one gateway that have no trace', () => {
  const harms = harmsOf(FOUR);
  expect(harms).toMatchObject([{ kind: 'transactions_failing', nodes: [P01.id], from: 100_000, to: 110_000 }]);
  expect(english(harms[0]!.cause)).toContain('at least 4 failed');
});

test('blames no gateway for slow calls through several, and keeps the incident open while they recur', () => {
  const slow = times(4, (n) => report(500 + 9 * n, 1, { kind: 'call_slow', node: n === 0 ? P02.id : P01.id }));
  expect(harmsOf(slow)).toMatchObject([{ kind: 'transactions_slow', nodes: [], to: null }]);
});

test.for<[string, Report[]]>([
  ['three calls', [report(100, 1), report(110, 3)]],
  ['one burst', [report(100, 1), report(109, 50)]],
  ['a tiny share of the calls', times(4, (n) => report(100 + 100 * n, 1))],
  ['failures from the start', [report(5, 1), report(50, 40)]],
  ['failures that are usual', [...times(4, (n) => report(n, 1)), report(300, 1), report(310, 4)]],
  ['other reports', times(4, (n) => report(100 + 9 * n, 1, { kind: 'request_refused' }))],
])('ignores %s', ([, reports]) => {
  expect(harmsOf(reports)).toEqual([]);
});

test.for([
  ['error', 40, 0],
  ['error', 29, 1],
  ['warning', 110, 1],
] as const)('beside an incident of severity %s that ended at second %i, reports %i', ([severity, end, count]) => {
  expect(harmsOf(FOUR, stub({ severity, from: 0, to: end * 1000 }))).toHaveLength(count);
});
