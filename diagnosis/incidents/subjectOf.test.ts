import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { answerOf, observationOf } from '#test/kit/trace/exampleObservation.ts';
import { causeInGeneral } from '../causes/findCause.ts';
import type { Observation } from '../observations/observation.ts';
import type { Judgement } from '../proofs/judge.ts';
import { standstillsOf, subjectOf } from './subjectOf.ts';

const group = (type: Observation['type'], fact: object, fields: object = {}) =>
  observationOf('misconfiguration', [], { type, fact: fact as Observation['fact'], ...fields });
const subject = (one: ReturnType<typeof group>, suspect?: string) =>
  subjectOf(one, stub<Judgement>({ proof: null, lead: answerOf('message', 1, suspect) }));

const error = (id: string | null, message: string, node = 'a') => {
  const errors = [{ cause: id && causeInGeneral(id), report: { at: 0, message } }];
  return subject(group('errors', { errors }, { affectedNodes: [node] }));
};
const storm = (key: string, ms: number) => subject(group('conflicts', { namespace: 'basic', key, ms }));
const calls = (step: string, nodes: string[], suspect?: string) =>
  subject(
    group('harm', { harm: { effect: 'rejected', outcome: 'rejected', step, place: { nodes } }, reason: null }),
    suspect,
  );

test.for([
  [
    'a known error',
    error('no_anchor_peers', 'x'),
    error('no_anchor_peers', 'y', 'b'),
    error('no_peer_combination', 'x'),
  ],
  ['an unknown error', error(null, 'odd 1'), error(null, 'odd 2'), error(null, 'strange 1')],
  ['a conflict storm', storm('k', 1), storm('k', 2), storm('l', 1)],
  ['calls that fail on some nodes', calls('order', ['a', 'b']), calls('order', ['b', 'a']), calls('order', ['a'])],
  ['calls that fail in one step', calls('order', []), calls('order', []), calls('endorse', [])],
  ['calls with a suspect', calls('order', [], 'x'), calls('order', [], 'x'), calls('order', [], 'y')],
] as const)('gives %s the same subject each time, and another fault a different one', ([, first, again, other]) => {
  expect(again).toStrictEqual(first);
  expect(other).not.toEqual(first);
});

test('gives read conflicts without a common key the subject of a conflict', () => {
  const types = ['MVCC_READ_CONFLICT', 'ENDORSEMENT_POLICY_FAILURE'].map((outcome) => {
    const harm = { effect: 'invalid', outcome, step: null, place: { nodes: [] } };
    return subject(group('harm', { harm, reason: null }))?.type;
  });
  expect(types).toEqual(['conflict', 'calls']);
});

test('lists a channel that never had a leader as a standstill', () => {
  const standstills = [true, false].map((hasNeverHadOne) =>
    standstillsOf(group('leaderless', { hasNeverHadOne }, { channel: 'c' })),
  );
  expect(standstills).toEqual([[{ channel: 'c', state: 'never_led' }], []]);
});
