import { describe, expect, test } from 'vitest';
import type { SimulatedPeer } from '#test/kit/gossip/simulatedPeer.ts';
import { CHANNEL, Simulation } from '#test/kit/gossip/simulation.ts';
import { testBundle } from '#test/kit/gossip/testChain.ts';
import { type GossipMessage, TAG } from './message/gossipMessage.ts';
import { readGossip } from './message/readGossip.ts';

const SETTLED_MS = 21_000;
const REQUEST: GossipMessage = {
  nonce: 1n,
  channel: CHANNEL,
  tag: TAG.CHAN_ONLY,
  content: { kind: 'privateDataRequest', digests: [] },
};
/** The kinds of messages that peers exchange outside any channel. */
const MEMBERSHIP = new Set(['connection', 'alive', 'membershipRequest', 'membershipResponse']);

/** Whether a peer lists another as a channel member. Private data and proposals go only to listed peers. */
function isListed(peer: SimulatedPeer, { identity }: SimulatedPeer): boolean {
  return peer.gossip.channelPeers(CHANNEL).some(({ pkiId }) => pkiId === identity.pkiId);
}

/** The kinds of messages that the others send to a peer in the next minute, and how many of its requests for private data they accept. */
async function nextMinute(network: Simulation, excluded: SimulatedPeer) {
  const kinds = new Set<string>();
  let requests = 0;
  network.links.onSent = (envelope, _, to) => {
    const message = readGossip(envelope)?.message;
    const isIdentityPull = message !== undefined && 'pull' in message.content && message.channel === '';
    if (to === excluded.address && message !== undefined) {
      kinds.add(isIdentityPull ? 'identities' : message.content.kind);
    }
  };
  const others = network.peers.filter((peer) => peer !== excluded);
  others.forEach(({ gossip }) => gossip.onPrivateData(CHANNEL, () => void requests++));
  const recipients = others.map(({ identity, address }) => ({ pkiId: identity.pkiId, endpoint: address }));
  excluded.gossip.send(REQUEST, recipients);
  await network.order(6, 10_000);
  network.stop();
  return { kinds: [...kinds], requests };
}

/** The excluded peer has not received the configuration block, so it carries on. */
function reconfigure(network: Simulation, excluded: SimulatedPeer, bundle = excluded.chain.bundle): void {
  const others = network.peers.filter((peer) => peer !== excluded);
  expect(others.map((peer) => isListed(peer, excluded))).toEqual([true, true]);
  others.forEach(({ chain }) => chain.reconfigure(bundle));
  expect(others.map((peer) => isListed(peer, excluded))).toEqual([false, false]);
}

describe("with Fabric's default intervals, gossip and private data end at once for a peer", () => {
  test.each([
    ['the same', 1],
    ['another', 2],
  ])(
    'stops gossip and private data at once for a peer of %s organisation whose certificate expires',
    async (_, index) => {
      const network = new Simulation({ peers: [2, 1] });
      const [peer, excluded] = [network.peers[0]!, network.peers[index]!];
      network.trust.expiry.set(excluded.identity.pkiId, new Date(network.clock.now() + SETTLED_MS));
      await Promise.all(network.peers.map((one) => one.start()));
      await network.clock.run(SETTLED_MS - 1);
      expect(isListed(peer, excluded)).toBe(true);
      await network.clock.run(1);
      expect([isListed(peer, excluded), peer.others.includes(excluded.identity.pkiId)]).toEqual([false, false]);
      expect(await nextMinute(network, excluded)).toEqual({ kinds: ['connection'], requests: 0 });
    },
  );

  test('stops gossip and private data at once for a peer whose certificate is revoked', async () => {
    const network = await Simulation.start({ peers: [2, 1] }, SETTLED_MS);
    const excluded = network.peers[2]!;
    network.trust.revoked.add(excluded.identity.pkiId);
    reconfigure(network, excluded);
    expect(await nextMinute(network, excluded)).toEqual({ kinds: ['connection'], requests: 0 });
  });

  test('stops gossip and private data at once for a peer whose organisation is removed from the only common channel', async () => {
    const network = await Simulation.start({ peers: [2, 1] }, SETTLED_MS);
    const excluded = network.peers[2]!;
    network.trust.organizations.delete('Org2');
    network.trust.channels.set(CHANNEL, new Set(['Org1']));
    reconfigure(network, excluded, testBundle({ Org1: [] }));
    expect(await nextMinute(network, excluded)).toEqual({ kinds: ['connection'], requests: 0 });
  });

  test.each([
    ['that the channel revokes and the local MSP does not', 1, false],
    ['that this channel revokes and another one does not', 2, false],
    ['whose organisation leaves this channel and stays in another one', 2, true],
  ])("stops the channel's gossip and private data at once for a peer %s", async (_, index, leaves) => {
    const network = await Simulation.start({ peers: [2, 1] }, SETTLED_MS);
    const excluded = network.peers[index]!;
    if (leaves) {
      network.trust.channels.set(CHANNEL, new Set(['Org1']));
    } else {
      network.trust.revokedInChannels.add(excluded.identity.pkiId);
    }
    reconfigure(network, excluded, leaves ? testBundle({ Org1: [] }) : undefined);
    const { kinds, requests } = await nextMinute(network, excluded);
    expect(kinds.filter((kind) => kind !== 'identities' && !MEMBERSHIP.has(kind))).toEqual([]);
    expect(requests).toBe(0);
  });
});
