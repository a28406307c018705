import { expect, test } from 'vitest';
import { callOf, harmWith, timelineOf, times } from '#test/kit/trace/exampleHarm.ts';
import { hypothesisOf as fault, textOf } from '#test/kit/trace/exampleHypothesis.ts';
import { P01, P02 } from '#test/kit/trace/exampleNetwork.ts';
import type { Hypothesis } from '../hypotheses/hypothesis.ts';
import { mergeSymptoms } from './mergeSymptoms.ts';

const merged = (...all: Hypothesis[]) => mergeSymptoms(timelineOf(), all);
const BEHIND = fault('peer_behind', [P01], { to: 70_000 });
const harmOf = (calls: number) => harmWith([], { stage: 'order' }, { transactions: times(calls, (at) => callOf(at)) });

test('merges a chain of symptoms into its root, in any order', () => {
  const chain = [BEHIND, fault('node_cut_off', [P01]), fault('certificate_expired', [P01])];
  for (const all of [chain, chain.toReversed()]) {
    expect(merged(...all)).toMatchObject([{ kind: 'certificate_expired', to: 70_000 }]);
  }
});

test.for<[string, Hypothesis]>([
  ['may not be needed', fault('node_down', [P02])],
  ['is brief', fault('ledgers_diverge', [P01], { ifHarmless: 'drop' })],
  ['began later', fault('ledgers_diverge', [P01], { from: 6000 })],
  ['began long before', fault('ledgers_diverge', [P01], { from: -60_000 })],
])('passes over a root that %s', ([, rival]) => {
  const root = fault('node_cut_off', [P01], { from: -9000 });
  expect(merged(rival, root, BEHIND).map(({ to }) => to)).toEqual([60_000, 70_000]);
});

test('states a proved fault rather than its suspected root', () => {
  const load = fault('overload', [], { wouldTell: textOf('Measure.') });
  expect(merged(load, fault('node_slow', [P01]))).toMatchObject([{ kind: 'node_slow' }]);
  expect(merged(load, BEHIND)).toMatchObject([{ kind: 'overload' }]);
});

test('reports unexplained harm that begins together on two channels as one incident of no single channel', () => {
  const slow = fault('transactions_slow', [], { harm: harmOf(9) });
  const failing = fault('transactions_failing', [], { harm: harmOf(4), channel: 'audit', from: 30_000 });
  expect(merged(slow, failing)).toMatchObject([{ kind: 'transactions_slow', channel: null }]);
  expect(merged(slow, { ...failing, from: 31_000 })).toHaveLength(2);
});
