import { hash } from 'node:crypto';
import { common, peer as protos } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { DeliverService } from '#node/deliver/deliverService.ts';
import { peerDeliver } from '#node/deliver/peerDeliver.ts';
import { seekEnvelope } from '#fabric/client/seekEnvelope.ts';
import { callContext, requestsOf } from '#test/kit/orderer/memoryChain.ts';
import { encodeTxPrivateData } from '#fabric/privateData/txPrivateRwset.ts';
import { privateNamespace } from '#fabric/state/namespaces.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import { BlockMaker } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope } from '#test/kit/channel/signedChannel.ts';
import { CHANNEL, org1, org2, orderers, put, transaction } from '#test/unit/commitNetwork.ts';
import { defineCollections, endorsedData, hashed, type TestCollection, txIdOf } from '#test/unit/privateDataBlocks.ts';
import { reached, joinedPeer } from '#test/kit/peer/joinedPeer.ts';
import type { JoinedChannelsOptions } from './joinedChannels.ts';

const OURS = '_implicit_org_Org1MSP';
const THEIRS = '_implicit_org_Org2MSP';

async function ownPeer(collections: readonly TestCollection[], options: Partial<JoinedChannelsOptions> = {}) {
  const maker = new BlockMaker(orderers.node);
  const first = maker.next([genesisEnvelope(CHANNEL, channelConfig([org1, org2], orderers))]);
  const missing: (readonly [block: number, collections: readonly string[]])[] = [];
  const tracer: Partial<Tracer> = {
    privateDataMissing: (_, { number }, all) => missing.push([number, all.map(({ collection }) => collection)]),
  };
  const peer = await joinedPeer([first, maker.next([defineCollections(collections)])], { ...options, tracer });
  const channel = await peer.channels.join(BlockView.fromBytes(first));
  await reached(channel, 1);
  return {
    peer,
    channel,
    missing,
    async block(...data: Uint8Array[]): Promise<void> {
      const { number } = maker;
      peer.sources.get(CHANNEL)?.add(maker.next(data));
      await reached(channel, number);
    },
    [Symbol.asyncDispose]: () => peer[Symbol.asyncDispose](),
  };
}

const wanted = (collection: string) => ({ tx: 0, namespace: 'basic', collection });

const kept = async (store: { ofTransaction(txId: string): AsyncIterable<unknown> }, txId: string): Promise<number> => {
  let count = 0;
  for await (const _ of store.ofTransaction(txId)) {
    count++;
  }
  return count;
};

describe('private data of a block', () => {
  it('takes private data from the transient store if this organisation is a collection member, and then removes it from that store', async () => {
    await using own = await ownPeer([
      { name: 'both', members: "OR('Org1MSP.member','Org2MSP.member')" },
      { name: 'theirs', members: "OR('Org2MSP.member')" },
    ]);
    const { channel } = own;
    const collections = [hashed('both', 'a'), hashed('theirs', 'b'), hashed(OURS, 'c'), hashed(THEIRS, 'd')];
    const envelope = transaction([{ namespace: 'basic', collections }]);
    const txId = txIdOf(envelope);
    await channel.transientStore.persist(txId, 2, Buffer.from('what is not private data'));
    await channel.transientStore.persist(txId, 2, endorsedData({ both: 'another', [OURS]: 'c' }));
    await channel.transientStore.persist(txId, 2, endorsedData({ both: 'a', theirs: 'b', [THEIRS]: 'd' }));
    await own.block(transaction([put('x')]), envelope);

    const values = await Promise.all(
      Object.entries({ both: 'a', theirs: 'b', [OURS]: 'c', [THEIRS]: 'd' }).map(async ([name, key]) => {
        const found = await channel.ledger.state.get(privateNamespace('basic', name), key);
        return found === null ? null : Buffer.from(found.value).toString();
      }),
    );
    expect(values).toEqual(['value of a', null, 'value of c', null]);
    expect(await channel.ledger.privateData.missing(10)).toEqual([]);
    await own.peer.restart();
    const again = own.peer.channels.channel(CHANNEL);
    expect(again === null ? -1 : await kept(again.transientStore, txId)).toBe(0);
  });

  it('records unavailable private data as missing, including older data once the organisation becomes a member', async () => {
    const theirs = { name: 'some', members: "OR('Org2MSP.member')" };
    await using own = await ownPeer([theirs]);
    await own.block(transaction([{ namespace: 'basic', collections: [hashed('some', 'a'), hashed(OURS, 'b')] }]));
    const { privateData } = own.channel.ledger;
    expect(await privateData.missing(10)).toEqual([{ block: 2, entries: [wanted(OURS)] }]);
    expect(own.missing).toEqual([[2, [OURS]]]);

    await own.block(defineCollections([{ ...theirs, members: "OR('Org1MSP.member','Org2MSP.member')" }], 2));
    expect(await privateData.missing(10)).toEqual([{ block: 2, entries: [wanted('some'), wanted(OURS)] }]);
  });

  it('does not stop the channel for undecodable private data, even if it matches the hash in the block', async () => {
    await using own = await ownPeer([]);
    const garbage = Uint8Array.of(255, 255);
    const collection = { name: OURS, keys: ['a'], privateHash: hash('sha256', garbage, 'buffer') };
    const namespaces = [{ namespace: 'basic', collections: [collection] }];
    const transactions = [transaction(namespaces), transaction(namespaces, { endorsers: [] })];
    const data = encodeTxPrivateData({
      tx: 0,
      collections: [{ namespace: 'basic', collection: OURS, rwset: garbage }],
    });
    for (const envelope of transactions) {
      const entry = new WireWriter().bytes(2, data).finish();
      await own.channel.transientStore.persist(txIdOf(envelope), 2, entry);
    }
    await own.block(...transactions);
    expect(own.missing).toEqual([[2, [OURS]]]);
    expect(own.peer.failures).toEqual([]);
  });

  it('stores the private data of a conflicting transaction for other peers, but does not change the state', async () => {
    await using own = await ownPeer([]);
    const reads = [{ key: 'x', version: { block: 1, tx: 0 } }];
    const conflicting = { namespace: 'basic', reads, collections: [hashed(OURS, 'a')] };
    const transactions = [transaction([conflicting]), transaction([{ ...conflicting, reads: [] }], { endorsers: [] })];
    for (const envelope of transactions) {
      await own.channel.transientStore.persist(txIdOf(envelope), 2, endorsedData({ [OURS]: 'a' }));
    }
    await own.block(...transactions);
    const { privateData, state } = own.channel.ledger;
    expect((await privateData.ofBlock(2)).map(({ tx }) => tx)).toEqual([0]);
    expect(await state.get(privateNamespace('basic', OURS), 'a')).toBeNull();
  });

  it.for([
    [1, 3],
    [2, 4],
  ] as const)(
    'removes private data that block 3 purges, with a purgeInterval of %i, once block %i is stored',
    async ([purgeInterval, due]) => {
      const audited: unknown[] = [];
      const audit = {
        removing: (_: string, { block }: { readonly block: number }, key: string) =>
          audited.push({ key, block, height: own.channel.ledger.blocks.height }),
        removed: (_: string, counts: object) => audited.push(counts),
      };
      await using own = await ownPeer([], { purging: { purgeInterval, audit } });
      const envelope = transaction([{ namespace: 'basic', collections: [hashed(OURS, 'a')] }]);
      await own.channel.transientStore.persist(txIdOf(envelope), 2, endorsedData({ [OURS]: 'a' }));
      await own.block(envelope);
      await own.block(transaction([{ namespace: 'basic', collections: [{ name: OURS, keys: [], purges: ['a'] }] }]));
      await own.block(transaction([put('x')]));
      await own.block(transaction([put('y')]));

      expect(audited).toEqual([
        { key: 'a', block: 2, height: due + 1 },
        { keys: 1, records: 1 },
      ]);
      const { privateData, state } = own.channel.ledger;
      expect(await privateData.keyOf('basic', OURS, hash('sha256', 'a', 'buffer'))).toBeNull();
      expect(await state.get(privateNamespace('basic', OURS), 'a')).toBeNull();
    },
  );

  it('drops private data that was never committed after the retention period', async () => {
    await using own = await ownPeer([], { transientRetention: 3 });
    await own.channel.transientStore.persist('never', 1, endorsedData({ [OURS]: 'a' }));
    for (let number = 2; number <= 6; number++) {
      await own.block(transaction([put(`key ${number}`)]));
    }
    const again = (await own.peer.restart()).channel(CHANNEL);
    expect(again === null ? -1 : await kept(again.transientStore, 'never')).toBe(0);
  });
});

describe('blocks for clients', () => {
  it('delivers blocks with only the private data that the client may read, or as filtered blocks', async () => {
    const collections = [
      { name: 'open', members: "OR('Org1MSP.member')" },
      { name: 'closed', members: "OR('Org1MSP.member')", memberOnlyRead: true },
    ];
    await using own = await ownPeer(collections);
    const event = new protos.ChaincodeEvent();
    event.setChaincodeId('basic');
    event.setEventName('Done');
    event.setPayload(Buffer.from('secret'));
    const envelope = transaction(
      [{ namespace: 'basic', collections: [hashed('open', 'a'), hashed('closed', 'b'), hashed(OURS, 'c')] }],
      { event: event.serializeBinary() },
    );
    await own.channel.transientStore.persist(
      txIdOf(envelope),
      2,
      endorsedData({ open: 'a', closed: 'b', [OURS]: 'c' }),
    );
    await own.block(envelope);

    const refusals: string[] = [];
    const access = {
      check: async (resource: string) => {
        refusals.push(resource);
      },
    };
    const deliver = peerDeliver(new DeliverService({}, { chains: own.peer.channels, tracer: NO_TRACER }), {
      access,
      ledger: (id) => own.peer.channels.channel(id)?.ledger ?? null,
    });
    const ask = async (method: string, signer = org1.client) => {
      const one = deliver.methods[method];
      const seek = await seekEnvelope({ channelId: CHANNEL, from: 2, to: 2 }, signer);
      const answers: protos.DeliverResponse[] = [];
      for await (const bytes of one?.kind === 'stream' ? one.handle(requestsOf(seek), callContext()) : []) {
        answers.push(protos.DeliverResponse.deserializeBinary(bytes));
      }
      expect(answers.at(-1)?.getStatus()).toBe(common.Status.SUCCESS);
      return answers[0];
    };
    const names = async (signer: typeof org1.client) => {
      const map = (await ask('DeliverWithPrivateData', signer))?.getBlockAndPrivateData()?.getPrivateDataMapMap();
      const sets = map?.get(0)?.getNsPvtRwsetList() ?? [];
      return sets.flatMap((one) => one.getCollectionPvtRwsetList().map((set) => set.getCollectionName()));
    };
    expect(await names(org1.client)).toEqual([OURS, 'closed', 'open']);
    expect(await names(org2.client)).toEqual([OURS, 'open']);

    const filtered = (await ask('DeliverFiltered'))?.getFilteredBlock();
    const [only] = filtered?.getFilteredTransactionsList() ?? [];
    expect([filtered?.getNumber(), filtered?.getChannelId(), only?.getTxid()]).toEqual([2, CHANNEL, txIdOf(envelope)]);
    expect(only?.getTxValidationCode()).toBe(protos.TxValidationCode.VALID);
    const [told] = only?.getTransactionActions()?.getChaincodeActionsList() ?? [];
    expect(told?.getChaincodeEvent()?.toObject()).toMatchObject({
      chaincodeId: 'basic',
      eventName: 'Done',
      payload: '',
    });
    expect((await ask('Deliver'))?.getBlock()?.getHeader()?.getNumber()).toBe(2);
    expect(new Set(refusals)).toEqual(new Set(['event/Block', 'event/FilteredBlock']));
  });
});
