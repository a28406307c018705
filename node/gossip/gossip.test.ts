import { describe, expect, test } from 'vitest';
import { GO_SETTINGS } from '#test/kit/gossip/goSettings.ts';
import type { SimulatedPeer } from '#test/kit/gossip/simulatedPeer.ts';
import { CHANNEL, Simulation } from '#test/kit/gossip/simulation.ts';
import { testBundle } from '#test/kit/gossip/testChain.ts';

describe('a network of two organisations', () => {
  test('peers find each other, elect one leader in each organisation, and get all blocks', async () => {
    const network = await Simulation.start({ peers: [3, 2] });
    expect(network.peers.map(({ others }) => others.length)).toEqual([4, 4, 4, 4, 4]);
    for (const organization of ['Org1', 'Org2']) {
      expect(network.of(organization).filter(({ leads }) => leads)).toHaveLength(1);
    }
    for (const { log } of network.peers.filter(({ leads }) => leads)) {
      expect(log).toContain(`Elected as a leader, starting delivery service for channel ${CHANNEL}`);
    }
    await network.order(5);
    await network.clock.until(() => network.isComplete);
    expect(network.peers.flatMap(({ chain }) => chain.faults)).toEqual([]);
    network.stop();
  });

  test('blocks reach all peers by push, without waiting for a pull', async () => {
    const network = await Simulation.start({ peers: [12] });
    for (let number = 0; number < 20; number++) {
      network.orderer.order();
      await network.clock.run(300);
      expect(network.isComplete).toBe(true);
    }
    network.stop();
  });

  test('a slow peer later gets the blocks that arrived too early for it, even without state transfer', async () => {
    const state = { ...GO_SETTINGS.state, enabled: false };
    const network = await Simulation.start({ peers: [3], settings: { state, blocks: 60 } });
    const follower = network.peers.find(({ leads }) => !leads) as SimulatedPeer;
    follower.chain.commitMs = 200;
    await network.order(50, 20);
    expect(follower.chain.height).toBeLessThan(20);
    await network.clock.until(() => network.isComplete);
    expect(follower.chain.faults).toEqual([]);
    network.stop();
  });

  test('a peer that joins later gets all blocks, and does not lead', async () => {
    const network = new Simulation({ peers: [4] });
    const [late, ...others] = network.peers.toReversed() as [SimulatedPeer, ...SimulatedPeer[]];
    await Promise.all(others.map((peer) => peer.start()));
    await network.clock.run(30_000);
    await network.order(100, 50);
    await late.start();
    await network.clock.until(() => network.isComplete);
    expect(others.filter(({ leads }) => leads)).toHaveLength(1);
    expect([late.leads, late.chain.faults]).toEqual([false, []]);
    network.stop();
  });
});

describe('peers of other organisations', () => {
  test("a peer without an external endpoint neither learns of nor contacts other organisations' peers", async () => {
    const address = 'peer1.Org1:7051';
    const network = new Simulation({ peers: [2, 1], settingsOf: { [address]: { externalEndpoint: '' } } });
    const [anchor, hidden, foreign] = network.peers as [SimulatedPeer, SimulatedPeer, SimulatedPeer];
    const contacts = new Set<string>();
    network.links.onSent = (_, from, to) => void (from === address && contacts.add(to));
    await Promise.all(network.peers.map((peer) => peer.start()));
    await network.clock.run(60_000);
    expect([...contacts]).toEqual([anchor.address]);
    expect([hidden.others, foreign.others]).toEqual([[anchor.identity.pkiId], [anchor.identity.pkiId]]);
    network.stop();
  });

  test('finds other organisations through an IPv6 anchor peer, and skips anchor peers without host or port', async () => {
    const address = '[2001:db8::1]:7051';
    const own = { endpoint: address, externalEndpoint: address, bootstrap: [] };
    const network = new Simulation({ peers: [1, 1], settingsOf: { 'peer0.Org2:7051': own } });
    const anchors = [
      { host: '2001:db8::1', port: 7051 },
      { host: '', port: 7051 },
      { host: 'peer9.Org2', port: 0 },
    ];
    for (const peer of network.peers) {
      peer.chain.bundle = testBundle({ Org1: [], Org2: anchors });
    }
    await Promise.all(network.peers.map((peer) => peer.start()));
    await network.clock.run(1000);
    expect(network.peers.map(({ others }) => others.length)).toEqual([1, 1]);
    expect(network.peers.flatMap(({ problems }) => problems)).toEqual([]);
    network.stop();
  });
});

/** Returns the chaincode versions that each peer has learnt about every other peer. */
function versions({ peers }: Simulation): readonly string[] {
  return peers.flatMap(({ gossip }) => gossip.channelPeers(CHANNEL).map((one) => one.chaincodes[0]?.version ?? ''));
}

describe('a new chaincode definition', () => {
  test('announces the definition to all peers without waiting for the next state info', async () => {
    const network = await Simulation.start({ peers: [2, 2] }, 21_000);
    for (const peer of network.peers) {
      peer.chaincodes = async () => [{ name: 'basic', version: '2' }];
      peer.gossip.chaincodesChanged(CHANNEL);
    }
    await network.clock.run(50);
    expect(versions(network)).toEqual(Array.from({ length: 16 }, () => '2'));
    network.stop();
  });

  test('does not overwrite the definition with an older one that took longer to read', async () => {
    const network = await Simulation.start({ peers: [1] }, 1000);
    const [peer] = network.peers as [SimulatedPeer];
    const slow = Promise.withResolvers<void>();
    peer.chaincodes = () => slow.promise.then(() => [{ name: 'basic', version: '2' }]);
    peer.gossip.chaincodesChanged(CHANNEL);
    await network.clock.run(1);
    peer.chaincodes = async () => [{ name: 'basic', version: '3' }];
    peer.gossip.chaincodesChanged(CHANNEL);
    await network.clock.run(1);
    slow.resolve();
    await network.clock.run(1);
    expect(versions(network)).toEqual(['3']);
    network.stop();
  });

  test('reads the definition again after a failure', async () => {
    const network = await Simulation.start({ peers: [1] }, 1000);
    const [peer] = network.peers as [SimulatedPeer];
    peer.chaincodes = () => Promise.reject(new Error('disk error'));
    peer.gossip.chaincodesChanged(CHANNEL);
    await network.clock.run(1);
    expect([versions(network), peer.problems]).toEqual([['1'], [expect.stringContaining('disk error')]]);
    peer.chaincodes = async () => [{ name: 'basic', version: '2' }];
    await network.clock.run(GO_SETTINGS.publishStateInfoMs);
    expect(versions(network)).toEqual(['2']);
    network.stop();
  });
});

describe('a follower without state transfer', () => {
  const state = { ...GO_SETTINGS.state, enabled: false };

  async function followerAfter(missedBlocks: number, commitMs = 5) {
    const settingsOf = { 'peer0.Org1:7051': { leader: 'static' } } as const;
    const network = new Simulation({ peers: [2], settings: { state, leader: 'none' }, settingsOf });
    const [leader, follower] = network.peers as [SimulatedPeer, SimulatedPeer];
    follower.chain.commitMs = commitMs;
    await leader.start();
    await network.order(missedBlocks, 10);
    await follower.start();
    await network.clock.run(60_000);
    network.stop();
    return { height: follower.chain.height, problems: [...new Set([...leader.problems, ...follower.problems])] };
  }

  test('reports that it is too far behind, with the remedy, if no peer still has the blocks that it needs', async () => {
    expect(await followerAfter(15)).toEqual({
      height: 1,
      problems: [expect.stringMatching(/too far behind.*peer\.gossip\.state\.enabled.*"height":1,"othersHeight":16/)],
    });
  });

  test('reports nothing if it can pull the blocks, however slowly it commits them', async () => {
    expect(await followerAfter(5)).toEqual({ height: 6, problems: [] });
    expect(await followerAfter(5, 100_000)).toEqual({ height: 1, problems: [] });
  });
});
