import { Registry } from 'prom-client';
import { describe, expect, it } from 'vitest';
import type { PrivateDataDigest, PrivateDataElement } from '#node/gossip/message/gossipMessage.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import { encodeTxPrivateData } from '#fabric/privateData/txPrivateRwset.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { CHANNEL, org1, org2, stranger } from '#test/unit/commitNetwork.ts';
import { collectionConfig, endorsedData, privateRwset, rwsetOf } from '#test/unit/privateDataBlocks.ts';
import { implicitCollectionsOnly, PeersOfChannel, type TestGossip } from '#test/unit/privateDataPeers.ts';
import { PrivateDataResponder } from './answerRequests.ts';
import { CollectionAccess } from './collectionAccess.ts';
import { PrivateDataMetrics } from './privateDataMetrics.ts';

const OURS = '_implicit_org_Org1MSP';
const NOT_COMMITTED = 10;

const digest = (more: Partial<PrivateDataDigest> = {}): PrivateDataDigest => ({
  txId: 'tx',
  namespace: 'basic',
  collection: OURS,
  block: NOT_COMMITTED,
  tx: 0,
  ...more,
});

async function* entriesOf(all: readonly Uint8Array[]) {
  for (const data of all) {
    yield { receivedAt: 1, data };
  }
}

/** A peer of Org1 at height 10, which has private data of block 5 and of a transaction that is not committed. */
class Answering {
  readonly errors: unknown[] = [];
  entries: readonly Uint8Array[] = [endorsedData({ [OURS]: 'a' }), endorsedData({ [OURS]: 'a' }), Uint8Array.of(255)];
  readonly #network = new PeersOfChannel();
  readonly #self: TestGossip;

  constructor() {
    this.#self = this.#network.add(org1.node);
    const responder = new PrivateDataResponder({
      metrics: new PrivateDataMetrics(new Registry()),
      onError: (error) => this.errors.push(error),
    });
    const access = new CollectionAccess(implicitCollectionsOnly());
    const channel = {
      channelId: CHANNEL,
      height: NOT_COMMITTED,
      transientStore: { ofTransaction: (txId: string) => entriesOf(txId === 'tx' ? this.entries : []) },
      ledger: {
        privateData: {
          ofTransaction: async (block: number, tx: number, filter: (a: string, b: string) => boolean = () => true) => {
            if (block === 9) {
              throw new Error('unreadable');
            }
            const collections = ['former', OURS].map((collection) => {
              return { namespace: 'basic', collection, rwset: rwsetOf('b') };
            });
            const data: TxPrivateData = {
              tx,
              collections: collections.filter((one) => filter('basic', one.collection)),
            };
            return block === 5 ? data : null;
          },
        },
        collections: {
          collectionBefore: async (_block: number, _chaincode: string, name: string) =>
            name === 'former' ? collectionConfig({ name, members: "OR('Org2MSP.member')" }) : null,
        },
      },
    };
    this.#self.onPrivateData(CHANNEL, (received) => {
      responder.answer(received as Parameters<typeof responder.answer>[0], channel, access);
    });
  }

  /** @returns null if there is no answer */
  async ask(
    signer: typeof org1.node,
    ...digests: readonly PrivateDataDigest[]
  ): Promise<readonly PrivateDataElement[]> {
    const asking = this.#network.add(signer);
    return new Promise((resolve) => {
      const remove = asking.onPrivateData(CHANNEL, ({ message }) => {
        remove();
        resolve(message.content.kind === 'privateDataResponse' ? message.content.elements : []);
      });
      this.request(asking, digests);
    });
  }

  request(asking: TestGossip, digests: readonly PrivateDataDigest[]): void {
    const content = { kind: 'privateDataRequest', digests } as const;
    const recipient = { pkiId: this.#self.self.pkiId, endpoint: '' };
    asking.send({ nonce: 7n, channel: CHANNEL, tag: 3, content }, [recipient]);
  }

  stranger(): TestGossip {
    return this.#network.add(org1.other);
  }
}

describe('a request for private data', () => {
  it('returns each requested write set once, from the transient store or from the ledger', async () => {
    const peer = new Answering();
    const committed = digest({ txId: '', block: 5 });
    const unknown = [digest({ txId: '' }), digest({ txId: 'other' }), digest({ block: 4 })];
    expect(await peer.ask(org1.other, digest(), committed, digest(), ...unknown)).toEqual([
      { digest: digest(), rwsets: [rwsetOf('a')] },
      { digest: committed, rwsets: [rwsetOf('b')] },
    ]);
  });

  it('returns no data of collections that the requester is not a member of, whatever collection definition came with the data', async () => {
    const peer = new Answering();
    const all = [digest(), digest({ block: 5 }), digest({ collection: 'former' })];
    expect(await peer.ask(org2.node, ...all)).toEqual([]);
    expect(await peer.ask(stranger.node, ...all)).toEqual([]);
    const former = digest({ collection: 'former', block: 5 });
    expect(await peer.ask(org2.node, former)).toEqual([{ digest: former, rwsets: [rwsetOf('b')] }]);
    expect(await peer.ask(org1.other, former)).toEqual([]);
  });

  it('withholds uncommitted data from a member unless the definition that came with the data admits it too', async () => {
    const peer = new Answering();
    const withoutDefinition = new WireWriter().bytes(2, privateRwset({ [OURS]: 'c' }).serializeBinary()).finish();
    peer.entries = [endorsedData({ [OURS]: 'b' }, "OR('Org2MSP.member')"), withoutDefinition];
    expect(await peer.ask(org1.other, digest())).toEqual([]);
    peer.entries = [...peer.entries, endorsedData({ [OURS]: 'a' })];
    expect(await peer.ask(org1.other, digest())).toEqual([{ digest: digest(), rwsets: [rwsetOf('a')] }]);
  });

  it('answers a request even if the ledger fails', async () => {
    const peer = new Answering();
    expect(await peer.ask(org1.other, digest({ block: 9 }))).toEqual([]);
    expect(peer.errors).toHaveLength(1);
  });

  it('drops a request if the same peer already has several requests in progress', async () => {
    const peer = new Answering();
    const asking = peer.stranger();
    for (let count = 0; count < 100; count++) {
      peer.request(asking, [digest()]);
    }
    await expect.poll(() => asking.received.length).toBe(4);
    peer.request(asking, [digest()]);
    await expect.poll(() => asking.received.length).toBe(5);
  });

  it('returns small write sets before large ones, so that forged write sets cannot displace the real one', async () => {
    const peer = new Answering();
    const large = [1, 2].map((first) => {
      const rwset = new Uint8Array(30 * 1024 * 1024).fill(first, 0, 1);
      const data = encodeTxPrivateData({ tx: 0, collections: [{ namespace: 'basic', collection: OURS, rwset }] });
      return new WireWriter()
        .raw(endorsedData({ [OURS]: 'a' }))
        .bytes(2, data)
        .finish();
    });
    peer.entries = [...large, endorsedData({ [OURS]: 'a' })];
    const [element] = await peer.ask(org1.other, digest());
    expect(element?.rwsets).toHaveLength(2);
    expect(Buffer.compare(element?.rwsets[0] ?? large[0] ?? rwsetOf('b'), rwsetOf('a'))).toBe(0);
  });
});
