import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Registry } from 'prom-client';
import type { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { implicitCollectionConfig } from '#fabric/definitions/collectionMembers.ts';
import { textOfError } from '#base/errorText.ts';
import { CHANNEL, org1, org2, stranger } from '#test/unit/commitNetwork.ts';
import { collectionConfig, rwsetOf } from '#test/unit/privateDataBlocks.ts';
import { implicitCollectionsOnly, PeersOfChannel, signersOf, type TestGossip } from '#test/unit/privateDataPeers.ts';
import { GossipDistributor } from './distributePrivateData.ts';
import { PrivateDataMetrics } from './privateDataMetrics.ts';

const TX_ID = 'ab'.repeat(32);
const channel = implicitCollectionsOnly();

const both = (requiredPeerCount: number, maximumPeerCount: number): CollectionConfig =>
  collectionConfig({
    name: 'both',
    members: "OR('Org1MSP.member','Org2MSP.member')",
    requiredPeerCount,
    maximumPeerCount,
  });

/** An endorser of Org1, and other peers that accept what they get. */
class Endorsing {
  readonly network = new PeersOfChannel();
  readonly ours: readonly TestGossip[];
  readonly theirs: readonly TestGossip[];
  readonly foreign: TestGossip;
  readonly #distributor: GossipDistributor;

  constructor() {
    const endorser = this.network.add(org1.node);
    this.ours = signersOf(org1, 3).map((signer) => this.#accepting(this.network.add(signer)));
    this.theirs = [org2.node, org2.other].map((signer) => this.#accepting(this.network.add(signer)));
    this.foreign = this.#accepting(this.network.add(stranger.node));
    this.#distributor = new GossipDistributor(
      { pushAckTimeoutMs: 3000 },
      { known: endorser, messenger: endorser, metrics: new PrivateDataMetrics(new Registry()) },
    );
  }

  distribute(...configs: readonly CollectionConfig[]): Promise<void> {
    const collections = configs.map((config) => ({ namespace: 'basic', config, rwset: rwsetOf('a') }));
    const bytes = new Uint8Array(0);
    return this.#distributor.distribute(
      { channelId: CHANNEL, txId: TX_ID, endorsedAt: 7, collections, bytes },
      channel,
    );
  }

  #accepting(peer: TestGossip): TestGossip {
    peer.onPrivateData(CHANNEL, (received) => received.acknowledge(null));
    return peer;
  }
}

const receivers = (peers: readonly TestGossip[]): number => peers.filter(({ received }) => received.length > 0).length;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('private data at its endorsement', () => {
  it('sends private data to one peer of each organisation first, then to other peers, and never to more than the maximum', async () => {
    const two = new Endorsing();
    await two.distribute(both(1, 2));
    expect([receivers(two.ours), receivers(two.theirs), receivers([two.foreign])]).toEqual([1, 1, 0]);
    const four = new Endorsing();
    await four.distribute(both(0, 4));
    expect(receivers([...four.ours, ...four.theirs])).toBe(4);
    const all = new Endorsing();
    await all.distribute(both(0, 10));
    expect([receivers(all.ours), receivers(all.theirs), receivers([all.foreign])]).toEqual([3, 2, 0]);
    const [message] = all.theirs[0]?.received ?? [];
    expect(message).toMatchObject({
      channel: CHANNEL,
      content: {
        kind: 'privateData',
        payload: { namespace: 'basic', collection: 'both', txId: TX_ID, endorsedAt: 7 },
      },
    });
  });

  it("keeps an implicit collection's data within the organisation, and follows the peer's own dissemination policy", async () => {
    const network = new Endorsing();
    const own = implicitCollectionConfig('Org1MSP', { requiredPeerCount: 1, maximumPeerCount: 1 });
    await network.distribute(own, implicitCollectionConfig('Org2MSP'));
    expect([receivers(network.ours), receivers(network.theirs)]).toEqual([1, 0]);
  });

  it('fails the endorsement if too few peers are known or accept the private data', async () => {
    const network = new Endorsing();
    await expect(network.distribute(both(0, 1), both(6, 6))).rejects.toMatchObject({
      code: 'private_data',
      message:
        `failed to distribute private collection, txID ${TX_ID}, channel ${CHANNEL}: ` +
        'could not build private data dissemination plan for chaincode basic and collection both: ' +
        'required to disseminate to at least 6 peers, but know of only 5 eligible peers',
    });
    expect(receivers([...network.ours, ...network.theirs])).toBe(0);

    network.ours.slice(1).forEach((peer) => network.network.silence(peer));
    const failure = network.distribute(both(4, 5)).catch(textOfError);
    await vi.advanceTimersByTimeAsync(3000);
    expect(await failure).toContain(`${CHANNEL}: Failed disseminating 1 out of 5 private dissemination plans`);
    const enough = network.distribute(both(3, 5));
    await vi.advanceTimersByTimeAsync(3000);
    await enough;
  });
});
