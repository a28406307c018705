import { expect, test } from 'vitest';
import { callOf, harmWith, stub, summaryOf, times } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import type { Harm } from '../harm/harm.ts';
import { signalsOf } from '#test/kit/trace/exampleObservation.ts';
import { groupOf } from '../observations/group.ts';
import { withHarms } from './assignHarms.ts';

const CALLS = times(4, (n) => callOf(100_000 + n, summaryOf(4999 + n)));
const HARM = harmWith(
  CALLS.map((transaction) => ({ transaction, stage: 'endorse', nodes: [], ms: 1 })),
  { stage: 'endorse' },
  { from: 100_000, to: 110_000 },
);
const STORM: Harm = { ...HARM, effect: 'invalid', outcome: 'MVCC_READ_CONFLICT', key: { namespace: '', key: 'k' } };

/** A fault on which no other element depends, and which fits the first `count` calls. */
const fault = (name: string, count: number, fields: object = {}) => ({
  kind: 'clock_skew',
  severity: 'error',
  nodes: [name],
  channel: name,
  from: 100_000,
  to: 110_000,
  evidence: [],
  element: { part: 'none' },
  fit: ({ at = 0 }) => (at < 100_000 + count ? 'by_node' : null),
  ...fields,
});

/** @param peak the calls per second during the harm, after one call per second before it */
function assigned(faults: object[], harm: Harm = HARM, peak = 1) {
  const rates = (_: unknown, from: number) => (from < 100_000 ? [1, 1, 1, 1, 1] : [peak]);
  const traffic = { rates, normalAt: () => HARM.normal, count: () => CALLS.length, calls: () => [] };
  const signals = { ...signalsOf(stubTimeline({ evidence: { traffic } })), harms: [harm] };
  return withHarms(
    signals,
    faults.map((one) => groupOf(stub(one))),
  );
}

test.for<[string, object[], string, Harm?, number?]>([
  ['stays unexplained without a fault', [], 'transactions_slow'],
  ['goes to a fault that fits half of it', [fault('a', 2)], 'a'],
  ['does not go to one that fits a quarter', [fault('a', 1)], 'transactions_slow'],
  ['does not go to a late ledger', [fault('a', 4, { fit: () => 'late' })], 'transactions_slow'],
  ['goes to the fault that fits most', [fault('a', 2), fault('b', 4), fault('c', 3)], 'b'],
  ['prefers a current fault to a past one', [fault('a', 4, { from: 0, to: 99_999 }), fault('b', 2)], 'b'],
  ['goes to a fault that ended 30 s before', [fault('a', 4, { from: 0, to: 70_000 })], 'a'],
  ['does not go to an earlier one', [fault('a', 4, { from: 0, to: 69_999 })], 'transactions_slow'],
  ['goes to a fault that was noticed 10 s after', [fault('a', 4, { from: 120_000, to: null })], 'a'],
  ['does not go to a later one', [fault('a', 4, { from: 120_001, to: null })], 'transactions_slow'],
  [
    'is not reported if faults share half of it',
    [fault('a', 1), fault('b', 0, { fit: (one: object) => (one === CALLS[3] ? 'by_node' : null) })],
    '',
  ],
  ['does not go to a blind spot', [fault('a', 4, { kind: 'blind_spot' })], 'conflict_storm', STORM],
  ['keeps its stated reason against a fault that fits half', [fault('a', 2)], 'conflict_storm', STORM],
  ['leaves it for a fault that fits more', [fault('a', 3)], 'a', STORM],
  ['leaves an ambiguous reason sooner', [fault('a', 2)], 'a', { ...STORM, outcome: 'ENDORSEMENT_POLICY_FAILURE' }],
  [
    'keeps its reason against a fault of the same kind',
    [fault('a', 4, { kind: 'conflict_storm' })],
    'conflict_storm',
    STORM,
  ],
  ['stays apart from a fault that fits half if the load surged', [fault('a', 2)], 'transactions_slow', HARM, 10],
  ['is reported after a surge even if it is brief', [], 'transactions_slow', { ...HARM, isBrief: true }, 10],
])('a harm %s', ([, faults, expected, given, peak]) => {
  const owners = assigned(faults, given, peak).filter(({ harm }) => harm !== undefined);
  expect(owners.map(({ nodes, kind }) => nodes[0] ?? kind).join()).toBe(expected);
});

test('records a harm as the calls of its owner, which keeps its time', () => {
  expect(assigned([fault('a', 4, { to: 105_000 })])).toMatchObject([
    { to: 105_000, members: [{ relation: 'calls', group: { type: 'harm' } }] },
  ]);
});

test('a brief harm without a cause does not open an incident', () => {
  expect(assigned([], { ...HARM, isBrief: true })).toEqual([]);
});

test.for([
  ['error', 'by_time'],
  ['critical', null],
])('a fault of the severity %s fits a delay below 5 s as %s', ([severity, mild]) => {
  const [one] = assigned([fault('a', 0, { severity, fit: ({ at = 0 }) => (at > 100_001 ? 'by_node' : null) })]);
  expect([...CALLS, callOf(100_000)].map(one!.fit)).toEqual([mild, 'by_time', 'by_node', 'by_node', null]);
});
