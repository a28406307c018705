import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { NO_LOG } from '#node/chaincode/chaincodeLog.ts';
import { ChunkReader } from '#node/ledger/archive/chunkReader.ts';
import { restoreBlockFiles } from '#node/ledger/archive/restore.ts';
import { readFormerHeight } from '#node/ledger/blocks/formerHeight.ts';
import { keyHistory } from '#node/ledger/history/keyHistory.ts';
import { BlockMaker } from '#test/kit/blocks/signedBlocks.ts';
import { channelConfig, genesisEnvelope } from '#test/kit/channel/signedChannel.ts';
import { joinedPeer, reached } from '#test/kit/peer/joinedPeer.ts';
import { privateWrites } from '#test/kit/peer/privateWrites.ts';
import { MemoryObjects } from '#test/kit/s3/memoryObjects.ts';
import { testArchiver } from '#test/kit/s3/testArchiver.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { stateOf } from '#test/unit/commitBlocks.ts';
import { CHANNEL, org1, org2, orderers, put, transaction } from '#test/unit/commitNetwork.ts';
import { defineCollections, endorsedData, hashed, txIdOf } from '#test/unit/privateDataBlocks.ts';
import type { JoinedChannel } from '../joinedChannel.ts';
import type { JoinedChannelsOptions } from '../joinedChannels.ts';
import { LedgerFolders } from '../ledgerFolders.ts';
import { lockLedgers } from './ledgerLock.ts';
import { type Maintenance, maintain } from './maintenance.ts';
import { completePlan } from './plan.ts';
import { RebuildGate } from './rebuildGate.ts';

const members = "OR('Org1MSP.member')";
const writing = (collections: readonly ReturnType<typeof hashed>[]) => transaction([{ ...put('a'), collections }]);
/** Blocks 0 to 5. The peer has all private data except for block 5. The data of the collection `brief` expires with block 4. */
const ENVELOPES = [
  genesisEnvelope(CHANNEL, channelConfig([org1, org2], orderers)),
  defineCollections([
    { name: 'kept', members },
    { name: 'brief', members, blockToLive: 1 },
  ]),
  writing([hashed('brief', 'b'), hashed('kept', 'k2')]),
  writing([hashed('kept', 'k3')]),
  writing([hashed('kept', 'k4')]),
  writing([hashed('kept', 'k5')]),
];
const PRIVATE = { 2: { brief: 'b', kept: 'k2' }, 3: { kept: 'k3' }, 4: { kept: 'k4' } };
const HEIGHT = ENVELOPES.length;
const ROLLBACK = { name: 'rollback', channelId: CHANNEL, block: 2 } as const;

function chainOf(envelopes: readonly Uint8Array[]): Uint8Array[] {
  const maker = new BlockMaker(orderers.node);
  return envelopes.map((one) => maker.next([one]));
}
const BLOCKS = chainOf(ENVELOPES);

/** A peer with all blocks. After a restart it gets no further blocks until `deliver` is called. */
async function fullPeer(options: Pick<JoinedChannelsOptions, 'state' | 'blockFiles'> = {}) {
  const onMissingPrivateData = vi.fn<() => void>();
  const peer = await joinedPeer([], options, { onMissingPrivateData });
  const folders = new LedgerFolders(peer.folder);
  const modules = { folders, log: NO_LOG, hasArchive: false, dropRemoteState: async () => {} };
  const channel = () => peer.channels.channel(CHANNEL) as JoinedChannel;
  const deliver = async (blocks = BLOCKS): Promise<void> => {
    peer.sources.get(CHANNEL)?.add(...blocks);
    await reached(channel(), blocks.length - 1);
  };
  await peer.channels.join(BlockView.fromBytes(BLOCKS[0]!));
  for (const [block, data] of Object.entries(PRIVATE)) {
    await channel().transientStore.persist(txIdOf(ENVELOPES[Number(block)]!), 2, endorsedData(data));
  }
  await deliver();
  return {
    peer,
    folders,
    modules,
    channel,
    deliver,
    onMissingPrivateData,
    async run(command: Maintenance, hasArchive = false): Promise<void> {
      await peer.channels.close();
      await maintain(command, { ...modules, hasArchive });
    },
    async contents() {
      const { ledger } = channel();
      return {
        state: await stateOf(ledger),
        commitHash: ledger.commitHash,
        missing: await ledger.privateData.missing(10),
        history: (await Array.fromAsync(keyHistory(ledger.history!, ledger.blocks, 'basic', 'a'))).length,
      };
    },
    [Symbol.asyncDispose]: () => peer[Symbol.asyncDispose](),
  };
}

describe.each(['leveldb', 'memory'] as const)('with the state in %s', (state) => {
  it.each([
    [{ name: 'reset' }, 1, HEIGHT],
    [ROLLBACK, 3, HEIGHT],
    [{ name: 'rebuild-dbs' }, HEIGHT, 0],
  ] as const)('rebuilds the same ledger and private data after %j', async (command, height, formerHeight) => {
    await using own = await fullPeer({ state, blockFiles: { maxFileBytes: 2 * BLOCKS[3]!.length + 1000 } });
    const before = await own.contents();
    expect(before.state.filter((line) => line.includes('$$p'))).toHaveLength(3);
    await own.run(command);
    expect(await readFormerHeight(own.folders.blockFiles(CHANNEL))).toBe(formerHeight);
    own.onMissingPrivateData.mockClear();
    await own.peer.restart();
    expect(own.channel().height).toBe(height);
    expect(await own.channel().hasTransaction(txIdOf(ENVELOPES[3]!))).toBe(height > 3);
    await own.deliver();
    expect(await own.contents()).toEqual(before);
    expect([own.peer.failures, own.onMissingPrivateData.mock.calls]).toEqual([[], []]);
  });
});

describe('after a rollback', () => {
  it('the rebuild gate stays closed until the greatest former height is reached, even after a second rollback', async () => {
    await using own = await fullPeer();
    await own.run(ROLLBACK);
    await own.run({ name: 'reset' });
    const gate = await RebuildGate.open(own.folders, NO_LOG);
    (await own.peer.restart()).forEachOpen((channel) => gate.watch(channel));
    await own.deliver(BLOCKS.slice(0, -1));
    expect(gate.isClosed).toBe(true);
    own.peer.sources.get(CHANNEL)?.add(BLOCKS.at(-1)!);
    await expect.poll(() => gate.isClosed).toBe(false);
    expect(await readFormerHeight(own.folders.blockFiles(CHANNEL))).toBe(0);
  });

  it('replacement blocks do not get the private data of the blocks that they replace', async () => {
    await using own = await fullPeer();
    await own.run(ROLLBACK);
    await own.peer.restart();
    const others = [writing([hashed('kept', 'other')]), ENVELOPES[4]!, transaction([put('b')])];
    await own.deliver(chainOf([...ENVELOPES.slice(0, 3), ...others]));
    const { state, missing } = await own.contents();
    expect(state.filter((line) => line.includes('$$p')).map((line) => JSON.parse(line)[1])).toEqual(['k2', 'k4']);
    expect(missing).toEqual([{ block: 3, entries: [{ tx: 0, namespace: 'basic', collection: 'kept' }] }]);
    expect(await own.channel().ledger.privateData.ofBlock(3)).toEqual([]);
  });

  it('a write set keeps the keys that were not purged, and an earlier purge does not undo a later one', async () => {
    await using own = await fullPeer();
    const { privateData } = own.channel().ledger;
    const rwset = privateWrites({ x: 'value of x', y: 'value of y' });
    const both = writing([{ name: 'kept', keys: ['x', 'y'], privateHash: hash('sha256', rwset, 'buffer') }]);
    const block = BlockView.fromBytes(chainOf([...ENVELOPES, both]).at(-1)!);
    const place = { tx: 0, namespace: 'basic', collection: 'kept' };
    const purge = { ...place, keyHash: hash('sha256', 'x', 'buffer') };
    await privateData.commit(HEIGHT, [{ tx: 0, collections: [{ ...place, rwset }] }], []);
    // The purged key leaves the database with block 100.
    for (let number = HEIGHT + 1; number <= 100; number++) {
      await privateData.commit(number, [], [], number === 50 ? [purge] : []);
    }
    await privateData.recommit(block, [{ ...place, eligible: true }], [purge]);
    const [stored] = await privateData.ofBlock(HEIGHT);
    expect(Buffer.from(stored!.collections[0]!.rwset)).toEqual(Buffer.from(privateWrites({ y: 'value of y' })));
    expect((await privateData.missing(10)).map((one) => one.block)).toEqual([5]);
    expect(await privateData.wasPurged({ ...place, block: 40 }, purge.keyHash)).toBe(true);
  });
});

it('a paused channel is not opened, cannot be joined, and does not close the rebuild gate until it is resumed', async () => {
  await using own = await fullPeer();
  await own.run({ name: 'pause', channelId: CHANNEL });
  await own.run(ROLLBACK);
  expect((await own.peer.restart()).list()).toEqual([]);
  await expect(own.peer.channels.join(BlockView.fromBytes(BLOCKS[0]!))).rejects.toThrow('with state [INACTIVE]');
  expect((await RebuildGate.open(own.folders, NO_LOG)).isClosed).toBe(false);
  await own.run({ name: 'resume', channelId: CHANNEL });
  expect((await RebuildGate.open(own.folders, NO_LOG)).isClosed).toBe(true);
  expect((await own.peer.restart()).list()).toEqual([CHANNEL]);
});

it('unjoin leaves no file of the channel, which can be joined again', async () => {
  await using own = await fullPeer({ state: 'memory' });
  await own.run({ name: 'pause', channelId: CHANNEL });
  await own.run({ name: 'unjoin', channelId: CHANNEL });
  expect(readdirSync(own.peer.folder, { recursive: true }).filter((path) => path.includes(CHANNEL))).toEqual([]);
  await (await own.peer.restart()).join(BlockView.fromBytes(BLOCKS[0]!));
  await own.deliver();
  expect((await own.contents()).missing.map(({ block }) => block)).toEqual([5, 4, 3, 2]);
});

it('rebuild-dbs repairs a damaged block index', async () => {
  await using own = await fullPeer();
  await own.peer.channels.close();
  writeFileSync(join(own.folders.ledgers, 'chains', 'index', CHANNEL, 'CURRENT'), 'damaged');
  await own.run({ name: 'rebuild-dbs' });
  expect((await own.peer.restart()).channel(CHANNEL)?.height).toBe(HEIGHT);
});

describe('a command that was interrupted', () => {
  it.each(['repetition', 'start'])('completes an interrupted command at the next %s', async (way) => {
    await using own = await fullPeer({ blockFiles: { maxFileBytes: 1 } });
    const before = await own.contents();
    // A folder cannot be removed like a file, so the command fails between two block files.
    const obstacle = join(own.folders.blockFiles(CHANNEL), 'blockfile_000004.partial');
    mkdirSync(obstacle);
    await expect(own.run(ROLLBACK)).rejects.toThrow(`peer node rollback -c ${CHANNEL} -b 2 is incomplete`);
    rmSync(obstacle, { recursive: true });
    await (way === 'start' ? completePlan(own.modules) : own.run(ROLLBACK));
    expect(await completePlan(own.modules)).toBeNull();
    expect((await own.peer.restart()).channel(CHANNEL)?.height).toBe(3);
    await own.deliver();
    expect(await own.contents()).toEqual(before);
  });
});

describe('a command changes nothing', () => {
  it('changes nothing while a channel is open or the lock is held', async () => {
    await using own = await fullPeer();
    await expect(maintain({ name: 'reset' }, own.modules)).rejects.toMatchObject({ code: 'in_use' });
    {
      await using _ = await lockLedgers(own.folders);
      await expect(own.run({ name: 'reset' })).rejects.toMatchObject({ code: 'in_use' });
    }
    expect((await own.peer.restart()).channel(CHANNEL)?.height).toBe(HEIGHT);
  });

  it('changes nothing if the command names an unknown channel or block, or has nothing to upgrade', async () => {
    await using own = await fullPeer();
    await expect(own.run({ ...ROLLBACK, block: 5 })).rejects.toThrow('less than the biggest block number [5]');
    await expect(own.run({ ...ROLLBACK, channelId: '../x' })).rejects.toThrow('ledgerID [../x] does not exist');
    await expect(own.run({ name: 'unjoin', channelId: '..' })).rejects.toMatchObject({ code: 'no_channel' });
    await expect(own.run({ name: 'upgrade-dbs' })).rejects.toMatchObject({ code: 'up_to_date' });
    expect((await own.peer.restart()).channel(CHANNEL)?.height).toBe(HEIGHT);
  });

  it('changes nothing if the state of a channel came from a snapshot', async () => {
    await using own = await fullPeer();
    using snapshots = temporaryFolder();
    await own.channel().ledger.snapshot(join(snapshots.path, 'one'));
    await own.run({ name: 'unjoin', channelId: CHANNEL });
    await (await own.peer.restart()).joinBySnapshot(join(snapshots.path, 'one'));
    await own.peer.channels.snapshotJoined();
    for (const command of [{ name: 'reset' }, { name: 'rebuild-dbs' }, ROLLBACK] as const) {
      await expect(own.run(command)).rejects.toThrow(`channel(s) [${CHANNEL}] that were bootstrapped from snapshot`);
    }
    expect((await own.peer.restart()).channel(CHANNEL)?.height).toBe(HEIGHT);
  });
});

it('block files in object storage are read for a rebuild, but must be restored before blocks are removed', async () => {
  const store = new MemoryObjects();
  await using own = await fullPeer({ blockFiles: { archive: new ChunkReader(store), maxFileBytes: 1 } });
  const before = await own.contents();
  await testArchiver(own.channel().ledger, { store, prefix: '' }).pass();
  const files = own.folders.blockFiles(CHANNEL);
  expect(existsSync(join(files, 'blockfile_000002'))).toBe(false);
  await expect(own.run({ name: 'rebuild-dbs' })).rejects.toMatchObject({ code: 'archived' });
  await own.run({ name: 'rebuild-dbs' }, true);
  await own.peer.restart();
  expect(await own.contents()).toEqual(before);

  await expect(own.run(ROLLBACK, true)).rejects.toThrow('ftl ledger archive restore');
  await restoreBlockFiles(store, files);
  await own.run(ROLLBACK, true);
  expect(readdirSync(files).toSorted().at(-1)).toBe('blockfile_000002');
  await own.peer.restart();
  await own.deliver();
  expect(await own.contents()).toEqual(before);
});
