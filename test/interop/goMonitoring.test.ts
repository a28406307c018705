import { writeFileSync } from 'node:fs';
import { Registry } from 'prom-client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { prometheusTargets } from '#localnet/prometheusTargets.ts';
import { NodeClient } from '#server/monitoring/nodes/nodeClient.ts';
import { nodeTargets } from '#server/monitoring/nodes/nodeTarget.ts';
import { PrometheusClient } from '#server/monitoring/prometheus/prometheusClient.ts';
import { PrometheusSource } from '#server/monitoring/prometheus/prometheusSource.ts';
import { Scraper } from '#server/monitoring/scraping/scraper.ts';
import { Alerting } from '../kit/monitoring/alerting.ts';
import type { AlertWebhook, ToldAlert } from '../kit/monitoring/alertWebhook.ts';
import { answers, caughtUp, isOfFtl, PANELS, unanswered } from '../kit/monitoring/dashboards.ts';
import { type RunningPrometheus } from '../kit/monitoring/prometheus.ts';
import { selectorsOf } from '../kit/monitoring/promql.ts';
import { ALERTS, RULES } from '../kit/monitoring/ruleFiles.ts';
import { deploy, invoke, joinOrderer, joinPeers, query } from './channel.ts';
import { batchSize, makeUpdate } from './configUpdate.ts';
import { ContinuousInvoker } from './continuousInvoker.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { assetsAndNobody } from './serviceChaincode.ts';

const ORDERERS = ordererHosts(3);
const [PEER1, SPARE1, PEER2, SPARE2] = [
  'peer0.org1.example.com',
  'peer1.org1.example.com',
  'peer0.org2.example.com',
  'peer1.org2.example.com',
] as const;
const PEERS = [PEER1, SPARE1, PEER2, SPARE2] as const;
const BOTH = [PEER1, PEER2] as const;

/** Each organisation elects a leader, which pulls blocks for its peers. The intervals are shorter than Fabric's defaults. */
const GOSSIPING = {
  CORE_PEER_GOSSIP_USELEADERELECTION: 'true',
  CORE_PEER_GOSSIP_ORGLEADER: 'false',
  CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED: 'true',
  CORE_PEER_GOSSIP_STATE_ENABLED: 'true',
  CORE_PEER_GOSSIP_STATE_CHECKINTERVAL: '2s',
  CORE_PEER_GOSSIP_ELECTION_STARTUPGRACEPERIOD: '2s',
  CORE_PEER_GOSSIP_ELECTION_LEADERALIVETHRESHOLD: '4s',
  CORE_PEER_GOSSIP_ELECTION_LEADERELECTIONDURATION: '1s',
  CORE_PEER_GOSSIP_PVTDATA_PUSHACKTIMEOUT: '3s',
  CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD: '5s',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILIATIONENABLED: 'true',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILEBATCHSIZE: '10',
  CORE_PEER_GOSSIP_PVTDATA_RECONCILESLEEPINTERVAL: '2s',
  CORE_CHAINCODE_EXECUTETIMEOUT: '3s',
};

/** Metrics that the panels query but these nodes do not export, with the reason for each. */
const UNTOLD: Readonly<Record<string, string>> = {
  gossip_comm_overflow_count: 'told from the first message on that found no room in the queue of a connection',
  consensus_BFT_is_leader: 'the channel is ordered by Raft',
  consensus_BFT_cluster_size: 'the channel is ordered by Raft',
};

/** The alerts that `makeDo` provokes. Any other alert would be false while all nodes run. */
const BROUGHT_ABOUT = ['FtlChaincodeTimeouts', 'FtlChaincodeDoesNotStart', 'FtlEndorsementsFail', 'FtlConflicts'];

const named =
  (name: string) =>
  ({ labels }: ToldAlert): boolean =>
    labels['alertname'] === name;

const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

describe.each(cases)("a Go network monitored by Prometheus with the project's configuration (%s)", (_, tools) => {
  const stack = new AsyncDisposableStack();
  let network: InteropNetwork;
  let prometheus: RunningPrometheus;
  let webhook: AlertWebhook;

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'go',
        nodes: Object.fromEntries([...PEERS, ...ORDERERS].map((host) => [host, 'go'])),
        organizations: { Org1: 2, Org2: 2 },
        orderers: ORDERERS.length,
        peers: () => GOSSIPING,
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, ...PEERS);
    ({ prometheus, webhook } = stack.use(await Alerting.start({ fabric: prometheusTargets(network.layout) })));
    await gossiping(prometheus);
    await deployAssets(network, stack);
    stack.use(new ContinuousInvoker(network, BOTH, 'assets', (number) => ['UpdateAsset', 'bus', String(number)]));
  }, 240_000);
  afterAll(() => stack.disposeAsync());

  it("fills every panel that queries Fabric's metrics", { timeout: 240_000 }, async () => {
    await makeDo(network);
    const asked = PANELS.filter((one) => !isOfFtl(one));
    expect(asked.length).toBeGreaterThan(60);
    expect(await unanswered(prometheus, asked)).toEqual([]);
    // Check each metric separately, because a sum has a value even if half of its terms are missing.
    const names = new Set(asked.flatMap(({ expr }) => selectorsOf(expr)).map(({ name }) => name));
    const told = [...names].filter((name) => UNTOLD[name] === undefined);
    expect(
      await unanswered(
        prometheus,
        told.map((name) => ({ panel: name, expr: `count(${name})` })),
      ),
    ).toEqual([]);
    // Check that each exception is still queried and still needed.
    for (const name of Object.keys(UNTOLD)) {
      expect(names).toContain(name);
      expect(await answers(prometheus, `count(${name})`), name).toBe(false);
    }
  });

  it("fills every recording rule of Fabric's metrics, and fires no unexpected alert", async () => {
    const recorded = RULES.flatMap(({ record }) => record ?? []).map((expr) => ({ panel: expr, expr }));
    // No FTL runs here. The end-to-end test with Prometheus fills the rules of FTL's own metrics.
    const ofFabric = recorded.filter((one) => !isOfFtl(one));
    expect(await unanswered(prometheus, ofFabric)).toEqual([]);
    expect(ALERTS.map(({ alert }) => alert)).toEqual(expect.arrayContaining(BROUGHT_ABOUT));
    const told = webhook.told.filter(({ labels }) => !BROUGHT_ABOUT.includes(labels['alertname']!));
    expect(told).toEqual([]);
  });

  it('reads the heights of peers and orderers from the scraper and from Prometheus', async () => {
    const targets = nodeTargets(prometheusTargets(network.layout));
    const client = new NodeClient({ timeoutMs: 20_000 });
    const scraper = new Scraper({}, { targets: () => targets, client, registry: new Registry() });
    await scraper.scrapeAll();
    const source = new PrometheusSource(new PrometheusClient({ url: prometheus.url, timeoutMs: 20_000 }));
    for (const { nodes } of [await scraper.heights(targets), await source.heights(targets)]) {
      expect([...nodes.keys()]).toEqual(targets.map(({ id }) => id));
      for (const [id, { heights, problem }] of nodes) {
        const found = heights.map(({ channel, height }) => [channel, height > 1]);
        expect({ id, problem, found }).toEqual({ id, problem: null, found: [[CHANNEL, true]] });
      }
    }
  });

  it('alerts on chaincode that times out or does not start, and names the calling peer', async () => {
    for (const [name, chaincode] of [
      ['FtlChaincodeTimeouts', 'assets'],
      ['FtlChaincodeDoesNotStart', 'nobody'],
    ] as const) {
      const { labels } = await webhook.alert((alert) => named(name)(alert) && alert.labels['node'] === PEER1);
      expect(labels).toMatchObject({ msp: 'Org1MSP', chaincode: expect.stringContaining(chaincode) });
    }
  });

  it('fires FtlPeerDown when a peer stops, and resolves it after the restart', async () => {
    const isDown = named('FtlPeerDown');
    const before = webhook.told.length;
    await network.stopNode(SPARE2);
    const fired = await webhook.alert((alert) => isDown(alert) && alert.status === 'firing', before);
    expect(fired.labels).toMatchObject({ severity: 'critical', node: SPARE2, msp: 'Org2MSP', kind: 'peer' });
    expect(fired.annotations['summary']).toBe(`Peer ${SPARE2} of Org2MSP is unreachable`);
    expect(fired.annotations['runbook_url']).toBe('http://localhost:3850/runbooks/FtlPeerDown');
    await network.startNode(SPARE2);
    await webhook.alert((alert) => isDown(alert) && alert.status === 'resolved', before);
    const down = webhook.told.filter(({ labels }) => labels['alertname']!.endsWith('Down'));
    expect(new Set(down.map(({ labels }) => labels['node']))).toEqual(new Set([SPARE2]));
    expect(await caughtUp(prometheus)).toBe(true);
  });

  it('fires FtlPeerBehind for a paused peer and its channel until the peer resumes', async () => {
    const isBehind = named('FtlPeerBehind');
    const before = webhook.told.length;
    network.pauseNode(SPARE1);
    try {
      const fired = await webhook.alert((alert) => isBehind(alert) && alert.status === 'firing', before);
      expect(fired.labels).toMatchObject({ node: SPARE1, msp: 'Org1MSP', channel: CHANNEL });
      expect(fired.annotations['summary']).toMatch(/^peer1\.org1\.example\.com is \d+ blocks behind on mychannel$/);
    } finally {
      network.resumeNode(SPARE1);
    }
    await webhook.alert((alert) => isBehind(alert) && alert.status === 'resolved', before);
    // Alertmanager sends resolved alerts together with the firing ones, so keep only the firing alerts.
    const blamed = webhook.told.slice(before).filter((alert) => isBehind(alert) && alert.status === 'firing');
    expect(new Set(blamed.map(({ labels }) => labels['node']))).toEqual(new Set([SPARE1]));
  });

  it('fires FtlOrdererWithoutLeader while too few orderers are running to elect a leader', async () => {
    const isLeaderless = named('FtlOrdererWithoutLeader');
    const before = webhook.told.length;
    const [, ...others] = ORDERERS;
    await Promise.all(others.map((host) => network.stopNode(host)));
    const fired = await webhook.alert((alert) => isLeaderless(alert) && alert.status === 'firing', before);
    expect(fired.labels).toMatchObject({ severity: 'critical', channel: CHANNEL });
    for (const host of others) {
      await webhook.alert(({ labels }) => labels['alertname'] === 'FtlOrdererDown' && labels['node'] === host, before);
    }
    await Promise.all(others.map((host) => network.startNode(host)));
    await webhook.alert((alert) => isLeaderless(alert) && alert.status === 'resolved', before);
  });
});

/** Deploys a running chaincode and an unreachable chaincode, both with a private data collection. */
async function deployAssets(network: InteropNetwork, stack: AsyncDisposableStack): Promise<void> {
  const collections = network.file('collections.json');
  const collection = { name: 'assetDetails', policy: "OR('Org1MSP.member', 'Org2MSP.member')" };
  const counts = { requiredPeerCount: 0, maxPeerCount: 3, blockToLive: 0, memberOnlyRead: true };
  writeFileSync(collections, JSON.stringify([{ ...collection, ...counts }]));
  const policy = "OR('Org1MSP.peer', 'Org2MSP.peer')";
  const definition = ['--sequence', '1', '--signature-policy', policy, '--collections-config', collections];
  for (const deployment of await assetsAndNobody(network, stack)) {
    await deploy(network, { ...deployment, hosts: BOTH, definition });
  }
  for (const asset of ['bus', 'car']) {
    await invoke(network, BOTH, 'assets', ['CreateAsset', asset, 'ann', '10']);
  }
}

/** Provokes typical events: a configuration update, private data, conflicts, refusals, and slow or unreachable chaincode. */
async function makeDo(network: InteropNetwork): Promise<void> {
  const update = await makeUpdate(network, network.peerOf(PEER1), (config) => {
    batchSize(config)['max_message_count'] = 5;
  });
  await network.ordererAdmin.run('channel', 'update', '-f', update, '-c', CHANNEL, ...network.ordererFlags);
  const details = ['--transient', JSON.stringify({ details: Buffer.from('rusty').toString('base64') })];
  await invoke(network, [PEER1], 'assets', ['SetDetails', 'car'], details);
  await causeConflict(network);
  for (const [name, ...args] of [
    ['assets', 'ReadAsset', 'nothing'],
    ['assets', 'Wait', 'late', '6000'],
    ['nobody', 'ReadAsset', 'bus'],
  ] as const) {
    await expect(query(network, PEER1, name, args)).rejects.toThrow('chaincode');
  }
}

/** Retries until a conflict occurs. On a busy machine, the first transaction can commit before the others are endorsed. */
async function causeConflict(network: InteropNetwork): Promise<void> {
  for (let round = 0; round < 10; round++) {
    const racers = Array.from({ length: 4 }, (_, index) =>
      invoke(network, [PEER1], 'assets', ['CreateAsset', `van${round}`, `racer${index}`, '1']).catch(String),
    );
    if ((await Promise.all(racers)).some((output) => output.includes('MVCC_READ_CONFLICT'))) {
      return;
    }
  }
  throw new Error('ten races gave no read conflict');
}

/** Waits until each organisation has a leader, and each peer knows the other peer of its organisation, which receives its private data. */
async function gossiping(prometheus: RunningPrometheus): Promise<void> {
  const known = `count(gossip_membership_total_peers_known > 0) == ${PEERS.length}`;
  const led = 'count(sum by (msp) (gossip_leader_election_leader) == 1) == 2';
  const asked = [known, led].map((expr) => ({ panel: 'gossip', expr }));
  expect(await unanswered(prometheus, asked)).toEqual([]);
}
