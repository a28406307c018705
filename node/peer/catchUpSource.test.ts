import { hash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { CommittedBlock } from '#node/commit/blockStages.ts';
import { ChunkReader } from '#node/ledger/archive/chunkReader.ts';
import { blockKey } from '#node/ledger/archive/objectKeys.ts';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { OBJECT_STORAGE } from '#node/tracing/party.ts';
import { BlockMaker } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope } from '#test/kit/channel/signedChannel.ts';
import { joinedPeer, ListSource, reached } from '#test/kit/peer/joinedPeer.ts';
import { MemoryObjects } from '#test/kit/s3/memoryObjects.ts';
import { testArchiver } from '#test/kit/s3/testArchiver.ts';
import { until } from '#test/kit/until.ts';
import { CHANNEL, org1, org2, orderers, put, transaction } from '#test/unit/commitNetwork.ts';
import { defineCollections } from '#test/unit/privateDataBlocks.ts';
import { CatchUpSource } from './catchUpSource.ts';
import type { JoinedChannel } from './joinedChannel.ts';

const GENESIS = genesisEnvelope(CHANNEL, channelConfig([org1, org2], orderers));

/** Eight blocks after the same genesis block, different on each call. */
function newChain(): readonly Uint8Array[] {
  const maker = new BlockMaker(orderers.node);
  const envelopes = [GENESIS, defineCollections([]), ...Array.from('abcdef', (key) => transaction([put(key)]))];
  return envelopes.map((envelope) => maker.next([envelope]));
}
const CHAIN = newChain();

function bucketWith(...files: readonly (readonly Uint8Array[])[]): MemoryObjects {
  const store = new MemoryObjects();
  for (const file of files) {
    const views = file.map((bytes) => BlockView.fromBytes(bytes));
    const bytes = Buffer.concat(views.map((view) => encodeRecord(view).record));
    const named = { first: views[0]?.number ?? 0, last: views.at(-1)?.number ?? 0, sha256: hash('sha256', bytes) };
    store.objects.set(blockKey({ store, prefix: '' }, CHANNEL, named), bytes);
  }
  return store;
}

/** A new peer whose network has blocks 0 and 1 so far. */
async function newPeer(store: MemoryObjects) {
  const [commits, skipped, networks]: [CommittedBlock[], string[], ListSource[]] = [[], [], []];
  const peer = await joinedPeer(
    [],
    { tracer: { commit: (block) => commits.push(block) } },
    {
      sources: (chain) => {
        networks.push(new ListSource(chain, CHAIN.slice(0, 2)));
        return new CatchUpSource({
          channel: chain as JoinedChannel,
          archive: { store, prefix: '' },
          network: networks[0] as ListSource,
          onCommitted() {},
          onSkipped: (_, reason) => skipped.push(reason),
        });
      },
    },
  );
  const channel = await peer.channels.join(BlockView.fromBytes(CHAIN[0] as Uint8Array));
  const network = networks[0] as ListSource;
  return {
    channel,
    network,
    skipped,
    commits,
    /** Gives the network the whole chain. @returns the blocks that came from the bucket */
    async finish(): Promise<readonly number[]> {
      network.add(...CHAIN.slice(2));
      await reached(channel, 7);
      expect(commits.map((block) => block.hash)).toEqual(CHAIN.map((bytes) => BlockView.fromBytes(bytes).hash));
      expect([peer.failures, network.rejected]).toEqual([[], []]);
      return commits.filter(({ sender }) => sender === OBJECT_STORAGE).map(({ number }) => number);
    },
    [Symbol.asyncDispose]: () => peer[Symbol.asyncDispose](),
  };
}

function withMetadata(number: number, index: number, bytes: Uint8Array): Uint8Array {
  const view = BlockView.fromBytes(CHAIN[number] as Uint8Array);
  return view.withMetadata(
    Array.from({ length: 5 }, (_, at) => (at === index ? bytes : (view.metadata[at] ?? Uint8Array.of()))),
  ).bytes;
}

describe('a new peer with a bucket', () => {
  it('takes block 1 from the network, the next blocks from overlapping objects, and the rest from the network', async () => {
    await using own = await newPeer(bucketWith(CHAIN.slice(0, 4), CHAIN.slice(3, 6)));
    await reached(own.channel, 5);
    expect([await own.finish(), own.skipped]).toEqual([[2, 3, 4, 5], []]);
  });

  it('computes validation codes itself, ignoring the codes stored in the bucket', async () => {
    await using own = await newPeer(bucketWith([withMetadata(2, 2, Uint8Array.of(11))]));
    await reached(own.channel, 2);
    expect(own.commits[2]?.transactions.map(({ codeName }) => codeName)).toEqual(['VALID']);
  });

  it('skips an object with a block that no orderer signed, without blaming the network', async () => {
    const unsigned = withMetadata(3, 0, Uint8Array.of());
    await using own = await newPeer(bucketWith([CHAIN[2] as Uint8Array, unsigned, CHAIN[4] as Uint8Array]));
    await until(() => own.skipped.length > 0);
    expect(await own.finish()).toEqual([2]);
  });

  it('skips the blocks of an earlier network with the same genesis block and orderers', async () => {
    await using own = await newPeer(bucketWith(newChain()));
    await until(() => own.skipped.length > 0);
    expect([await own.finish(), own.skipped]).toEqual([[], ['its block 2 belongs to another chain']]);
  });

  it('skips a damaged object, and uses another with the same blocks', async () => {
    const store = bucketWith(CHAIN.slice(0, 4), CHAIN.slice(1, 4));
    store.objects.values().next().value?.fill(0, 100, 200);
    await using own = await newPeer(store);
    await reached(own.channel, 3);
    expect([await own.finish(), own.skipped]).toEqual([[2, 3], [expect.stringContaining('expected bytes')]]);
  });

  it('uses the network while the store does not answer', async () => {
    const store = bucketWith(CHAIN);
    store.probe = () => new Promise(() => {});
    await using own = await newPeer(store);
    expect(await own.finish()).toEqual([]);
  });
});

it('opens a channel whose recovery needs archived blocks once the object store is back', async () => {
  const store = new MemoryObjects();
  const blockFiles = { archive: new ChunkReader(store), maxFileBytes: 1 };
  await using peer = await joinedPeer(CHAIN, { blockFiles, retryMs: 5 });
  const channel = await peer.channels.join(BlockView.fromBytes(CHAIN[0] as Uint8Array));
  await reached(channel, 7);
  await testArchiver(channel.ledger, { store, prefix: '' }).pass();
  await peer.channels.close();
  rmSync(join(peer.folder, 'ledgersData', 'ftlHistory'), { recursive: true });
  store.isDown = true;
  await peer.restart();
  expect([peer.channels.list(), peer.failures[0]]).toMatchObject([[], { code: 'unavailable' }]);
  store.isDown = false;
  await until(() => peer.channels.channel(CHANNEL)?.height === 8);
});
