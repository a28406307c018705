// What FTL concludes from the records of `--probe`, in an idle network without logs. Times are seconds.
import { Registry } from 'prom-client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { readVerdict } from '#diagnosis/verdict/readVerdict.ts';
import { createProbeMetrics } from '#server/health/probeMetrics.ts';
import { readBasis, readPeriod } from '#server/report/readPeriod.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { probesSeenBy } from '#store/visible/visibleProbes.ts';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import {
  CHANNEL as channel,
  type ExampleNode,
  type Fields,
  hex,
  O1,
  O2,
  O3,
  ORDERERS,
  P01,
  P02,
  stored,
  T0,
} from '#test/kit/trace/exampleNetwork.ts';
import type { ProbeAnswer, ProbeState } from '#trace/record/probe.ts';
import type { SeenCertificate } from '#trace/record/recordedNetwork.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { english } from '#trace/texts/render.ts';

const NODES = [...ORDERERS, P01, P02];
const ms = (second: number) => T0 / 1000 + second * 1000;
const fact = (second: number, fields: Fields) => stored(ms(second) * 1000, null, fields);

function config(second: number, number: number, orderers: readonly ExampleNode[]) {
  const consenters = orderers.map(({ address, name, msp }) => ({ address, name, msp }));
  const value = stub<NonNullable<Fields['config']>>({
    sequence: number,
    organizations: [],
    policies: {},
    consensus: 'etcdraft',
    consenters,
  });
  return [
    fact(second, { point: 'channel.config', channel, block: { number }, config: value }),
    fact(second, { point: 'block.header', channel, block: { number }, txs: [] }),
  ];
}

function transaction(second: number, number: number) {
  const [id, block, code] = [hex(`${number}`), { number }, 'VALID'];
  return [
    fact(second, { point: 'block.header', channel, block, txs: [{ id, type: 'ENDORSER_TRANSACTION', code }] }),
    fact(second, {
      point: 'block.tx',
      channel,
      block,
      tx_id: id,
      tx_index: 0,
      code,
      chaincode: 'basic',
      client_time: new Date(ms(second)).toISOString(),
    }),
  ];
}

type Asked = Omit<ProbeAnswer, 'outcome'>;

function failing(node: ExampleNode, asked: Asked, from = 10, to = 200, end: ProbeAnswer['outcome'] = 'ok') {
  const where = {
    point: 'probe.event',
    sender: node.full,
    channel: asked.channel,
    chaincode: asked.chaincode,
  } as const;
  return Array.from({ length: Math.ceil((to - from) / 60) }, (_, n) =>
    fact(from + 60 * n, { ...where, stage: n === 0 ? 'began' : 'lasts', probe: { ...asked, outcome: 'failed' } }),
  ).concat(fact(to, { ...where, stage: 'ended', probe: { question: asked.question, outcome: end } }));
}

async function storeAt(second: number, records: readonly StoredRecord[], state?: ProbeState) {
  vi.useFakeTimers({ toFake: ['Date'], now: ms(second) });
  const store = await openSqliteStore(':memory:');
  onTestFinished(async () => {
    vi.useRealTimers();
    await store.close();
  });
  const identities = NODES.map(({ full, address }) =>
    fact(-900, { point: 'node.identity', sender: { ...full, address } }),
  );
  const past = records.filter(({ record }) => Date.parse(record['@timestamp']) <= ms(second));
  const checkpoints = new Map([
    ['heartbeat:a', JSON.stringify({ since: ms(0), until: ms(second), at: ms(second) })],
    ['probe:a', JSON.stringify(state ?? null)],
  ]);
  await store.append([...identities, ...config(-900, 0, ORDERERS), ...past], checkpoints);
  await store.refresh();
  return store;
}

async function incidentsAt(second: number, records: readonly StoredRecord[]) {
  const report = await new IncidentReader(await storeAt(second, records), () => ms(second)).read();
  expect(report.failedChecks).toBeUndefined();
  return report.incidents;
}

const KILLED = { question: 'connect', reason: 'refused', error: 'connect ECONNREFUSED' } as const;
const FROZEN = { question: 'respond', reason: 'timeout' } as const;
const BEHIND = { question: 'height', channel, behind: 2 } as const;
const POLICY = { question: 'endorsers', channel, chaincode: 'basic' } as const;
const QUERY = { ...POLICY, question: 'query' } as const;
const NO_LEADER = { question: 'deliver', channel, reason: 'unavailable' } as const;

test.for<[string, string, ExampleNode[], ...StoredRecord[][]]>([
  ['a killed orderer', 'node_down', [O1], failing(O1, KILLED)],
  [
    'a frozen peer',
    'node_frozen',
    [P02],
    failing(P02, FROZEN, 10, 20, 'unknown'),
    failing(P02, { ...FROZEN, question: 'tls' }, 21),
  ],
  ['a peer that is behind', 'peer_behind', [P02], failing(P02, BEHIND)],
  ['a killed peer that then catches up', 'node_down', [P02], failing(P02, KILLED, 10, 180), failing(P02, BEHIND, 183)],
  ['an expired certificate', 'certificate_expired', [P02], failing(P02, { question: 'tls', reason: 'expired' })],
  ['a wrong name', 'certificate_wrong_name', [P02], failing(P02, { question: 'tls', reason: 'wrong_name' })],
  ['an unknown CA', 'misconfiguration', [O1], failing(O1, { question: 'tls', reason: 'untrusted' })],
  ['a differing hash', 'ledgers_diverge', [P02], failing(P02, { question: 'hash', channel })],
  ['an unsatisfiable policy', 'transactions_failing', [], failing(P01, POLICY), failing(P02, POLICY, 25)],
  ['a failing canary', 'transactions_failing', [P01, P02], failing(P01, QUERY), failing(P02, QUERY, 12)],
  ['a frozen peer that a policy needs', 'node_frozen', [P02], failing(P02, FROZEN), failing(P01, POLICY, 70, 220)],
  ['a lost quorum', 'quorum_lost', [O1, O2], failing(O1, KILLED), failing(O2, KILLED, 12), failing(O3, NO_LEADER, 18)],
  ['orderers that only FTL lost', 'node_down', [O1, O2], failing(O1, KILLED), failing(O2, KILLED), transaction(20, 1)],
  [
    'the loss of all nodes',
    'blind_spot',
    NODES,
    ...NODES.map((node) => failing(node, { ...FROZEN, all_silent: true })),
  ],
])('names %s once, until it is mended', async ([, kind, nodes, ...records]) => {
  const expected = { kind, nodes: nodes.map(({ id }) => id) };
  expect(await incidentsAt(30, records.flat())).toMatchObject([{ ...expected, to: null }]);
  expect(await incidentsAt(150, records.flat())).toMatchObject([{ ...expected, to: null }]);
  const ended = await incidentsAt(230, records.flat());
  expect(ended).toMatchObject([expected]);
  expect(Date.parse(ended[0]!.to!)).toBe(ms(200));
});

test.for<[string, string[], ...StoredRecord[][]]>([
  ['a node that was never reached', [], failing(P02, { ...KILLED, never_reached: true })],
  [
    'unreached orderers while the third has no leader',
    ['quorum_lost'],
    ...[O1, O2].map((node) => failing(node, { ...KILLED, never_reached: true })),
    failing(O3, NO_LEADER),
  ],
  [
    'a lag soon after another peer’s freeze',
    ['peer_behind'],
    failing(P01, FROZEN, 105, 120),
    failing(P02, BEHIND, 132),
  ],
  ['a brief election', [], failing(O1, NO_LEADER, 10, 18)],
  ['a peer without the channel', [], failing(P02, { ...NO_LEADER, reason: 'no_channel' })],
  ['a peer that others keep seeing', ['blind_spot'], failing(P02, { ...FROZEN, sees: [P01.id] })],
  [
    'an orderer that stays down after the quorum is back',
    ['node_down'],
    failing(O1, KILLED),
    failing(O2, KILLED, 10, 50),
  ],
  ['a removed orderer', [], config(-800, 1, [O2, O3]), failing(O1, KILLED)],
])('%s leaves these incidents open: %j', async ([, kinds, ...records]) => {
  const open = (await incidentsAt(150, records.flat())).filter(({ to }) => to === null);
  expect(open.map(({ kind }) => kind)).toEqual(kinds);
});

test('only suspects a silent node, and claims no recovery when probing stops', async () => {
  const [incident] = await incidentsAt(600, failing(O1, KILLED).slice(0, 2));
  expect(incident).toMatchObject({ certainty: 'suspected', clues: [{ links: [{ from: 'FTL', to: O1.id }] }] });
  expect(Date.parse(incident!.to!)).toBe(ms(70));
  expect(english(incident!.remedy)).toContain('its own link');
  expect(incident!.evidence.map(({ text }) => english(text)).join()).not.toContain('reachable again');
});

const certificateOf = (days: number): SeenCertificate => ({
  fingerprint: hex(`${days}`),
  msp: P02.msp,
  name: P02.name,
  role: 'peer',
  use: 'tls',
  subject: 'CN=p',
  issuer: 'CN=ca',
  serial: '01',
  not_before: new Date(ms(-days)).toISOString(),
  not_after: new Date(ms(days * 86_400)).toISOString(),
});

const HEALTHY = (['deliver', 'height', 'hash'] as const).map(
  (question): ProbeAnswer => ({ question, channel, outcome: 'ok' }),
);
const stateWith = (...ofP02: ProbeAnswer[]): ProbeState => ({
  scope: 'all',
  savedAt: ms(100),
  covered: { [channel]: [[ms(0), ms(100)]] },
  ordered: { [channel]: [[ms(60), ms(100)]] },
  nodes: NODES.map(({ id, kind, msp, address }) => ({
    id,
    kind,
    msp,
    address,
    channels: [channel],
    hasResponded: true,
    answers: (id === P02.id ? ofP02 : HEALTHY).map((one) => Object.assign({ at: ms(100), since: ms(0) }, one)),
  })),
});

test.for<[string, number, ProbeAnswer[], RegExp]>([
  [
    'healthy nodes',
    100,
    HEALTHY,
    /^ok The probes find no fault.*does not prove that ordering works.*2 of 2 probed peers/,
  ],
  [
    'a refused identity',
    100,
    [{ question: 'deliver', channel, outcome: 'not_allowed' }],
    /^ok .*not allowed to ask peer0.org2/,
  ],
  ['a node that was never reached', 100, [{ ...KILLED, outcome: 'failed' }], /^unknown .*probe of peer0.org2\S+ fails/],
  [
    'an expiring certificate',
    100,
    [{ question: 'tls', outcome: 'ok', certificate: certificateOf(3) }],
    /peer0.org2.* expires on 2026-11-24/,
  ],
  ['an unsatisfiable policy', 100, [{ ...POLICY, outcome: 'failed' }], /^unknown .*policy of basic lacks peers/],
  ['a stopped prober', 200, HEALTHY, /^unknown The records do not show/],
])('the verdict describes %s', async ([, second, answers, expected]) => {
  const { state, headline, detail, areas, configurationFindings } = await readVerdict(
    await storeAt(second, [], stateWith(...answers)),
  );
  const texts = [
    headline,
    detail,
    ...areas.flatMap(({ summary, hint }) => [summary, hint]),
    ...configurationFindings.map(({ text }) => text),
  ];
  expect([state, ...texts.map((text) => text && english(text))].join(' ')).toMatch(expected);
});

test('an older certificate replaces the one that the node presented in between', async () => {
  const seen = [300, 3, 300].map((days, n) =>
    fact(n, { point: 'certificate.seen', sender: P02.full, certificate: certificateOf(days) }),
  );
  expect(await (await storeAt(100, seen)).certificates()).toMatchObject([
    { newer: hex('300') },
    { newer: null, presentedBy: P02.id },
  ]);
});

test('the report counts committed canaries as available time, but not as transactions', async () => {
  const mark = fact(70, { point: 'probe.canary', channel, tx_id: hex('2'), stage: 'transaction' });
  const store = await storeAt(100, [...transaction(20, 1), ...transaction(70, 2), mark], stateWith());
  const request = { period: { from: ms(0), to: ms(100) }, now: ms(100), target: 99 };
  const { figures, statistics } = await readPeriod(store, await readBasis(store), stub(request));
  expect(figures).toMatchObject({ answeredMs: 100_000, availability: { availableMs: 40_000, unseenMs: 60_000 } });
  expect([figures.states, statistics.outcomes, statistics.breakdown?.organization?.[0]?.count]).toEqual([
    { valid: 1 },
    { VALID: 1 },
    1,
  ]);
  expect((await store.traces({ state: 'canary' })).items).toMatchObject([{ txId: hex('2'), code: 'VALID' }]);
});

test('metrics tell a failure from a refusal, and vanish when probing stops', async () => {
  const registry = new Registry();
  const state = stateWith({ ...BEHIND, outcome: 'failed' }, { ...QUERY, outcome: 'not_allowed' });
  createProbeMetrics(registry, await storeAt(100, [], state));
  expect((await registry.metrics()).match(/.*peer0.org2.*/g)).toEqual([
    `ftl_probe_success{node="${P02.name}",msp="Org2MSP",question="height",channel="mychannel",chaincode=""} 0`,
  ]);
  vi.setSystemTime(ms(200));
  await expect.poll(() => registry.metrics()).not.toContain('node=');
});

test('a limited account sees neither the peers of others nor hidden channels', () => {
  const ofOrg1 = probesSeenBy({ organizations: [P01.msp], channels: null }, stateWith());
  expect(ofOrg1.nodes.map(({ id }) => id)).toEqual([O1.id, O2.id, O3.id, P01.id]);
  expect(JSON.stringify(probesSeenBy({ organizations: null, channels: ['other'] }, stateWith()))).not.toMatch(
    /mychannel|example/,
  );
});

test('names the collection if only writes of private data lack peers', async () => {
  const collections = [{ name: 'prices', outcome: 'failed', lacks: 'peers' } as const];
  const [incident] = await incidentsAt(150, failing(P01, { ...POLICY, collections }));
  expect(english(incident!.title)).toBe('Too few peers to write to the collection prices of basic');
  expect(english(incident!.remedy)).toContain('its requiredPeerCount');
});
