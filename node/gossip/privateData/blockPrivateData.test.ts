import { describe, expect, it } from 'vitest';
import type { Signer } from '#fabric/crypto/sign.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockMaker } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope } from '#test/kit/channel/signedChannel.ts';
import { joinedPeer, reached } from '#test/kit/peer/joinedPeer.ts';
import { CHANNEL, orderers, org1, org2, stranger, transaction } from '#test/unit/commitNetwork.ts';
import { defineCollections, endorsedData, hashed, rwsetOf, txIdOf } from '#test/unit/privateDataBlocks.ts';
import type { ConnectedPeer } from '../messenger.ts';
import { privateDataForPeer, readPrivateData } from './blockPrivateData.ts';

const OURS = '_implicit_org_Org1MSP';

const connected = (signer: Signer, signedBy = signer): ConnectedPeer => {
  const data = Buffer.from('connection');
  return {
    pkiId: 'aa',
    mspId: signer.mspId,
    identity: signer.identity,
    address: '127.0.0.1:1',
    proof: { data, signature: signedBy.signSync(data) },
  };
};

describe('private data of a block for another peer', () => {
  it('sends only the collections that the other peer is a member of, and decodes them as they were committed', async () => {
    const maker = new BlockMaker(orderers.node);
    const genesis = maker.next([genesisEnvelope(CHANNEL, channelConfig([org1, org2], orderers))]);
    const collections = [
      { name: 'both', members: "OR('Org1MSP.member','Org2MSP.member')" },
      { name: 'own', members: "OR('Org1MSP.member')" },
    ];
    await using peer = await joinedPeer([genesis, maker.next([defineCollections(collections)])]);
    const channel = await peer.channels.join(BlockView.fromBytes(genesis));
    await reached(channel, 1);
    const envelope = transaction([
      { namespace: 'basic', collections: [hashed('both', 'a'), hashed('own', 'b'), hashed(OURS, 'c')] },
    ]);
    await channel.transientStore.persist(txIdOf(envelope), 2, endorsedData({ both: 'a', own: 'b', [OURS]: 'c' }));
    peer.sources.get(CHANNEL)?.add(maker.next([envelope]));
    await reached(channel, 2);

    const namesFor = async (asking: ConnectedPeer): Promise<readonly string[]> => {
      const data = readPrivateData(await privateDataForPeer(2, asking, channel));
      return data.flatMap((one) => one.collections.map(({ collection }) => collection));
    };
    expect(await namesFor(connected(org1.other))).toEqual([OURS, 'both', 'own']);
    expect(await namesFor(connected(org2.node))).toEqual(['both']);
    expect(await namesFor(connected(stranger.node))).toEqual([]);
    expect(await namesFor(connected(org1.other, org2.node))).toEqual([]);
    expect(await privateDataForPeer(1, connected(org1.other), channel)).toEqual([]);
    expect(readPrivateData(await privateDataForPeer(2, connected(org2.node), channel))).toEqual([
      { tx: 0, collections: [{ namespace: 'basic', collection: 'both', rwset: rwsetOf('a') }] },
    ]);
  });

  it('refuses private data that cannot be decoded', () => {
    expect(() => readPrivateData([Uint8Array.of(255)])).toThrow('gossip.PvtDataPayload');
    expect(() => readPrivateData([Uint8Array.of(0x12, 1, 255)])).toThrow('rwset.TxPvtReadWriteSet');
    expect(readPrivateData([])).toEqual([]);
  });
});
