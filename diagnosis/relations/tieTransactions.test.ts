import { expect, test } from 'vitest';
import { callOf, harmWith, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import { O1 } from '#test/kit/trace/exampleNetwork.ts';
import { observationOf } from '#test/kit/trace/exampleObservation.ts';
import { locatedAt } from '../harm/locate.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import { tieTransactions } from './tieTransactions.ts';
import type { Group } from '../observations/group.ts';
import type { Fit } from '../observations/observation.ts';

const fitting = (fit: Fit, fields: object = {}) => observationOf('node_down', [], { fit: () => fit, ...fields });
const locate = (call: ReadTransaction) => locatedAt(call, null);
const CRITICAL = { severity: 'critical' };

test.for([
  ['a node over a time', fitting('by_node', { to: 1 }), fitting('by_time')],
  ['a standstill over a node', fitting('by_time', CRITICAL), fitting('by_node', { from: 5 })],
  ['a cause over a standstill', fitting('by_cause'), fitting('by_time', { ...CRITICAL, from: 5 })],
  ['a node over a past standstill', fitting('by_node'), fitting('by_time', { ...CRITICAL, to: 29_999 })],
  ['the nearer end', fitting('by_time', { to: 29_000 }), fitting('by_time', { from: 32_000 })],
  ['the nearer start', fitting('by_time', { from: 31_000 }), fitting('by_time', { to: 28_000 })],
  ['the clear observation', fitting('by_time'), fitting('by_time', { from: 5, isAmbiguous: true })],
  ['the later incident', fitting('by_time', { from: 5 }), fitting('by_time')],
  [
    'an incident within five minutes',
    fitting('by_time', { from: 330_000, to: null }),
    fitting('by_cause', { from: 330_001, to: null }),
  ],
] as const)('prefers %s', ([, winner, loser]) => {
  for (const all of [
    [winner, loser],
    [loser, winner],
  ]) {
    expect(tieTransactions(all, [callOf(30_000)], locate).get(winner)?.harmed).toHaveLength(1);
  }
});

test.for([
  ['late', 'valid', 'late'],
  ['by_node', 'unknown', 'unknown'],
  ['by_node', 'in_progress', 'unknown'],
] as const)('a fit %s of a transaction that is %s only relates it', ([fit, state, effect]) => {
  expect([...tieTransactions([fitting(fit)], [callOf(0, summaryOf(1, { state }))], locate).values()]).toMatchObject([
    { harmed: [], related: [{ effect }] },
  ]);
});

test('counts no call that neither failed nor waited', () => {
  expect([...tieTransactions([fitting('by_node')], [callOf(0)], () => null).values()]).toEqual([
    { harmed: [], related: [] },
  ]);
});

const election = (from: number) => observationOf('node_down', [O1], { harm: harmWith([], {}, { from }) });

test('only relates a call that may have failed in a standstill after one endorser had refused it', () => {
  const [refusing, standstill] = [fitting('by_cause'), observationOf('quorum_lost', [O1], { severity: 'critical' })];
  const tie = (...groups: Group[]) =>
    tieTransactions(groups, [callOf(0, summaryOf(1, { state: 'rejected' }))], locate).get(refusing)!;
  expect([tie(refusing).harmed.length, tie(refusing, standstill).related[0]?.effect]).toEqual([1, 'unknown']);
  expect([10_000, 10_001].map((from) => tie(refusing, election(from)).harmed.length)).toEqual([0, 1]);
});

test('prefers a function that is slow everywhere over a node, for the calls of that function', () => {
  const slow = fitting('by_node', { type: 'harm', fact: { harm: harmWith([], {}, { function: 'Scan' }) } });
  const calls = ['Scan', 'Add'].map((name) => callOf(30_000, summaryOf(9000, { function: name })));
  const ties = tieTransactions([slow, fitting('by_node', { from: 5 })], calls, locate);
  expect(ties.get(slow)!.harmed).toEqual([calls[0]]);
});
