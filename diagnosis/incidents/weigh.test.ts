import { expect, test } from 'vitest';
import { callOf, harmWith, stub, summaryOf, times } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import type { Harm } from '../harm/harm.ts';
import { Traffic } from '../signals/traffic.ts';
import { weigh } from './weigh.ts';

const CALLS = times(4, (n) => callOf(100_000 + n, summaryOf(4999 + n)));
const HARM = harmWith(
  CALLS.map((transaction) => ({ transaction, stage: 'endorse', nodes: [], ms: 1 })),
  { stage: 'endorse' },
  { from: 100_000, to: 110_000 },
);
const SUSPECTED = { wouldTell: { id: 'example.doubt' } };

/** A fault on which no other element depends, and which fits the first `count` calls. */
const fault = (name: string, count: number, fields: object = {}) => ({
  kind: 'clock_skew',
  severity: 'error',
  nodes: [name],
  channel: name,
  from: 100_000,
  to: 110_000,
  title: { id: `example.${name}` },
  evidence: [],
  element: { part: 'none' },
  fit: ({ at = 0 }) => (at < 100_000 + count ? 'by_node' : null),
  ...fields,
});
const offer = (name: string, fields: object = {}) => fault(name, 4, { kind: 'conflict_storm', harm: HARM, ...fields });
const weighed = (offered: object[], harm: Harm = HARM) =>
  weigh(
    { timeline: stubTimeline({ evidence: { traffic: new Traffic() } }), harms: [harm], transactions: [], outages: [] },
    offered.map((one) => stub(one)),
  );

test.for<[string, object[], string]>([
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
  ['keeps a proved cause against a fault that fits half', [fault('a', 2), offer('b')], 'b'],
  ['leaves it for a fault that fits more', [fault('a', 3), offer('b')], 'a'],
  ['leaves a suspected cause sooner', [fault('a', 2), offer('b', SUSPECTED)], 'a'],
  ['keeps its cause against a fault of the same kind', [fault('a', 4, { kind: 'conflict_storm' }), offer('b')], 'b'],
  ['prefers a proved cause', [offer('a', SUSPECTED), offer('b')], 'b'],
  ['names an equal rival', [offer('a'), offer('b')], 'a rival b'],
  ['keeps the doubt beside a rival', [offer('a', SUSPECTED), offer('b', SUSPECTED)], 'a rival b doubt'],
])('a harm %s', ([, offered, expected]) => {
  const owners = weighed(offered).filter(({ harm }) => harm !== undefined);
  expect(owners.map(({ nodes, kind, wouldTell }) => `${nodes[0] ?? kind} ${textNames(wouldTell)}`.trim()).join()).toBe(
    expected,
  );
});

test('a brief harm without a cause does not open an incident', () => {
  expect(weighed([], { ...HARM, isBrief: true })).toEqual([]);
});

test.for([
  ['error', 'by_time'],
  ['critical', null],
])('a fault of the severity %s fits a delay below 5 s as %s', ([severity, mild]) => {
  const [one] = weighed([fault('a', 0, { severity, fit: ({ at = 0 }) => (at > 100_001 ? 'by_node' : null) })]);
  expect([...CALLS, callOf(100_000)].map(one!.fit)).toEqual([mild, 'by_time', 'by_node', 'by_node', null]);
});
