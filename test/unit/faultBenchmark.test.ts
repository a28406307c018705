import { expect, test } from 'vitest';
import type { Call, Fault } from '#test/perf/faults/recording.ts';
import { Draw } from '#test/perf/faults/draw.ts';
import { KINDS, planFaults } from '#test/perf/faults/plan.ts';
import { type Diagnosis, Judge, type Score } from '#test/perf/faults/score/judge.ts';
import { judgeReplay } from '#test/perf/faults/score/judgeReplay.ts';
import { pageOf } from '#test/perf/faults/score/page.ts';
import { PEERS } from '#test/perf/faults/topology.ts';
import { attributeHarm } from '#test/perf/faults/truth.ts';

const [PEER = '', OTHER_PEER = ''] = PEERS;
const at = (second: number): string => new Date(second * 1000).toISOString();

const call = (second: number, saw = 'VALID', seconds = 1): Call & { state: string } => ({
  txId: `tx${second}`,
  gateway: PEER,
  function: 'TransferAsset',
  tag: 'load',
  client: { proposed: at(second), done: at(second + seconds), saw },
  state: 'valid',
});

const fault = (kind: string, second: number): Fault => ({
  kind,
  node: PEER,
  from: at(second),
  to: at(second + 30),
  until: at(second + 30),
  steps: [],
  quiet: kind === 'rolling_restart',
  harm: kind !== 'rolling_restart',
  words: 'down',
  seenBy: {},
  affected: { delayed: [`tx${second}`] },
});

function judge(): Judge {
  const faults = [fault('peer_killed', 100), fault('peer_killed', 200), fault('rolling_restart', 300)];
  const nodes = PEERS.map((name) => ({ name, mspId: '', log: '' }));
  const expected = { nodes, transactions: [call(100), call(200), call(400)], harmedWithoutFault: ['tx400'] };
  return new Judge(faults, expected, null);
}

const diagnosis = (change: Partial<Diagnosis>): Diagnosis => ({
  id: '1',
  kind: 'node_down',
  severity: 'error',
  certainty: 'established',
  from: 101_000,
  nodes: [PEER],
  parties: ['Org1MSP'],
  title: 'A peer was down',
  cause: '',
  txIds: [],
  ...change,
});

const scoreOf = (change: Partial<Diagnosis>): Score => judge().score([diagnosis(change)]);

test('a seed decides the plan of faults, which has each kind once', () => {
  const [plan = [], same, other] = [1, 1, 2].map((seed) => planFaults(new Draw(seed), KINDS, KINDS.length));
  expect(same).toEqual(plan);
  expect(other).not.toEqual(plan);
  expect(plan.flatMap(({ parts }) => parts.map(({ kind }) => kind)).toSorted()).toEqual(KINDS.toSorted());
});

test('the ground truth attributes each harmed call to one of two overlapping faults, or to no fault', () => {
  const injections = [fault('slow_link', 100), fault('hot_key', 110)];
  const slow = [112, 135, 200].map((second) => call(second, 'VALID', 5));
  const { calls } = attributeHarm({
    injections,
    calls: [call(1), call(2), call(3), call(105), call(111, 'MVCC_READ_CONFLICT'), ...slow],
  });
  expect([...injections, null].map((one) => calls.get(one)?.map(({ txId }) => txId))).toEqual([
    ['tx112', 'tx135'],
    ['tx111'],
    ['tx200'],
  ]);
});

test.for<[Partial<Diagnosis>, boolean, string, number]>([
  [{}, true, 'right', 0],
  [{ certainty: 'suspected' }, true, 'suspected', 0],
  [{ kind: 'disk_full' }, true, 'not named', 1],
  [{ kind: 'disk_full', certainty: 'suspected' }, true, 'not named', 0],
  [{ nodes: [PEER, OTHER_PEER] }, false, 'not named', 1],
  [{ nodes: [], certainty: 'unknown' }, false, 'not named', 0],
])('scores the incident of a killed peer with %j (located: %s, cause: %s, wrong: %i)', ([change, ...outcome]) => {
  const [score] = scoreOf(change).faults;
  expect([score?.isPlaced, score?.cause, score?.wrong.length]).toEqual(outcome);
});

test('an incident that spans two faults counts only for the first fault', () => {
  expect(scoreOf({ txIds: ['tx100', 'tx200'] }).faults).toMatchObject([
    { diagnoses: [{ id: '1' }], transactions: { tied: 1, tiedElsewhere: 0 } },
    { diagnoses: [], transactions: { tied: 0, tiedElsewhere: 1 } },
  ]);
});

test('scores an incident as a false alarm during maintenance, and as neutral during harm that no injected fault caused', () => {
  expect(scoreOf({ from: 301_000 })).toMatchObject({ falseAlarms: [{ id: '1' }], neutral: [] });
  expect(scoreOf({ from: 401_000 })).toMatchObject({ falseAlarms: [], neutral: [{ id: '1' }] });
});

const pageAbout = (incident: string) => pageOf({ labels: { incident, severity: 'critical' }, annotations: {} });

test('a replay counts additional incident IDs, repeated and needless notifications, and differences from the import', async () => {
  const [first, second] = [diagnosis({}), diagnosis({ id: '2', from: 105_000 })];
  const steps = [
    { at: 110_000, diagnoses: [first], pages: [pageAbout('1')] },
    { at: 120_000, diagnoses: [second], pages: [pageAbout('2')] },
    { at: 310_000, diagnoses: [second, diagnosis({ id: '3', from: 301_000 })], pages: [pageAbout('3')] },
    { at: 320_000, diagnoses: [second], pages: [] },
  ];
  const replayed = await judgeReplay(judge(), steps, [first]);
  expect([...replayed.incidents.values()]).toMatchObject([[{ id: '1' }, { id: '2' }], []]);
  expect([...replayed.notifications.values()]).toMatchObject([
    [{ incident: '1', at: 110_000 }, { incident: '2' }],
    [],
    [{ incident: '3' }],
  ]);
  expect(replayed).toMatchObject({ onlyReplayed: [second], onlyImported: [first] });
});
