import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { common } from '@hyperledger/fabric-protos';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { OrdererLayout } from '#localnet/layout.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { chainInfo, deploy, joinOrderer, joinPeers, packageNode, query, reaches } from './channel.ts';
import { connectGateway } from './connectGateway.ts';
import { bftReleases } from './bftReleases.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

const CONTRACT = fileURLToPath(new URL('../chaincode/contract', import.meta.url));
const [OURS, GO] = ['peer0.org1.example.com', 'peer1.org1.example.com'] as const;
const ORDERERS = ordererHosts(4);
/** The quorum of four consenters, of which one may lie. */
const QUORUM = 3;

const bft = await bftReleases();

describe.each(bft.cases)('a peer with four Go BFT orderers (%s)', bft.options, (_, tools) => {
  let network: InteropNetwork;
  const stack = new AsyncDisposableStack();

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        nodes: { [GO]: 'go', ...Object.fromEntries(ORDERERS.map((host) => [host, 'go'])) },
        organizations: { Org1: 2 },
        orderers: ORDERERS.length,
        bft: true,
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, OURS, GO);
    await deploy(network, { ...(await packageNode(network, CONTRACT, 'every_1')), name: 'every', hosts: [OURS] });
  });
  afterEach(({ task }) => {
    if (task.result?.state === 'fail') {
      console.error([OURS, GO, ...ORDERERS].map((host) => `${host}:\n${network.log(host).slice(-3000)}`).join('\n'));
    }
  });
  afterAll(() => stack.disposeAsync());

  it('commits blocks that a quorum of orderers signed', async () => {
    await put('colour', 'blue', network.orderer);
    expect(await query(network, OURS, 'every', ['get', 'colour'])).toBe('blue');
    await same();
    const file = network.file('last.block');
    await network.peerOf(OURS).run('channel', 'fetch', 'newest', file, '-c', CHANNEL);
    const [signatures] = BlockView.fromBytes(readFileSync(file)).metadata;
    const { signaturesList } = common.Metadata.deserializeBinary(signatures as Uint8Array).toObject();
    expect(signaturesList.length).toBeGreaterThanOrEqual(QUORUM);
  });

  it('submits gateway transactions while one of the four orderers is down', async () => {
    const gateway = connectGateway(network, OURS, stack);
    const contract = gateway.getNetwork(CHANNEL).getContract('every');
    await contract.submitTransaction('put', 'colour', 'green');
    const { host } = network.ordering.orderers[3] as OrdererLayout;
    await network.stopNode(host);
    await contract.submitTransaction('put', 'colour', 'yellow');
    await network.startNode(host);
    expect(await query(network, OURS, 'every', ['get', 'colour'])).toBe('yellow');
  });

  it('switches to another orderer when the one that delivers its blocks stops', async () => {
    const ended = ordererWhere((port) => port === subscribedTo());
    await network.stopNode(ended.host);
    // Check at once, because the test does not depend on how soon the three remaining orderers resume ordering.
    await expect.poll(subscribedTo, { timeout: 10_000 }).not.toBe(ended.port);
    await put(
      'colour',
      'red',
      ordererWhere((port) => port !== ended.port),
    );
    expect(await query(network, OURS, 'every', ['get', 'colour'])).toBe('red');
    await same();
  });

  /** Polls our peer, because a view change takes about 40 s, and by then a peer has disconnected a waiting client because of its pings. */
  async function put(key: string, value: string, orderer: OrdererLayout): Promise<void> {
    const to = network.flagsOf(orderer);
    const args = ['-C', CHANNEL, '-n', 'every', '-c', JSON.stringify({ Args: ['put', key, value] })];
    await network.peerOf(OURS).run('chaincode', 'invoke', ...args, ...to, ...network.peerFlags(OURS));
    await until(`${key} is ${value}`, async () => (await query(network, OURS, 'every', ['get', key])) === value);
  }

  function ordererWhere(is: (port: number, host: string) => boolean): OrdererLayout {
    return network.ordering.orderers.find(({ port, host }) => is(port, host)) as OrdererLayout;
  }

  /** Returns the port of the orderer from which our peer pulls blocks. */
  function subscribedTo(): number {
    const told = [...network.log(OURS).matchAll(/kind=subscribed address=127[.]0[.]0[.]1:(\d+)/g)];
    return Number(told.at(-1)?.[1]);
  }

  async function same(): Promise<void> {
    const info = await chainInfo(network.peerOf(OURS));
    await reaches(network.peerOf(GO), info.height);
    expect(await chainInfo(network.peerOf(GO))).toEqual(info);
  }
});
