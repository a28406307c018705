import { expect, test } from 'vitest';
import { stub, times } from '#test/kit/trace/exampleHarm.ts';
import { textNames } from '#test/kit/trace/stubTimeline.ts';
import { isoOf } from '../signals/time.ts';
import { judgeAreas } from './areas.ts';

const nodeOf = (id: string, fields: object = {}) => ({
  id,
  kind: id === 'o' ? 'orderer' : 'peer',
  observed: true,
  events: [],
  starts: [],
  ...fields,
});
const ledgerOf = (fields: object = {}, peer: object = {}) => ({
  channel: 'c',
  height: 2,
  conflict: null,
  state: 'same',
  upTo: { number: 1 },
  peers: [
    { id: 'p', lastBlock: 1, lacksSince: null, ...peer },
    { id: 'x', lastBlock: null },
  ],
  ...fields,
});
const REPORT = { at: isoOf(200_000), isLive: false, incidents: [] };
const judged = (area: string, evidence: object) =>
  judgeAreas(
    stub({
      nodes: [nodeOf('o'), nodeOf('p')],
      leaders: [],
      ledgers: [ledgerOf()],
      certificates: [],
      calls: [],
      proposals: null,
      report: REPORT,
      ...evidence,
    }),
    [],
    [],
  ).find((one) => one.area === area)!;
const term = (channel: string, to: string | null = null) => ({ kind: 'consensus', channel, to, node: 'o' });
const lacking = (since: number, progress: string, blocksBehind = 1) => ({
  ledgers: [ledgerOf({}, { lacksSince: isoOf(since), progress, blocksBehind })],
});
const missed = (from: number, to: number, seenAt: number, start = 0, ended = false) => ({
  nodes: [
    nodeOf('p', {
      starts: [0, start].map(isoOf),
      events: [{ kind: 'peer_unreachable', other: 'q', ended, from: isoOf(from), to: isoOf(to) }],
    }),
    nodeOf('q', { lastSeenAt: isoOf(seenAt) }),
  ],
});
const called = (counts: Record<string, number>) => ({
  calls: Object.entries(counts).flatMap(([result, count]) =>
    times(count, () => ({ chaincode: 'cc', at: isoOf(5000), result })),
  ),
});
const measured = (failed: number, total: number, since = 5000, isOfAllPeers = true) => ({
  ...called({ unknown: 4 }),
  proposals: { since, isOfAllPeers, byChaincode: new Map([['cc', { failed, total }]]) },
});
const downSince = (from: number) => ({
  report: { ...REPORT, incidents: [{ kind: 'chaincode_unavailable', from: isoOf(from), to: isoOf(9000) }] },
});

test.for<[string, string, object, string]>([
  ['ordering', 'one leader', { leaders: [term('c'), term('d', isoOf(0))] }, 'ok leader'],
  ['ordering', 'two leaders', { leaders: [term('c'), term('d')] }, 'ok leaders'],
  ['ordering', 'a genesis block', { ledgers: [ledgerOf({ height: 1 })] }, 'unknown noOrderingYet submitOne'],
  ['ordering', 'nothing', { nodes: [], ledgers: [] }, 'unknown noOrdererLogs addOrdererLogs'],
  ['ordering', 'two ledgers', { ledgers: [ledgerOf(), ledgerOf()] }, 'ok orderedChannels'],
  ['ordering', 'commits', { nodes: [nodeOf('p')], leaders: [term('c')] }, 'ok orderedUpTo commitsProve'],
  ['ordering', 'blocks', { nodes: [] }, 'ok orderedUpTo blocksProve'],
  ['peers', 'only hidden peers', { nodes: [nodeOf('p', { hidden: true })] }, 'unknown peersHidden askOthers'],
  ['peers', 'some hidden peers', { nodes: [nodeOf('p'), nodeOf('q', { hidden: true })] }, 'ok ownPeers'],
  ['peers', 'an unread peer', { nodes: [nodeOf('p'), nodeOf('q', { observed: false })] }, 'ok peersRead addLogsOf'],
  ['peers', 'no commits', { ledgers: [] }, 'unknown noCommits awaitCommit'],
  ['peers', 'a lag of 30 s', lacking(170_000, 'behind'), 'ok peers'],
  ['peers', 'a longer lag', lacking(169_999, 'behind'), 'suspect behind behindHint'],
  ['peers', 'a lag of two blocks', lacking(0, 'behind', 2), 'suspect behind behindHint'],
  ['peers', 'an imported log that ends', lacking(0, 'unknown'), 'unknown recordsEnd recordsEndHint'],
  [
    'peers',
    'a followed log that ends',
    { ...lacking(0, 'unknown'), report: { ...REPORT, isLive: true } },
    'suspect recordsEnd recordsEndHint',
  ],
  ['peers', 'a complaint', missed(0, 80_001, 80_000, 60_000), 'suspect reportedOffline reportedOfflineHint'],
  ['peers', 'an old complaint', missed(0, 80_000, 0), 'ok peers'],
  ['peers', 'a fresh complaint', missed(190_000, 195_000, 0), 'ok peers'],
  ['peers', 'a refuted complaint', missed(0, 90_000, 90_000), 'ok peers'],
  ['peers', 'a complaint after a start', missed(0, 90_000, 0, 70_000), 'ok peers'],
  ['peers', 'an ended complaint', missed(0, 90_000, 0, 0, true), 'ok peers'],
  ['ledgers', 'one joined channel', { ledgers: [ledgerOf(), ledgerOf({ peers: [] })] }, 'ok agree'],
  ['ledgers', 'two channels', { ledgers: [ledgerOf(), ledgerOf()] }, 'ok agreeOnChannels'],
  ['ledgers', 'a fork', { ledgers: [ledgerOf({ conflict: { severalNetworks: false } })] }, 'incident differ'],
  [
    'ledgers',
    'two networks',
    { ledgers: [ledgerOf({ conflict: { severalNetworks: true } })] },
    'suspect severalNetworks separateStores',
  ],
  ['ledgers', 'no comparison', { ledgers: [ledgerOf({ state: 'unknown' })] }, 'unknown notCompared needTwoPeers'],
  [
    'ledgers',
    'unread commits',
    { ledgers: [ledgerOf({ state: 'partly_known' }, { reason: 'commits_not_collected' })] },
    'unknown partlyKnown addLogsOf',
  ],
  ['chaincode', 'no calls', {}, 'unknown noCalls callOne'],
  ['chaincode', 'two calls', called({ succeeded: 2 }), 'unknown fewCalls callOne'],
  ['chaincode', 'two failures', called({ succeeded: 3, failed: 2 }), 'ok responded'],
  ['chaincode', 'a quarter of failures', called({ succeeded: 9, failed: 3 }), 'ok responded'],
  ['chaincode', 'more failures', called({ succeeded: 8, failed: 3 }), 'unknown callsFail callsFailHint'],
  ['chaincode', 'an unknown result', called({ succeeded: 3, unknown: 1 }), 'ok knownSuccesses'],
  [
    'chaincode',
    'failures in an incident',
    { ...called({ succeeded: 3, failed: 9 }), ...downSince(5000) },
    'ok responded failedInIncident',
  ],
  [
    'chaincode',
    'no call since an incident',
    { ...called({ succeeded: 3 }), ...downSince(5001) },
    'unknown noCalls callOne',
  ],
  ['chaincode', 'metrics of all calls', measured(0, 4), 'ok proposalsEndorsed'],
  ['chaincode', 'metrics that miss a call', measured(0, 3), 'unknown resultsUnknown resultsUnknownHint'],
  ['chaincode', 'later metrics', measured(0, 3, 5001), 'ok proposalsEndorsed'],
  ['chaincode', 'metrics of some peers', measured(0, 4, 0, false), 'unknown resultsUnknown resultsUnknownHint'],
  ['chaincode', 'metrics of failures', measured(3, 4), 'unknown proposalsFail proposalsFailHint'],
  [
    'chaincode',
    'known results rather than metrics',
    { ...measured(3, 4), ...called({ succeeded: 3 }) },
    'ok responded',
  ],
])('judges %s by %s', ([area, , evidence, expected]) => {
  const verdict = judged(area, evidence);
  expect(`${verdict.isSuspect ? 'suspect' : verdict.state} ${textNames(verdict)}`).toBe(expected);
});

test('states the last block and the endorsed proposals', () => {
  expect(judged('ordering', {}).summary.values).toEqual({ block: 1 });
  expect(judged('chaincode', measured(1, 5)).summary.values).toEqual({ count: 4, total: 5 });
});

test('names at most five peers whose logs are missing', () => {
  const nodes = times(7, (n) => nodeOf(`p${n}`, { observed: n === 0 }));
  expect(judged('peers', { nodes })).toMatchObject({
    summary: { values: { count: 1, total: 7 } },
    hint: { values: { nodes: { list: times(5, (n) => ({ node: `p${n + 1}` })) } } },
  });
});

test.for([
  ['peer', 199_999, 'unknown expired expiredHint'],
  ['peer', 200_000, 'ok validUntil'],
  ['client', 0, 'ok validUntil'],
  ['admin', 0, 'ok validUntil'],
] as const)('judges the certificate of a %s that ends at %i', ([role, end, expected]) => {
  const certificates = [
    { role: 'orderer', name: 'o', newer: null, notAfter: isoOf(9e9) },
    { role, name: 'p', newer: null, notAfter: isoOf(end) },
  ];
  const verdict = judged('certificates', { certificates });
  expect(`${verdict.state} ${textNames(verdict)}`).toBe(expected);
});
