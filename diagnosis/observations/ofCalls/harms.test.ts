import { expect, test } from 'vitest';
import { callOf, harmWith, stub, summaryOf, timelineOf, times } from '#test/kit/trace/exampleHarm.ts';
import { described, observationOf } from '#test/kit/trace/exampleObservation.ts';
import { failedCall, stubTimeline, textNames } from '#test/kit/trace/stubTimeline.ts';
import type { Harm, Located } from '../../harm/harm.ts';
import { locatedAt } from '../../harm/locate.ts';
import { withHarms } from '../../relations/assignHarms.ts';
import { Traffic } from '../../signals/traffic.ts';
import { describeHarm } from '../../wording/harmNarratives.ts';
import { missingTraffic } from '../../wording/missingTraffic.ts';
import { observedHarm } from './harms.ts';

const IDLE = stubTimeline({ network: { subscriptions: () => [] }, evidence: { traffic: new Traffic() } });

const harmOf = (calls: Located['transaction'][], place: Partial<Harm['place']> = {}, fields: Partial<Harm> = {}) =>
  harmWith(
    calls.map((transaction) => ({ transaction, stage: 'endorse', nodes: [], ms: 1 })),
    { stage: 'endorse', ...place },
    fields,
  );
const BATCH = { function: 'Batch' };
const UNDER_WAY = { state: 'in_progress' };
const knowing = (...names: string[]) => ({
  normal: { ...harmWith([]).normal, fastest: new Map(names.map((name) => [name, 1])) },
});

test.for<[string, string, object[], Partial<Harm['place']>?, Partial<Harm>?]>([
  ['a new slow function', 'warning', [BATCH, UNDER_WAY]],
  ['one that delays a known function', 'error', [BATCH, { function: 'Pay' }]],
  ['one that delays an unnamed function', 'error', [BATCH, {}]],
  ['one that times out', 'error', [{ ...BATCH, state: 'rejected' }]],
  ['one on a single peer', 'error', [BATCH], { nodes: ['A/p'] }],
  ['one that waits for ordering', 'error', [BATCH], { stage: 'order' }],
  ['one without known functions', 'error', [BATCH], {}, knowing()],
  ['one that is invalid', 'error', [BATCH], {}, { effect: 'invalid' }],
  ['calls that are all under way', 'error', [UNDER_WAY]],
  ['calls that wait for a block', 'critical', [BATCH], {}, { effect: 'waiting' }],
])('rates %s as %s', ([, severity, calls, place, fields]) => {
  expect(
    observedHarm(
      IDLE,
      harmOf(
        calls.map((one) => callOf(0, summaryOf(9000, one))),
        place,
        { ...knowing('Pay'), ...fields },
      ),
    ).severity,
  ).toBe(severity);
});

test.for<[Partial<Harm>, string, string]>([
  [{ effect: 'waiting' }, 'blocks_overdue', 'waiting'],
  [{ effect: 'slow' }, 'transactions_slow', 'slow spent inStage endorse'],
  [{ effect: 'lost', step: 'client' }, 'transactions_failing', 'failed atClient'],
  [{ effect: 'rejected', step: null }, 'transactions_failing', 'failed chaincode error'],
  [{ effect: 'rejected', step: null, missingFunction: 'Pay' }, 'transactions_failing', 'failed likelyFunction error'],
])('reports %j as %s, which fits only its own calls', ([fields, kind, texts]) => {
  const harm = harmOf([failedCall(0, 'broken')], { chaincode: 'basic' }, fields);
  const observed = observedHarm(IDLE, harm);
  expect([observed.kind, textNames(describeHarm(harm))]).toEqual([kind, texts]);
  expect([...harm.transactions, callOf(1)].map(observed.fit)).toEqual(['by_node', null]);
});

test.for([
  ['A/user', 'A/p'],
  ['B/user', undefined],
])('quotes the most common error of %s as that of %s', ([creator, by]) => {
  const calls = ['rare', ...times(5, () => 'common')].map((message, at) =>
    Object.assign(failedCall(at, message, { creator }), { isSampled: at !== 1 }),
  );
  const harm = harmOf(calls, {}, { effect: 'rejected' });
  expect(describeHarm(harm)).toHaveProperty('values.reason.values.quote', { quote: 'common', by });
  expect(
    observedHarm(IDLE, harm)
      .evidence.filter(({ node }) => node !== null)
      .map(({ at }) => at),
  ).toEqual([2, 3, 4]);
});

test.for<[string, object, string | null, boolean]>([
  ['without a node', {}, 'Pay', true],
  ['of no known function', {}, null, false],
  ['of a node', { nodes: ['A/p'] }, 'Pay', false],
  ['with an earlier harm', { harm: harmOf([callOf(0)]) }, 'Pay', false],
])('decides whether to describe the harm of a fault %s', ([, fields, name, isAdded]) => {
  const fault = observationOf('node_down', [], { type: 'stops', fit: () => 'by_node', ...fields });
  const harms = [harmOf([callOf(0)], {}, { function: name })];
  const [group] = withHarms(stub({ timeline: IDLE, harms }), [fault]);
  expect(group!.members).toMatchObject([{ relation: 'calls' }]);
  expect(textNames(described({ timeline: IDLE }, group!).statements).includes('slow')).toBe(isAdded);
});

const USUAL = [20, 20, 20];

test.for<[string, number[], number[], string | number, object?, boolean?]>([
  ['no calls', USUAL, [0, 0], 'none'],
  ['a fifth fewer calls', USUAL, [16, 16], 20],
  ['15 % fewer calls', USUAL, [17, 17], ''],
  ['a gap in only the first and the last slot', USUAL, [0, 20], ''],
  ['too short a fault', USUAL, [0], ''],
  ['too short a past', [20, 20], [0, 0], ''],
  ['a usual call a second', [10, 10, 10], [5, 5], 50],
  ['sparser traffic', [9, 9, 9], [0, 0], ''],
  ['clients that had paused before', [...USUAL, 20, 0], [0, 0], ''],
  ['a rate that was often as low', [10, 10, ...USUAL], [10, 10], ''],
  [
    'a rate that only recent faults had lowered',
    [...times(12, () => 20), ...times(6, () => 10), ...times(12, () => 20)],
    [10, 10],
    50,
  ],
  ['a warning', USUAL, [0, 0], '', { severity: 'warning' }],
  ['an open fault while reading is behind', USUAL, [0, 0], '', {}, true],
  ['a past fault while reading is behind', USUAL, [0, 0, 20, 20, 20], 'none', { to: 50_000 }, true],
])('judges the missing traffic for %s', ([, before, during, expected, fields, isBehind = false]) => {
  const traffic = new Traffic();
  const slots = [...before, ...during];
  for (const at of slots.flatMap((count, slot) => times(count, (n) => slot * 10_000 + 6000 + n))) {
    traffic.add({ ...callOf(at).summary, channel: 'c' }, at);
  }
  const timeline = stubTimeline({ at: (slots.length + 1) * 10_000, evidence: { traffic, isBehind } });
  const text = missingTraffic(timeline, stub({ channel: 'c', from: before.length * 10_000, to: null, ...fields }));
  expect(text?.values?.['percent'] ?? textNames(text)).toBe(expected);
});

const conflict = (endorse: number, isInBlock: boolean) => {
  const stages = { endorse, order: null, deliver: null, commit: null };
  return callOf(
    1000,
    summaryOf(5000, { state: 'invalid', code: 'MVCC_READ_CONFLICT', stages }),
    isInBlock ? { isConflictInBlock: true } : {},
  );
};

test('slow endorsements account for a conflict that waited for one, unless it is within one block', () => {
  const harm = harmWith([locatedAt(callOf(0), 'endorse')], { stage: 'endorse' });
  const { fit } = observedHarm(timelineOf(), harm);
  expect([conflict(4e6, false), conflict(4e6, true), conflict(2e4, false)].map(fit)).toEqual(['by_time', null, null]);
});
