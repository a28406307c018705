import { describe, expect, it } from 'vitest';
import { CHANNEL, type GossipingPeers as Network, GossipingPeers } from '#test/kit/peer/gossipingPeers.ts';
import { until } from '#test/kit/until.ts';

const PEERS = [0, 1, 2].map((number) => `peer${number}.org1.example.com`);

function heights({ peers }: Network): readonly number[] {
  return peers.map((peer) => peer.channels.channel(CHANNEL)?.height ?? 0);
}

/** Returns the address of the orderer or peer that first sent a block to this peer. It waits for the peer's trace records. */
async function source(network: Network, name: string, block: number): Promise<string> {
  let found: Readonly<Record<string, unknown>> | undefined;
  await until(() => {
    found = network.records(name).find((record) => {
      const { number } = (record['block'] ?? {}) as { readonly number?: number };
      return number === block && (record['point'] === 'gossip.receive' || record['point'] === 'deliver.block');
    });
    return found !== undefined;
  });
  return ((found ?? {})['sender'] as { readonly address: string }).address;
}

/** Returns the peers whose first copy of a block came from the orderer. */
async function takers(network: Network, names: readonly string[], block: number): Promise<readonly string[]> {
  const addresses = new Set(network.peers.map(({ address }) => address));
  const sources = await Promise.all(names.map((name) => source(network, name, block)));
  return names.filter((_, index) => !addresses.has(sources[index]!));
}

describe('an organisation with an elected leader', () => {
  it('the elected leader pulls each block from the orderer once and gossips it, and another peer takes over when the leader stops', async () => {
    await using network = await GossipingPeers.start([3]);
    let height = 1;
    /** Orders blocks until exactly one of these peers pulls them from the orderer. Just after a change, several peers may lead. */
    const leaderOf = async (names: readonly string[]): Promise<string> => {
      for (;;) {
        await network.order(1);
        height++;
        await until(() => heights(network).every((reached) => reached === height));
        const [leader, ...others] = await takers(network, names, height - 1);
        if (leader !== undefined && others.length === 0) {
          return leader;
        }
      }
    };
    const leader = await leaderOf(PEERS);
    await network.stopPeer(leader);
    expect(await leaderOf(PEERS.filter((name) => name !== leader))).not.toBe(leader);

    await network.startPeer(leader);
    await until(() => heights(network).every((reached) => reached === height));
  });
});

describe('a static leader', () => {
  it('warns and keeps trying when no orderer has answered for reconnectTotalTimeThreshold', async () => {
    const lines: string[] = [];
    const write = (_: object, message: string): void => void lines.push(message);
    const settings = {
      CORE_PEER_GOSSIP_USELEADERELECTION: 'false',
      CORE_PEER_GOSSIP_ORGLEADER: 'true',
      CORE_PEER_DELIVERYCLIENT_RECONNECTTOTALTIMETHRESHOLD: '1ms',
      CORE_PEER_DELIVERYCLIENT_CONNTIMEOUT: '100ms',
    };
    await using network = await GossipingPeers.start([1], settings, {
      debug: write,
      info: write,
      warn: write,
      error: write,
    });
    await network.stopOrderer();
    const warning = 'peer is a static leader, ignoring peer.deliveryclient.reconnectTotalTimeThreshold';
    await expect.poll(() => lines.filter((line) => line === warning).length).toBeGreaterThan(1);
  });
});
