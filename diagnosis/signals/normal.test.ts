import { expect, test } from 'vitest';
import { stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { exceedsChance, isRare, type Normal, outcomeOf, steadyShare, usualDuration } from './normal.ts';

const normalWith = (count: number, calls: number, outcome = 'lost'): Normal =>
  stub({ calls, outcomes: new Map([[outcome, count]]) });

test.for([
  [2100, 100, null],
  [2101, 100, 'slow'],
  [6000, 2000, null],
  [6001, 2000, 'slow'],
] as const)('judges a call of %i ms against a baseline of %i ms as %s', ([ms, valid, outcome]) => {
  expect(outcomeOf(summaryOf(ms), { ms: { valid } })).toBe(outcome);
});

test.for([
  ['valid', 'endorsement_failed', null],
  ['query', 'endorsement_failed', null],
  ['unknown', 'endorsement_failed', 'endorsement_failed'],
  ['unknown', 'slow_stage', null],
  ['rejected', 'slow_stage', 'rejected'],
] as const)('gives a call in the state %s with %s the outcome %s', ([state, code, outcome]) => {
  expect(outcomeOf(summaryOf(9, { state, findings: [{ code, severity: 'warning' }] }), null)).toBe(outcome);
});

test('adds the time of a function that always takes over a second longer', () => {
  const [call, ms] = [summaryOf(9, { function: 'Pay' }), { valid: 500, endorse: 100 }];
  expect([1100, 1101].map((own) => usualDuration(call, { ms, fastest: new Map([['Pay', own]]) }))).toEqual([500, 1501]);
});

test('overestimates the usual share of an outcome, within limits', () => {
  expect([0, 10, 1000].map((count) => steadyShare(normalWith(count, 1000), 'lost'))).toEqual([0.005, 0.014, 0.99]);
});

test.for([
  ['lost', 6],
  ['slow', 16],
] as const)('calls the outcome %s rare up to %i in 100 calls', ([outcome, most]) => {
  expect([most, most + 1].map((count) => isRare(normalWith(count, 100, outcome), outcome))).toEqual([true, false]);
});

test('needs three standard deviations and two calls to exceed chance', () => {
  expect([65, 66].map((count) => exceedsChance(count, 100, 0.5))).toEqual([false, true]);
  expect([1, 2].map((count) => exceedsChance(count, 2, 0.001))).toEqual([false, true]);
});
