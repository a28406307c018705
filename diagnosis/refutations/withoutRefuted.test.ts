import { describe, expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { observationOf } from '#test/kit/trace/exampleObservation.ts';
import { containerOf, failedCall, reportOf, type Sketch, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { nodeOutages } from '../observations/ofNodes/nodeOutages.ts';
import { leaderlessPeriods } from '../observations/ofOrdering/leaderlessPeriods.ts';
import type { Signals } from '../observations/signals.ts';
import { outagesOf } from '../outages/outages.ts';
import { isoOf } from '../signals/time.ts';
import { refutationOf } from './refutationOf.ts';
import { withoutRefuted } from './withoutRefuted.ts';

function signalsFor(sketch: Sketch): Signals {
  const timeline = stubTimeline({ consenters: ['o1', 'o2', 'o3'], followedSince: 0, ...sketch });
  return { timeline, outages: outagesOf(timeline), transactions: [], harms: [] };
}

const unanswered = (at: number, node = 'p', fields: object = {}) =>
  reportOf(at, node, 'not_answering', { source: 'probe', channel: null, failure: 'silent', ...fields });
const answered = (at: number) => unanswered(at, 'p', { isEnd: true });

describe('a node that does not respond to FTL from second 100 on', () => {
  const [BLIND, FROZEN] = [{ kind: 'blind_spot', severity: 'warning' }, { kind: 'node_frozen' }];

  test.for<[string, Sketch, ...object[]]>([
    ['is a blind spot if it commits a block', { blocks: [[103_000, { p: 103_000 }]] }, { ...BLIND, to: null }],
    ['stays an outage if the block was under way', { blocks: [[101_000, { p: 101_000 }]] }, FROZEN],
    ['is a blind spot if it logs 10 s before now', { life: { p: [0, 129_000] } }, BLIND],
    ['may have come back if it logs later', { life: { p: [0, 131_000] } }, FROZEN],
    [
      'may have come back if it responds soon after it logs',
      { life: { p: [0, 115_000] }, reports: [unanswered(100_000), answered(120_000)] },
      FROZEN,
    ],
    [
      'is one blind spot if it logs between two failures',
      {
        life: { p: [0, 150_000] },
        reports: [unanswered(100_000), unanswered(160_000), answered(170_000)],
        at: 180_000,
      },
      { ...BLIND, from: 100_000, to: 170_000 },
    ],
    ['stays an outage if a new process logs', { life: { p: [0] }, starts: { p: [104_000] } }, { kind: 'node_down' }],
    [
      'shares a blind spot with an idle node that FTL lost at the same time',
      { life: { p: [0, 103_000] }, reports: [unanswered(100_000), unanswered(101_000, 'q')] },
      { ...BLIND, nodes: ['p', 'q'], fact: { working: ['p'] } },
    ],
    [
      'does not excuse a node that refuses connections',
      { life: { p: [0, 103_000] }, reports: [unanswered(100_000), unanswered(101_000, 'q', { failure: 'refused' })] },
      { kind: 'node_down', nodes: ['q'] },
      { ...BLIND, nodes: ['p'] },
    ],
    [
      'does not excuse a node that FTL lost later',
      { life: { p: [0, 103_000] }, reports: [unanswered(100_000), unanswered(111_000, 'q')] },
      { ...FROZEN, nodes: ['q'] },
      BLIND,
    ],
  ])('%s', ([, sketch, ...expected]) => {
    const signals = signalsFor({ reports: [unanswered(100_000)], at: 140_000, ...sketch });
    expect(withoutRefuted(signals, nodeOutages(signals))).toMatchObject(expected);
  });
});

describe('the claim that nodes were down from second 100 to 120', () => {
  const RAN = { starts: { p: [0], q: [0] }, life: { p: [130_000], q: [130_000] } };

  test.for<[string, Sketch, ...object[]]>([
    ['is dropped if their processes logged before and after', RAN],
    ['keeps a node that started again', { ...RAN, starts: { p: [0], q: [0, 125_000] } }, { nodes: ['q'] }],
    ['keeps a node that logged its exit', { ...RAN, reports: [reportOf(99_000, 'q', 'stopped')] }, { nodes: ['q'] }],
    [
      'keeps a node whose container exited',
      { ...RAN, containers: [containerOf(100_000, 'q', 'exited')] },
      { nodes: ['q'] },
    ],
    ['stands if the logs show no starts', { life: { p: [0, 130_000], q: [0, 130_000] } }, { nodes: ['p', 'q'] }],
  ])('%s', ([, sketch, ...expected]) => {
    const claimed = observationOf('node_down', [], { nodes: ['p', 'q'], from: 100_000, to: 120_000 });
    expect(withoutRefuted(signalsFor(sketch), [claimed])).toMatchObject(expected);
  });

  test('becomes the claim that the node was unreachable if it refused connections', () => {
    const refused = { failure: 'refused' };
    const reports = [unanswered(100_000, 'p', refused), unanswered(140_000, 'p', { ...refused, isEnd: true })];
    const signals = signalsFor({ starts: { p: [0] }, life: { p: [500_000] }, contacts: { p: [140_000] }, reports });
    const seen = nodeOutages(signals);
    expect([seen, withoutRefuted(signals, seen)]).toMatchObject([
      [{ kind: 'node_down' }],
      [{ kind: 'node_unreachable', fact: { state: { name: 'unreachable' } } }],
    ]);
  });
});

test.for<[string, number | null, object[], boolean]>([
  ['a transaction of another channel with the same orderers was committed', 110_000, [], true],
  ['it was committed only much later', 130_000, [], false],
  ['none was committed', null, [], false],
  [
    'the orderers logged their stops',
    110_000,
    [reportOf(100_000, 'o1', 'stopped'), reportOf(100_000, 'o2', 'stopped')],
    false,
  ],
])('whether the loss of a quorum that FTL’s requests suggest is refuted if %s', ([, committedAt, more, isRefuted]) => {
  const firstSuccess = ({ channel }: { channel?: string }) => (channel === 'c' ? committedAt : null);
  const reports = stub<Sketch['reports'] & {}>([unanswered(100_000, 'o1'), unanswered(100_000, 'o2'), ...more]);
  const claim = { kind: 'quorum_lost', nodes: ['o1', 'o2'], channel: 'idle', from: 100_000, to: null } as const;
  expect(refutationOf(signalsFor({ reports, evidence: { firstSuccess } }), claim) !== null).toBe(isRefuted);
});

test.for<[string, string, number, number]>([
  ['is dropped if a caller connects again at once', 'closed', 100_100, 0],
  ['stands if that takes longer', 'closed', 102_500, 1],
  ['stands if a new connection fails too', 'silent', 100_100, 1],
])('the claim that a node with broken connections is unreachable %s', ([, failure, reachedAt, count]) => {
  const reports = [
    reportOf(100_000, 'p', 'orderer_unreachable', { other: 'o1', failure: 'closed' }),
    reportOf(104_000, 'q', 'orderer_unreachable', { other: 'o1', failure }),
  ];
  const timeline = stubTimeline({ reports, contacts: { o1: [] }, followedSince: 0, at: 106_000 });
  timeline.node('o1').contacts.push({ at: reachedAt, by: 'p', source: 'log' });
  const signals = { timeline, outages: outagesOf(timeline), transactions: [], harms: [] };
  const seen = nodeOutages(signals);
  expect([seen.length, withoutRefuted(signals, seen).length]).toEqual([1, count]);
});

const refusal = (at: number) => reportOf(at, 'p', 'delivery_refused', { other: 'o1' }, 'service_unavailable');
const hangUp = (at: number) => reportOf(at, 'p', 'orderer_unreachable', { other: 'o1' });

describe('a period without a leader that only a peer shows', () => {
  const [BRIEF, LASTING] = [{ ifHarmless: 'drop' }, { ifHarmless: null }];
  const TWICE = [refusal(100_000), refusal(117_000)];

  test.for<[string, number[], Sketch, ...object[]]>([
    ['is split by a subscription that lasts', [100_200], {}, { ...BRIEF, to: 100_200 }, { ...BRIEF, from: 117_000 }],
    [
      'is split by one that a restart ends after 5 s',
      [100_200],
      { reports: [refusal(100_000), hangUp(105_200), refusal(117_000)] },
      BRIEF,
      BRIEF,
    ],
    ['lasts if the peer keeps trying', [100_200, 106_000, 112_000], {}, LASTING],
    ['lasts if the peer only pauses longer and longer', [102_000, 104_500, 116_900], {}, LASTING],
    [
      'lasts if the peer stopped',
      [100_200],
      { reports: [refusal(100_000), reportOf(101_000, 'p', 'panic'), refusal(117_000)] },
      LASTING,
    ],
    [
      'lasts if an orderer reports it too',
      [100_200],
      { reports: [reportOf(99_000, 'o1', 'no_leader'), ...TWICE] },
      LASTING,
    ],
    [
      'lasts until a subscription has held for 10 s',
      [106_000, 112_000, 117_200],
      { at: 127_000 },
      { ...LASTING, to: null },
    ],
    ['then ends without a block', [106_000, 112_000, 117_200], { at: 128_000 }, { ...LASTING, to: 117_200 }],
  ])('%s', ([, subscribed, sketch, ...expected]) => {
    const facts = subscribed.map((at) => ({ record: { '@timestamp': isoOf(at), ftl: { channel: 'c' } } }));
    const network = { factsAt: (point: string) => (point === 'deliver.subscribe' ? facts : []) };
    const signals = signalsFor({ reports: TWICE, at: 120_000, network, ...sketch });
    Object.assign(signals.timeline.names, { ofWriter: () => 'p' });
    const seen = leaderlessPeriods(signals);
    expect(withoutRefuted(signals, seen)).toMatchObject(expected);
    // The peer may be subscribed to a frozen orderer.
    const transactions = subscribed.map((at) => failedCall(at + 1, '', { state: 'lost' }));
    expect(withoutRefuted({ ...signals, transactions }, seen)).toEqual(seen);
  });
});
