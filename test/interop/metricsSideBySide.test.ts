import { beforeAll, describe, expect, it } from 'vitest';
import { chainInfo, deploy, invoke, joinOrderer, joinPeers, query } from './channel.ts';
import { batchSize, makeUpdate } from './configUpdate.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, type Maker } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { assetsAndNobody } from './serviceChaincode.ts';
import { until } from './until.ts';

const PEER = 'peer0.org1.example.com';
const ORDERER = 'orderer.example.com';
const KINDS = ['peer', 'orderer'] as const;

/** Series that only one implementation exports, or whose counts differ, with the reason for each. */
const DIFFERENT: readonly (readonly [series: RegExp, why: string])[] = [
  [/^(?:go|process|promhttp|nodejs|ftl|etcd)_/, 'of the language, a library, or ours'],
  [/^logging_entries_/, 'each has its own lines'],
  [/^fabric_version/, 'each has its own version'],
  [/^chaincode_shim_request.*chaincode="(?:_lifecycle|lscc|cscc|qscc)\./, 'system chaincode asks our ledger directly'],
  [
    /^chaincode_launch_.*chaincode="nobody"/,
    'Go starts chaincode when its definition is committed, we when it is called',
  ],
  [/^gossip_comm_/, 'Go has no counter before the first'],
  [/^cluster_comm_(?:egress_tls_connection|ingress_stream)_count/, 'Go has no gauge before the first connection'],
  [/^gossip_leader_election_/, 'Go says nothing of a leader by configuration'],
  [/^consensus_etcdraft_data_persist_duration/, 'Go also counts the rounds of Raft that write nothing'],
  [/^endorser_proposal_validation_failures/, 'Go has no counter before the first'],
];
const BEFORE_LIMITS = [/^(?:deliver|broadcast)_sessions_/, 'Go has no pools before 3.1.6'] as const;
/** These counts vary, because the set-up polled the orderer until it was ready. */
const AS_OFTEN_AS_IT_TOOK = /^(?:grpc_comm_conn_|(?:deliver_|grpc_server_stream_).*)/;
const FAILED_WRITE = /^chaincode_shim_requests_completed.*chaincode="assets".*success="false",type="PUT_STATE"/;

const cases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

describe.each(cases)("the metrics of FTL's and Go's nodes after the same workload (%s)", (_, tools) => {
  const different = tools.isAtLeast('3.1.6') ? DIFFERENT : [...DIFFERENT, BEFORE_LIMITS];
  let told: Record<Maker, Record<(typeof KINDS)[number], Map<string, string>>>;

  beforeAll(async () => {
    told = { ours: await lifeOf(tools, 'ours'), go: await lifeOf(tools, 'go') };
  }, 240_000);

  it.each(KINDS)('FTL’s %s exports the same series as Go’s, with the same labels, buckets and counts', (kind) => {
    const [ours, go] = [told.ours[kind], told.go[kind]];
    expect(go.size).toBeGreaterThan(200);
    const differing = [...new Set([...ours.keys(), ...go.keys()])].filter(
      (series) => ours.get(series) !== go.get(series),
    );
    const unexplained = differing.filter((series) => !different.some(([pattern]) => pattern.test(series)));
    expect(
      Object.fromEntries(unexplained.map((series) => [series, [ours.get(series) ?? null, go.get(series) ?? null]])),
    ).toEqual({});
  });

  it('every series that is listed as different really differs', () => {
    const differing = KINDS.flatMap((kind) =>
      [...new Set([...told.ours[kind].keys(), ...told.go[kind].keys()])].filter(
        (series) => told.ours[kind].get(series) !== told.go[kind].get(series),
      ),
    );
    for (const [pattern, why] of different) {
      expect(
        differing.some((series) => pattern.test(series)),
        why,
      ).toBe(true);
    }
  });
});

/** Starts a network of one peer and one orderer, triggers every event that the metrics count, and scrapes both nodes. */
async function lifeOf(tools: GoTools, maker: Maker): Promise<Record<(typeof KINDS)[number], Map<string, string>>> {
  await using stack = new AsyncDisposableStack();
  const network = stack.use(
    await InteropNetwork.start(tools, {
      material: 'ours',
      nodes: { [PEER]: maker, [ORDERER]: maker },
      organizations: { Org1: 1 },
      peers: () => ({ CORE_CHAINCODE_EXECUTETIMEOUT: '8s' }),
    }),
  );
  await joinOrderer(network);
  await joinPeers(network, PEER);
  for (const deployment of await assetsAndNobody(network, stack)) {
    const definition = ['--sequence', '1', '--signature-policy', "OR('Org1MSP.peer')"];
    await deploy(network, { ...deployment, hosts: [PEER], definition });
  }
  await live(network);
  const ask = (kind: (typeof KINDS)[number]): Promise<Map<string, string>> => scrape(network, kind);
  const peer = network.peerOf(PEER);
  const { height } = await chainInfo(peer);
  // The orderer counts a call as ended only after the client has received the response.
  await until('all is counted', async () => {
    const counted = await ask('orderer');
    return counted.get(`ledger_blockchain_height{channel="${CHANNEL}"}`) === String(height);
  });
  // The late write comes two seconds after its call has timed out, which may be after everything else.
  await until('the late write is counted', async () =>
    (await ask('peer')).keys().some((series) => FAILED_WRITE.test(series)),
  );
  return { peer: await ask('peer'), orderer: await ask('orderer') };
}

async function scrape(network: InteropNetwork, kind: (typeof KINDS)[number]): Promise<Map<string, string>> {
  const { operationsPort } = kind === 'peer' ? network.organization('Org1').peers[0]! : network.orderer;
  const response = await fetch(`http://127.0.0.1:${operationsPort}/metrics`);
  return seriesOf(await response.text());
}

/** Runs successful transactions, a failure at each step, and queries to both nodes. */
async function live(network: InteropNetwork): Promise<void> {
  const peer = network.peerOf(PEER);
  await invoke(network, [PEER], 'assets', ['CreateAsset', 'bus', 'ann', '10']);
  // Send a query during the slow call. Otherwise FTL's peer would end the silent chaincode's stream, and miss the late write.
  const proposals = async () => (await scrape(network, 'peer')).get('endorser_proposals_received{}');
  const before = await proposals();
  const readMeanwhile = async (): Promise<void> => {
    await until('the slow call has arrived', async () => (await proposals()) !== before);
    await query(network, PEER, 'assets', ['ReadAsset', 'bus']);
  };
  await Promise.all([
    expect(query(network, PEER, 'assets', ['Wait', 'late', '10000'])).rejects.toThrow('chaincode'),
    readMeanwhile(),
  ]);
  for (const [name, ...args] of [
    ['assets', 'ReadAsset', 'nothing'],
    ['nobody', 'ReadAsset', 'bus'],
    ['unknown', 'ReadAsset', 'bus'],
  ] as const) {
    await expect(query(network, PEER, name, args)).rejects.toThrow('chaincode');
  }
  await peer.fails('chaincode', 'query', '-C', 'nochannel', '-n', 'assets', '-c', '{"Args":["ReadAsset"]}');
  const [file, from] = [network.file('fetched.block'), network.ordererFlags];
  await peer.run('channel', 'fetch', '2', file, '-c', CHANNEL);
  await peer.run('channel', 'fetch', '2', file, '-c', CHANNEL, ...from);
  for (const [number, channel] of [
    ['9999', CHANNEL],
    ['0', 'nochannel'],
  ] as const) {
    await peer.fails('channel', 'fetch', number, file, '-c', channel, ...from);
  }
  const update = await makeUpdate(network, peer, (config) => {
    batchSize(config)['max_message_count'] = 5;
  });
  // This update fails, because the orderer's organisation has not signed it.
  await peer.fails('channel', 'update', '-f', update, '-c', CHANNEL, ...from);
  const { height } = await chainInfo(peer);
  await network.ordererAdmin.run('channel', 'update', '-f', update, '-c', CHANNEL, ...from);
  await until('the update is committed', async () => (await chainInfo(peer)).height === height + 1);
}

/** Returns the series by name and labels, without package hashes. Histograms keep only count and bounds, because durations vary. */
function seriesOf(text: string): Map<string, string> {
  const found = new Map<string, string>();
  for (const line of text.split('\n')) {
    const sample = /^([a-zA-Z_:][\w:]*)(?:\{(.*)\})? (\S+)$/.exec(line);
    if (sample === null) {
      continue;
    }
    const [, name = '', labels = '', value = ''] = sample;
    const sorted = [...labels.matchAll(/\w+="(?:[^"\\]|\\.)*"/g)].map(([label]) => label).toSorted();
    const series = `${name}{${sorted.join(',').replaceAll(/:[\da-f]{64}"/g, '"')}}`;
    const isChance = /_(?:sum|bucket)$/.test(name) || AS_OFTEN_AS_IT_TOOK.test(name);
    found.set(series, isChance ? 'there' : String(Number(value)));
  }
  return found;
}
