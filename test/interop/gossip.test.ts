import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { chainInfo, joinOrderer, joinPeers, reaches } from './channel.ts';
import { GoTools } from './goTools.ts';
import { CHANNEL, type Maker } from './interopLayout.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { QUICK_GOSSIP } from './quickGossip.ts';
import { until } from './until.ts';

const PEERS = [0, 1, 2, 3].map((number) => `peer${number}.org1.example.com`);
const [OURS1, GO1, OURS2, GO2] = PEERS as [string, string, string, string];
const MAKERS: Readonly<Record<string, Maker>> = { [OURS1]: 'ours', [GO1]: 'go', [OURS2]: 'ours', [GO2]: 'go' };

/** Approves definitions one after the other, each in a block of its own. */
async function order(network: InteropNetwork, host: string, count: number): Promise<void> {
  const peer = network.peerOf(host);
  const { height } = await chainInfo(peer);
  for (let number = 0; number < count; number++) {
    const name = ['--name', `made${Math.random().toString(36).slice(2)}`, '--version', '1', '--sequence', '1'];
    const args = ['--channelID', CHANNEL, ...name, '--waitForEvent=false', ...network.ordererFlags];
    await peer.run('lifecycle', 'chaincode', 'approveformyorg', ...args);
    await reaches(peer, height + number + 1);
  }
}

/** Waits until all peers have the same height. @returns the distinct hashes of their last blocks */
async function lastBlocks(
  network: InteropNetwork,
  hosts: readonly string[],
  height: number,
): Promise<readonly string[]> {
  await Promise.all(hosts.map((host) => reaches(network.peerOf(host), height)));
  const infos = await Promise.all(hosts.map((host) => chainInfo(network.peerOf(host))));
  return [...new Set(infos.map(({ currentBlockHash }) => currentBlockHash))];
}

const releases = await GoTools.all();

describe.each(releases.map((tools) => [tools.release, tools] as const))(
  "FTL's and Go's peers of one organisation (%s)",
  (_, tools) => {
    describe.each([
      ["FTL's peer", OURS1],
      ["Go's peer", GO1],
    ])('%s pulls the blocks from the orderer', (__, leader) => {
      let network: InteropNetwork;
      beforeAll(async () => {
        network = await InteropNetwork.start(tools, {
          material: 'ours',
          organizations: { Org1: 4, Org2: 1 },
          nodes: MAKERS,
          peers: (host) => ({
            ...QUICK_GOSSIP,
            // Otherwise Go's peer tries for up to a minute to send private data to a peer that was stopped, before it endorses.
            CORE_PEER_GOSSIP_PVTDATA_IMPLICITCOLLECTIONDISSEMINATIONPOLICY_MAXPEERCOUNT: '0',
            CORE_PEER_GOSSIP_ORGLEADER: String(host === leader || !PEERS.includes(host)),
          }),
        });
        await joinOrderer(network);
        await joinPeers(network, ...PEERS);
      });
      afterAll(() => network[Symbol.asyncDispose]());

      it('all other peers get the blocks, including a peer that was down', async () => {
        await order(network, leader, 3);
        expect(await lastBlocks(network, PEERS, 4)).toHaveLength(1);
        for (const away of [OURS2, GO2]) {
          await network.stopNode(away);
        }
        await order(network, leader, 15);
        for (const away of [OURS2, GO2]) {
          await network.startNode(away);
        }
        expect(await lastBlocks(network, PEERS, 19)).toHaveLength(1);
      });
    });

    it('elects a new leader when the leader stops, whether it is a Go peer or an FTL peer', async () => {
      await using network = await InteropNetwork.start(tools, {
        material: 'ours',
        organizations: { Org1: 4, Org2: 1 },
        nodes: MAKERS,
        peers: () => ({
          ...QUICK_GOSSIP,
          CORE_PEER_GOSSIP_USELEADERELECTION: 'true',
          CORE_PEER_GOSSIP_ORGLEADER: 'false',
        }),
      });
      await joinOrderer(network);
      await joinPeers(network, ...PEERS);
      let height = 1;
      const left = [...PEERS];
      while (left.length > 1) {
        await order(network, left[0] as string, 2);
        height += 2;
        expect(await lastBlocks(network, left, height)).toHaveLength(1);
        await until('one leads', async () => (await leaders(network, left)).length === 1);
        const [leader = ''] = await leaders(network, left);
        await network.stopNode(leader);
        left.splice(left.indexOf(leader), 1);
      }
      const [last = ''] = left;
      await order(network, last, 1);
      await reaches(network.peerOf(last), height + 1);
      expect(await leaders(network, left)).toEqual([last]);
    });
  },
);

/** Returns the peers whose metrics say that they lead. */
async function leaders(network: InteropNetwork, hosts: readonly string[]): Promise<readonly string[]> {
  const peers = network.organization('Org1').peers.filter(({ host }) => hosts.includes(host));
  const found = await Promise.all(
    peers.map(async ({ host, operationsPort }) => {
      const text = await (await fetch(`http://127.0.0.1:${operationsPort}/metrics`)).text();
      return /^gossip_leader_election_leader\{[^}]*\} 1$/m.test(text) ? host : null;
    }),
  );
  return found.filter((host) => host !== null);
}
