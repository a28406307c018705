import { expect, test } from 'vitest';
import { textSeenBy } from '#store/visible/hideText.ts';
import { type ExampleNode, ORDERERS, P01, P02, PEERS, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { type FaultScenario, on, recordsOf } from '#test/kit/trace/faultScenario.ts';
import { incidentsOf } from '#test/truth/incidents/incidentsOf.ts';
import { SETTINGS_RULES } from '#trace/record/recordedSettings.ts';
import { english } from '#trace/texts/render.ts';
import { standingFacts } from '../../incidents/reading/recentEvidence.ts';

const DAY_S = 86_400;

/** A start of a Go node of release 3.1.6, some days before the scenario. */
function start(node: ExampleNode, daysAgo: number, ...settings: string[]) {
  const at = T0 - daysAgo * DAY_S * 1e6;
  const own = { source: 'log', sender: node.full } as const;
  return [
    stored(at, node, { ...own, point: 'node.start', node_version: 'v3.1.6' }),
    stored(at, node, { ...own, point: 'node.identity', settings, settings_rules: SETTINGS_RULES }),
  ];
}

const peersWith = (usual: string, odd = usual) => PEERS.flatMap((peer) => start(peer, 90, peer === P01 ? odd : usual));

async function only(scenario: FaultScenario, starts: ReturnType<typeof start>) {
  const records = recordsOf(scenario);
  // These errors are the peer's own, and not what a chaincode returned.
  records.forEach(({ record }) => record.ftl.stage === 'returned' && Reflect.deleteProperty(record.ftl, 'stage'));
  const { incidents } = await incidentsOf([...starts, ...records]);
  expect(incidents).toHaveLength(1);
  const [incident] = incidents;
  const clues = incident!.clues!.filter(({ type }) => type === 'setting').map(({ text }) => text);
  return { ...incident!, heading: english(incident!.title), settingClues: clues };
}

const failingAtP01 = (error: string): FaultScenario => ({
  fault: ({ gateway }) => (gateway === P01 ? { error, endorsers: [P01] } : { endorsers: [P02, PEERS[1]!] }),
});

const REFUSAL =
  'rpc error: code = ResourceExhausted desc = too many broadcast preauth streams, exceeding concurrency limit (2)';
const PREAUTH = 'General.Limits.Concurrency.BroadcastPreAuth';

test('names the setting of the called node to which an error points, with its edit of a month ago', async () => {
  const starts = ORDERERS.flatMap((one) => start(one, 90, `${PREAUTH}=64`).concat(start(one, 30, `${PREAUTH}=2`)));
  const { settingClues, cause } = await only(
    { fault: () => ({ response: { status: 503, error: REFUSAL }, order: Infinity }) },
    starts,
  );
  expect(english(settingClues[0]!)).toMatch(
    /points to \S+BroadcastPreAuth, which is 2 on orderer1.* changed from 64 at/,
  );
  expect(english(cause)).toContain(PREAUTH);
});

test('keeps old edits when older facts are left out of a derivation', () => {
  const facts = [90, 60, 30, 20, 10].flatMap((days) => start(P01, days, `peer.a=${days > 45 ? 1 : 2}`));
  const kept = standingFacts(facts).map((one) => facts.indexOf(one));
  expect(kept).toEqual([0, 1, 5, 8, 9]);
});

test('suspects the setting in which a failing node is far from its twins, and shows it only to its organisation', async () => {
  const starts = peersWith('peer.discovery.authcachemaxsize=1000', 'peer.discovery.authcachemaxsize=1');
  const { heading, certainty, nodes, title, cause, remedy } = await only(failingAtP01('gone wrong'), starts);
  expect(heading).toMatch(/Most likely: The setting peer.discovery.authCacheMaxSize of \S*peer0.org1/);
  expect({ certainty, nodes }).toEqual({ certainty: 'suspected', nodes: [P01.id] });
  const seen = [title, cause, remedy].map((text) => english(textSeenBy({ organizations: [P02.msp] }, text)));
  expect(seen.join()).not.toContain('authCacheMaxSize');
});

test('only mentions an old difference that is small, and leaves out one that no call depends on', async () => {
  const slow = { fault: () => ({ simulate: on(P01, 4) }) };
  const small = await only(slow, peersWith('peer.gossip.sendbuffsize=200', 'peer.gossip.sendbuffsize=100'));
  expect(small.heading).not.toContain('setting');
  expect(small.settingClues.map(english)).toEqual([expect.stringMatching(/sendBuffSize is 100 on .*, but 200 on/)]);
  const unrelated = await only(slow, peersWith('metrics.statsd.writeinterval=10s', 'metrics.statsd.writeinterval=1ms'));
  expect(unrelated.settingClues).toEqual([]);
});

test('marks the default that it only assumes on the twins', async () => {
  const starts = PEERS.flatMap((peer) => start(peer, 90, peer === P01 ? 'peer.gossip.sendbuffsize=1' : 'peer.a=1'));
  const { settingClues } = await only({ fault: () => ({ simulate: on(P01, 4) }) }, starts);
  expect(settingClues.map(english)).toEqual([expect.stringMatching(/is 1 on .*, but presumably 20 on/)]);
});

test.for([
  ['30s', '30s', false],
  ['300s', '300s', false],
  ['30s', '300s', false],
  ['30s', '5s', true],
  ['1ms', '1ms', true],
] as const)('blames a timeout of %s on the twins and %s on the node: %s', async ([usual, own, isBlamed]) => {
  const starts = peersWith(`chaincode.executetimeout=${usual}`, `chaincode.executetimeout=${own}`);
  const { settingClues } = await only(failingAtP01('timeout expired while executing transaction'), starts);
  expect(settingClues.map(english).join().includes('points to chaincode.executetimeout')).toBe(isBlamed);
});

test('lets no chaincode point to a setting', async () => {
  const error = 'chaincode response 500, read-write set size 70000 exceeds the maximum allowed size 65536';
  const { settingClues } = await only(failingAtP01(error), peersWith('ledger.state.maxrwsetsize=65536'));
  expect(settingClues).toEqual([]);
});

const FILTERS = 'peer.handlers.authfilters.name';

test.for([
  [`${FILTERS}=[DefaultAuth]`, `${FILTERS}=[DefaultAuth NoSuchFilter]`, 'NoSuchFilter has failed', true],
  [`${FILTERS}=[DefaultAuth]`, `${FILTERS}=[DefaultAuth NoSuchFilter]`, 'DefaultAuth has failed', false],
  ['ledger.state.statedatabase=goleveldb', 'ledger.state.statedatabase=CouchDB', 'CouchDB has failed', false],
] as const)('with %s on the twins and %s on the node, “%s” points to it: %s', async ([usual, own, error, isBlamed]) => {
  const { settingClues } = await only(failingAtP01(error), peersWith(usual, own));
  expect(settingClues.map(english).join().includes('points to')).toBe(isBlamed);
});
