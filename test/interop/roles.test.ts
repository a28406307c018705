import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeFileSync, readFileSync } from 'node:fs';
import { BlockView } from '#fabric/protos/blockView.ts';
import { ApplicationLoad } from './applicationLoad.ts';
import { chainInfo, deploy, joinOrderer, joinPeers, query, reaches } from './channel.ts';
import { connectGateway } from './connectGateway.ts';
import { type Environment, GoTools } from './goTools.ts';
import { CHANNEL } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { QUICK_GOSSIP } from './quickGossip.ts';
import { serveChaincode } from './serviceChaincode.ts';
import { until } from './until.ts';

const CONTRACT = fileURLToPath(new URL('../chaincode/contract', import.meta.url));
const NAME = 'every';
const [COMMITTER, FIRST, SECOND] = [0, 1, 2].map((number) => `peer${number}.org1.example.com`) as [
  string,
  string,
  string,
];
const GO = 'peer0.org2.example.com';
const ENDORSING = [FIRST, SECOND, GO];
const MEMBERS = { policy: "OR('Org1MSP.member', 'Org2MSP.member')", requiredPeerCount: 0, maxPeerCount: 0 };

describe.each(await GoTools.all())('a committer and its endorsers beside a Go peer ($release)', (tools) => {
  let network: InteropNetwork;
  const stack = new AsyncDisposableStack();
  const channelAt = (host: string) => connectGateway(network, host, stack).getNetwork(CHANNEL);

  beforeAll(async () => {
    network = stack.use(
      await InteropNetwork.start(tools, {
        material: 'ours',
        organizations: { Org1: ['committer', 'endorser', 'endorser'], Org2: 1 },
        nodes: { [GO]: 'go' },
        mutualTls: true,
        peers: (): Environment => QUICK_GOSSIP,
      }),
    );
    await joinOrderer(network);
    await joinPeers(network, COMMITTER, ...ENDORSING);
    const served = await serveChaincode(network, stack, { name: NAME, folder: CONTRACT });
    // The chaincode is installed on the committer too, but the committer does not announce it.
    for (const host of [COMMITTER, SECOND]) {
      await network.peerOf(host).run('lifecycle', 'chaincode', 'install', served.packageFile);
    }
    const collections = network.file('collections.json');
    writeFileSync(
      collections,
      JSON.stringify([
        { name: 'kept', ...MEMBERS },
        // Push the data to all peers, because peers do not pull data that expires so soon.
        { name: 'brief', ...MEMBERS, blockToLive: 3, maxPeerCount: 3 },
      ]),
    );
    await deploy(network, {
      ...served,
      hosts: [FIRST, GO],
      definition: ['--sequence', '1', '--collections-config', collections],
    });
    for (const host of [COMMITTER, GO]) {
      const contract = channelAt(host).getContract(NAME);
      await until(`${host} finds endorsers`, async () => {
        await contract.submitTransaction('put', `ready-${host}`, 'yes');
        return true;
      });
    }
  });
  afterAll(() => stack.disposeAsync());

  async function level(): Promise<void> {
    const peers = [COMMITTER, ...ENDORSING].map((host) => network.peerOf(host));
    const heights = await Promise.all(peers.map(async (peer) => (await chainInfo(peer)).height));
    await Promise.all(peers.map((peer) => reaches(peer, Math.max(...heights))));
  }

  it('a committer and its endorsers emit events, and keep, purge and expire private data as the Go peer does', async () => {
    const contract = channelAt(COMMITTER).getContract(NAME);
    const values = async (collection: string): Promise<readonly string[]> => {
      await level();
      return Promise.all(ENDORSING.map((host) => query(network, host, NAME, ['getPrivate', collection, 'key'])));
    };
    for (const collection of ['kept', 'brief']) {
      await contract.submit('putPrivate', { arguments: [collection, 'key'], transientData: { value: 'secret' } });
      expect(await values(collection)).toEqual(['secret', 'secret', 'secret']);
    }
    await contract.submitTransaction('purgePrivate', 'kept', 'key');
    const events = await channelAt(SECOND).getChaincodeEvents(NAME, { startBlock: 0n });
    for (const payload of ['1', '2', '3']) {
      await contract.submitTransaction('event', 'tick', payload);
    }
    expect((await events[Symbol.asyncIterator]().next()).value).toMatchObject({ eventName: 'tick' });
    events.close();
    expect([await values('kept'), await values('brief')]).toEqual([
      ['', '', ''],
      ['', '', ''],
    ]);
  });

  it("a committer and its endorsers match the Go peer's state and commit hash after each is killed under load from the Go peer's gateway", async () => {
    {
      await using load = new ApplicationLoad('go', channelAt(GO).getContract(NAME));
      for (const host of [FIRST, COMMITTER, SECOND]) {
        await load.commits(3);
        await network.stopNode(host, 'SIGKILL');
        await (host === COMMITTER ? null : load.commits(3));
        await network.startNode(host);
      }
      await load.commits(3);
    }
    await level();
    const states = await Promise.all(ENDORSING.map((host) => query(network, host, NAME, ['range', '', ''])));
    expect(states).toEqual(ENDORSING.map(() => expect.stringContaining('go-1')));
    expect(new Set(states).size).toBe(1);
    const hashes = new Set<string>();
    for (const host of [COMMITTER, ...ENDORSING]) {
      await network.peerOf(host).run('channel', 'fetch', 'newest', network.file('last.block'), '-c', CHANNEL);
      hashes.add(
        Buffer.from(BlockView.fromBytes(readFileSync(network.file('last.block'))).commitHash!).toString('hex'),
      );
    }
    expect(hashes.size).toBe(1);
    expect(readFileSync(network.folder.node(COMMITTER).records, 'utf8')).not.toContain('runs no chaincode');
  });
});
