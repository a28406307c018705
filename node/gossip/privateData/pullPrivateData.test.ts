import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Registry } from 'prom-client';
import type { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import type { PrivateDataDigest, PrivateDataElement } from '#node/gossip/message/gossipMessage.ts';
import { CHANNEL, org1 } from '#test/unit/commitNetwork.ts';
import { collectionConfig, rwsetOf } from '#test/unit/privateDataBlocks.ts';
import { implicitCollectionsOnly, PeersOfChannel, signersOf, type TestGossip } from '#test/unit/privateDataPeers.ts';
import { CollectionAccess } from './collectionAccess.ts';
import { PrivateDataMetrics } from './privateDataMetrics.ts';
import { PrivateDataRequests } from './privateDataRequests.ts';
import { PrivateDataPuller, type WantedData } from './pullPrivateData.ts';

const access = new CollectionAccess(implicitCollectionsOnly());

/** Private data expires after 20 blocks. */
class ExpiringAccess extends CollectionAccess {
  override async collection(): Promise<CollectionConfig> {
    return collectionConfig({ name: 'few', members: "OR('Org1MSP.member')", blockToLive: 20 });
  }
}
const [self, ...signers] = signersOf(org1, 5);

type Answer = (digests: readonly PrivateDataDigest[]) => readonly PrivateDataElement[];

/** The response of a peer that has the private data of these keys. */
const having =
  (...keys: readonly string[]): Answer =>
  (digests) =>
    digests.filter(({ txId }) => keys.includes(txId)).map((digest) => ({ digest, rwsets: [rwsetOf(digest.txId)] }));

const forging: Answer = (digests) => digests.map((digest) => ({ digest, rwsets: [rwsetOf('forged')] }));

/** A peer that lacks private data of block 10, and others of its organisation. */
class Pulling {
  readonly network = new PeersOfChannel();
  readonly others: TestGossip[] = [];
  readonly requests: PrivateDataRequests;
  readonly #puller: PrivateDataPuller;

  constructor() {
    const gossip = this.network.add(self ?? org1.node);
    this.requests = new PrivateDataRequests(CHANNEL, gossip);
    gossip.onPrivateData(CHANNEL, (received) =>
      this.requests.respond(received as Parameters<PrivateDataRequests['respond']>[0]),
    );
    this.#puller = new PrivateDataPuller(
      { btlPullMargin: 10 },
      { channelId: CHANNEL, known: gossip, requests: this.requests, metrics: new PrivateDataMetrics(new Registry()) },
    );
  }

  add(answer: Answer, height = 10): TestGossip {
    const peer = this.network.add(signers[this.others.length] ?? org1.other, () => height);
    peer.onPrivateData(CHANNEL, (received) => {
      const { message } = received;
      if (message.content.kind === 'privateDataRequest') {
        const elements = answer(message.content.digests);
        received.respond({ ...message, content: { kind: 'privateDataResponse', elements } });
      }
    });
    this.others.push(peer);
    return peer;
  }

  /** @returns the key that was found, or why there is none */
  async pull(keys: readonly string[], preferred: TestGossip | null = null, by = access): Promise<readonly string[]> {
    const wanted = keys.map(
      (key): WantedData => ({
        digest: { txId: key, namespace: 'basic', collection: '_implicit_org_Org1MSP', block: 10, tx: 0 },
        isPreferred: ({ peer }) => peer.pkiId === preferred?.self.pkiId,
        accepts: (rwset) => Buffer.compare(rwset, rwsetOf(key)) === 0,
      }),
    );
    const results = await this.#puller.pull(wanted, by, new AbortController().signal);
    return results.map((result) => (typeof result === 'object' ? 'found' : result));
  }
}

const asked = (peers: readonly TestGossip[]): readonly number[] => peers.map(({ received }) => received.length);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

describe('missing private data', () => {
  it('requests missing private data from endorsers first, in one request, and then once from each other member', async () => {
    const peer = new Pulling();
    peer.add(having('b'));
    const endorser = peer.add(having('a'));
    expect(await peer.pull(['a'], endorser)).toEqual(['found']);
    expect(asked(peer.others)).toEqual([0, 1]);
    expect(await peer.pull(['a', 'b', 'c'], endorser)).toEqual(['found', 'found', 'not yet']);
    // A peer that returned only part of the requested data is asked again for the rest.
    expect(asked(peer.others)).toEqual([2, 3]);
  });

  it('accepts only the expected write set, and only from the peer that was asked', async () => {
    const peer = new Pulling();
    const forger = peer.add(forging);
    peer.add(having('a'));
    expect(await peer.pull(['a'], forger)).toEqual(['found']);

    const attacked = new Pulling();
    const silent = attacked.add(() => []);
    attacked.network.silence(silent);
    const intruder = attacked.add(() => []);
    attacked.network.remove(intruder);
    const pulled = attacked.pull(['a']);
    await vi.advanceTimersByTimeAsync(100);
    const request = attacked.network.find(silent.self.pkiId)?.received[0];
    const digest = { txId: 'a', namespace: 'basic', collection: '_implicit_org_Org1MSP', block: 10, tx: 0 };
    const content = { kind: 'privateDataResponse', elements: [{ digest, rwsets: [rwsetOf('a')] }] } as const;
    const recipient = { pkiId: attacked.network.all[0]?.self.pkiId ?? '', endpoint: '' };
    intruder.send({ nonce: request?.nonce ?? 0n, channel: CHANNEL, tag: 3, content }, [recipient]);
    intruder.send({ nonce: 1n, channel: CHANNEL, tag: 3, content }, [recipient]);
    await vi.advanceTimersByTimeAsync(5000);
    expect(await pulled).toEqual(['not yet']);
  });

  it('waits only once for a silent peer', async () => {
    const peer = new Pulling();
    const silent = peer.add(having('a', 'b'));
    peer.network.silence(silent);
    peer.add(having('a', 'b'));
    const pulled = peer.pull(['a', 'b'], silent);
    await vi.advanceTimersByTimeAsync(5000);
    expect(await pulled).toEqual(['found', 'found']);
  });

  it('neither asks nor waits for members that have removed the private data or will do so soon', async () => {
    const expiring = new ExpiringAccess(implicitCollectionsOnly());
    const peer = new Pulling();
    peer.add(having('a'), 20);
    expect(await peer.pull(['a'], null, expiring)).toEqual(['unavailable']);
    expect(asked(peer.others)).toEqual([0]);
    peer.add(having('a'), 19);
    expect(await peer.pull(['a', 'b'], null, expiring)).toEqual(['found', 'unavailable']);
    expect(asked(peer.others)[0]).toBe(0);
  });

  it('gives up if all members have committed the block without the private data, or have sent a wrong write set', async () => {
    const peer = new Pulling();
    expect(await peer.pull(['a'])).toEqual(['no peers']);
    peer.add(having(), 11);
    peer.add(forging, 10);
    expect(await peer.pull(['a'])).toEqual(['unavailable']);
    peer.add(having(), 10);
    expect(await peer.pull(['a'])).toEqual(['not yet']);
  });
});
