import { describe, expect, it } from 'vitest';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { type PrivatePayload, TAG } from '#node/gossip/message/gossipMessage.ts';
import { endorsedData } from '#node/peer/gatherPrivateData.ts';
import { CHANNEL, org1, org2 } from '#test/unit/commitNetwork.ts';
import { collectionConfig, rwsetOf } from '#test/unit/privateDataBlocks.ts';
import { implicitCollectionsOnly, PeersOfChannel } from '#test/unit/privateDataPeers.ts';
import { CollectionAccess } from './collectionAccess.ts';
import { PrivateDataReceiver } from './receivePrivateData.ts';
import { storedDefinition } from './sentDefinition.ts';

const NOTHING = new Uint8Array(0);
const TX_ID = 'ab'.repeat(32);
const COMMITTED = 'cd'.repeat(32);

const payload = (more: Partial<PrivatePayload> = {}): PrivatePayload => ({
  collection: '_implicit_org_Org1MSP',
  namespace: 'basic',
  txId: TX_ID,
  rwset: rwsetOf('a'),
  endorsedAt: Number.MAX_SAFE_INTEGER,
  collectionConfigs: NOTHING,
  ...more,
});

function definition(members: string): Uint8Array {
  return CollectionConfigPackage.of([collectionConfig({ name: 'new', members })]).serialize();
}

/** A peer of Org1 at height 5 that receives private data from one of Org2. */
class Receiving {
  readonly stored: {
    readonly txId: string;
    readonly at: number;
    readonly data: Uint8Array;
    readonly sender: string;
  }[] = [];
  persisted: Promise<void> = Promise.resolve();
  readonly #sender;

  constructor() {
    const network = new PeersOfChannel();
    const gossip = network.add(org1.node);
    this.#sender = network.add(org2.node);
    const receiver = new PrivateDataReceiver('Org1MSP');
    const access = new CollectionAccess(implicitCollectionsOnly());
    const channel = {
      height: 5,
      transientStore: {
        persist: async (txId: string, at: number, data: Uint8Array, sender = '') => {
          await this.persisted;
          this.stored.push({ txId, at, data, sender });
        },
      },
      hasTransaction: (txId: string) => Promise.resolve(txId === COMMITTED),
    };
    gossip.onPrivateData(CHANNEL, (received) => {
      receiver.receive(received as Parameters<typeof receiver.receive>[0], channel, access);
    });
    this.self = gossip.self;
  }

  readonly self;

  async send(one: PrivatePayload | null): Promise<string | null | undefined> {
    const message = { nonce: 1n, channel: CHANNEL, tag: TAG.CHAN_ONLY, content: { kind: 'privateData', payload: one } };
    const recipient = { pkiId: this.self.pkiId, endpoint: '' };
    const options = { timeoutMs: 60_000, required: 1 };
    const [result] = await this.#sender.sendAcknowledged(message as never, [recipient], options);
    return result?.error;
  }
}

describe('private data that an endorser sends', () => {
  it("stores private data under this peer's ledger height, whatever height the sender claims", async () => {
    const peer = new Receiving();
    expect(await peer.send(payload())).toBeNull();
    const [stored] = peer.stored;
    expect(stored).toMatchObject({ txId: TX_ID, at: 5, sender: 'Org2MSP' });
    expect(endorsedData(stored?.data ?? NOTHING)).toEqual([
      { namespace: 'basic', collection: '_implicit_org_Org1MSP', rwset: rwsetOf('a') },
    ]);
  });

  it('stores the definition that came with private data', async () => {
    const peer = new Receiving();
    await peer.send(payload({ collection: 'new', collectionConfigs: definition("OR('Org1MSP.member')") }));
    const stored = storedDefinition(peer.stored[0]?.data ?? NOTHING, 'basic', 'new');
    expect(['Org1MSP', 'Org2MSP'].map((mspId) => stored?.isMemberOrg(mspId))).toEqual([true, false]);
  });

  it('accepts private data for a collection that is not committed yet only if the attached definition makes this peer a member', async () => {
    const peer = new Receiving();
    const ours = payload({ collection: 'new', collectionConfigs: definition("OR('Org1MSP.member')") });
    const theirs = payload({ collection: 'new', collectionConfigs: definition("OR('Org2MSP.member')") });
    expect(await peer.send(ours)).toBeNull();
    const refusal = 'this peer is not a member of collection new of chaincode basic';
    expect(await peer.send(theirs)).toBe(refusal);
    expect(await peer.send(payload({ collection: 'new', collectionConfigs: Uint8Array.of(255) }))).toBe(refusal);
    expect(peer.stored).toHaveLength(1);
  });

  it('refuses malformed private data, and does not store data that arrives after its transaction', async () => {
    const peer = new Receiving();
    const malformed = [null, payload({ rwset: NOTHING }), payload({ txId: '' }), payload({ txId: `${TX_ID}\0` })];
    for (const one of malformed) {
      expect(await peer.send(one)).toBe('malformed private data message');
    }
    expect(await peer.send(payload({ txId: COMMITTED }))).toBeNull();
    expect(peer.stored).toEqual([]);
  });

  it("refuses private data while too much of the sender's data is waiting to be written, or if the disk fails", async () => {
    const peer = new Receiving();
    const disk = Promise.withResolvers<void>();
    peer.persisted = disk.promise;
    const large = payload({ rwset: new Uint8Array(20 * 1024 * 1024) });
    const answers = [1, 2, 3, 4, 5].map(() => peer.send(large));
    expect(await Promise.race(answers.slice(3))).toBe('too much private data in progress');
    disk.resolve();
    expect(await Promise.all(answers.slice(0, 3))).toEqual([null, null, null]);
    expect(await peer.send(large)).toBeNull();
    peer.persisted = Promise.reject(new Error('no space left'));
    expect(await peer.send(payload())).toBe('failed to store the private data: no space left');
  });
});
