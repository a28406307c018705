import { describe, expect, it, onTestFinished } from 'vitest';
import { MIGRATION_STEPS } from '#localnet/growth/migrateChannel.ts';
import { KafkaBroker } from '../kit/kafka/kafkaBroker.ts';
import { chainInfo, joinOrderer, joinPeers, reaches } from './channel.ts';
import { GoTools } from './goTools.ts';
import { InteropNetwork } from './interopNetwork.ts';
import { QUICK_GOSSIP } from './quickGossip.ts';
import { RaftOrderers } from './raftOrderers.ts';
import { until } from './until.ts';

const [OURS, GOSSIPING, PULLING] = ['peer0.org1.example.com', 'peer1.org1.example.com', 'peer0.org2.example.com'];
const leading = (isLeader: boolean) => ({
  CORE_PEER_GOSSIP_USELEADERELECTION: 'false',
  CORE_PEER_GOSSIP_ORGLEADER: String(isLeader),
});

/** Only a peer that wins an election logs why it cannot pull blocks. With state transfer, it would get them from the other organisation. */
const ALONE = {
  CORE_PEER_GOSSIP_USELEADERELECTION: 'true',
  CORE_PEER_GOSSIP_ORGLEADER: 'false',
  CORE_PEER_GOSSIP_STATE_ENABLED: 'false',
};

describe.each(await GoTools.all())("Go's peers on a channel on Kafka ($release)", { timeout: 240_000 }, (tools) => {
  it("Go peers commit a Kafka channel's blocks (Fabric 3 only through gossip), and pull blocks after a migration to Raft", async () => {
    const broker = await KafkaBroker.start();
    onTestFinished(() => broker.stop());
    const leaders = new Set([OURS]);
    await using network = await InteropNetwork.start(tools, {
      material: 'ours',
      nodes: { [GOSSIPING]: 'go', [PULLING]: 'go' },
      organizations: { Org1: 2, Org2: 1 },
      brokers: [broker.address],
      peers: (host) => ({ ...QUICK_GOSSIP, ...(host === PULLING ? ALONE : leading(leaders.has(host))) }),
    });
    const { host } = network.orderer;
    await joinOrderer(network);
    await joinPeers(network, OURS, GOSSIPING, PULLING);
    const pulls = tools.release.startsWith('2.');
    await using orderers = new RaftOrderers(network, [host]);
    const allCommit = async (peers: readonly string[]): Promise<void> => {
      await orderers.grows(host, 3);
      const { height } = await orderers.channel(host);
      for (const peer of peers) {
        await reaches(network.peerOf(peer), height);
      }
    };
    await allCommit([OURS, GOSSIPING, ...(pulls ? [PULLING] : [])]);
    if (!pulls) {
      await until('the peer gives up', async () => network.log(PULLING).includes('unexpected consensus type: `kafka`'));
    }
    expect((await chainInfo(network.peerOf(PULLING))).height > 1).toBe(pulls);

    for (const [, change] of MIGRATION_STEPS) {
      await orderers.update(host, change);
    }
    await broker.kill();
    await allCommit([OURS, GOSSIPING, ...(pulls ? [PULLING] : [])]);
    await Promise.all([network.stopNode(OURS), network.stopNode(GOSSIPING)]);
    leaders.add(GOSSIPING);
    await network.startNode(GOSSIPING);
    await allCommit([GOSSIPING]);
    expect(await orderers.metric(host, 'is_leader')).toBe(1);
  });
});
