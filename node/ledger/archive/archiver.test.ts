import { existsSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { BlockPipeline } from '#node/commit/blockPipeline.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { generatedChain, generatedTxId } from '#test/kit/blocks/generatedChain.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { MemoryObjects } from '#test/kit/s3/memoryObjects.ts';
import { testArchiver } from '#test/kit/s3/testArchiver.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { until } from '#test/kit/until.ts';
import { commitAll, stateOf } from '#test/unit/commitBlocks.ts';
import { CHANNEL, MAJORITY, ownChannel, put, transaction } from '#test/unit/commitNetwork.ts';
import { hashed } from '#test/unit/privateDataBlocks.ts';
import { openGoLedger } from '#fabric/blockFiles/goLedger.ts';
import { keyHistory } from '../history/keyHistory.ts';
import { PeerLedger, type PeerLedgerOptions } from '../peerLedger.ts';
import { snapshotFolder } from '../snapshots/exportSnapshot.ts';
import { hashedNamespace } from '#fabric/state/namespaces.ts';
import { ChunkReader } from './chunkReader.ts';
import { fetchSnapshot, restoreBlockFiles } from './restore.ts';

/** Creates twelve blocks that exist only in the block files: three per file, or one per file if it is larger than `fileBytes`. */
async function generated(store = new MemoryObjects(), { envelopeBytes = 1000, fileBytes = 7000 } = {}) {
  const folder = temporaryFolder();
  const blockFiles = { archive: new ChunkReader(store), maxFileBytes: fileBytes };
  const ledger = await PeerLedger.open({ folder: folder.path, channelId: 'generated', blockFiles });
  const chain = generatedChain(12, { transactions: 2, envelopeBytes });
  for (const block of chain) {
    await ledger.blocks.append(block);
  }
  const files = ledger.blocks.files.folder;
  return {
    store,
    archive: { store, prefix: 'net/' },
    ledger,
    chain,
    folder: folder.path,
    files,
    local: () => readdirSync(files).flatMap((name) => (/\d$/.test(name) ? [Number(name.slice(-6))] : [])),
    async [Symbol.asyncDispose]() {
      await ledger.close();
      folder.remove();
    },
  };
}

/** Valid blocks, each in a file of its own. Private data of the collection `few` expires after three blocks. */
async function validated(options: Pick<PeerLedgerOptions, 'checkpoints'> & { state?: 'memory' } = {}) {
  const channel = await ownChannel({ state: options.state ?? 'leveldb' }, [
    { name: 'basic', policy: MAJORITY, collections: [{ name: 'few', blockToLive: 3 }] },
  ]);
  await channel.ledger.close();
  const store = new MemoryObjects();
  const open = () =>
    PeerLedger.open({
      ...options,
      folder: channel.folder,
      channelId: CHANNEL,
      blockFiles: { archive: new ChunkReader(store), maxFileBytes: 1 },
    });
  const ledger = await open();
  const pipeline = await BlockPipeline.open({}, { ledger });
  return {
    store,
    archive: { store, prefix: '' },
    ledger,
    open,
    folder: channel.folder,
    block: (envelope: Uint8Array) => channel.maker.next([envelope]),
    commit: (...envelopes: Uint8Array[]) =>
      commitAll(
        pipeline,
        envelopes.map((one) => channel.maker.next([one])),
      ),
    async [Symbol.asyncDispose]() {
      await ledger.close();
      await channel[Symbol.asyncDispose]();
    },
  };
}

const puts = (...keys: string[]) => keys.map((key) => transaction([put(key)]));
const hex = (blocks: readonly (Pick<BlockView, 'bytes'> | null | undefined)[]) =>
  blocks.map((block) => Buffer.from(block?.bytes ?? []).toString('hex'));

function damage(store: MemoryObjects, key: string): void {
  store.objects.set(
    key,
    (store.objects.get(key) as Uint8Array).map((byte, at) => (at === 200 ? ~byte : byte)),
  );
}

describe('the archiver of block files', () => {
  it('uploads closed block files, deletes the oldest local copies beyond the size limit, and still serves their blocks', async () => {
    await using own = await generated();
    const first = readFileSync(join(own.files, 'blockfile_000000'));
    const localBytes = statSync(join(own.files, 'blockfile_000002')).size;
    expect(await testArchiver(own.ledger, own.archive, { localBytes }).pass()).toBe(true);
    expect([own.store.objects.size, own.local()]).toEqual([3, [2, 3]]);
    const [[key, bytes] = []] = own.store.objects;
    expect(key).toMatch(/^net\/generated\/blocks\/0{12}-0{11}2-[0-9a-f]{64}$/);
    expect(first.equals(bytes as Uint8Array)).toBe(true);

    const { blocks } = own.ledger;
    blocks['cache'].clear();
    expect(hex([await blocks.envelope(4, 1)])).toEqual(hex([own.chain[4]?.envelopes[1]]));
    expect(hex(await Array.fromAsync(blocks.iterate(0)))).toEqual(hex(own.chain));
  });

  it('deletes no local file while the object store is down, reports the outage, and resumes afterwards', async () => {
    await using own = await generated();
    const { pass, health } = testArchiver(own.ledger, own.archive);
    own.store.isDown = true;
    expect([await pass(), health.reason, own.local()]).toEqual([
      false,
      'object storage: connection refused',
      [0, 1, 2, 3],
    ]);
    own.store.isDown = false;
    expect([await pass(), health.reason, own.local()]).toEqual([true, null, [3]]);
  });

  it('uploads a lost object again before it deletes the local file, and keeps both file and object if their bytes differ', async () => {
    await using own = await generated();
    await testArchiver(own.ledger, own.archive, { localBytes: Infinity }).pass();
    const [changed = '', lost = ''] = own.store.objects.keys();
    damage(own.store, changed);
    const damaged = own.store.objects.get(changed);
    own.store.objects.delete(lost);

    const { pass, health, clock } = testArchiver(own.ledger, own.archive);
    expect([await pass(), await pass(), own.local()]).toEqual([false, true, [0, 3]]);
    expect(health.reason).toContain(`${changed} does not have the expected bytes`);
    expect([own.store.objects.get(changed), own.store.objects.has(lost)]).toEqual([damaged, true]);

    own.store.objects.delete(changed);
    await clock.run(10_000);
    expect([await pass(), health.reason, own.local()]).toEqual([true, null, [3]]);
  });

  it.each([
    ['before', 'is damaged at byte 0', 2],
    ['after', 'has changed since it was copied', 3],
  ])('neither uploads nor deletes a file that was damaged %s its upload', async (when, reason, objects) => {
    await using own = await generated();
    if (when === 'after') {
      await testArchiver(own.ledger, own.archive, { localBytes: Infinity }).pass();
    }
    const path = join(own.files, 'blockfile_000000');
    writeFileSync(path, readFileSync(path).fill(0, 500, 510));
    const { pass, health } = testArchiver(own.ledger, own.archive);
    expect([await pass(), await pass(), own.local(), own.store.objects.size]).toEqual([false, true, [0, 3], objects]);
    expect(health.reason).toContain(reason);
  });

  it('keeps two chains apart that share a channel name and a prefix', async () => {
    await using one = await generated();
    await using other = await generated(one.store, { envelopeBytes: 1001 });
    for (const { ledger, archive } of [one, other]) {
      await testArchiver(ledger, archive).pass();
    }
    expect(one.store.objects.size).toBe(6);
    for (const { folder, chain, store } of [one, other]) {
      const reader = await (await openGoLedger(folder, new ChunkReader(store))).open('generated');
      expect(hex(await Array.fromAsync(reader.iterate()))).toEqual(hex(chain));
      await reader.close();
    }
  });
});

describe('a ledger with dropped block files', () => {
  it('opens the ledger read-only without the object store, and reads from the store only blocks that have no local copy', async () => {
    await using own = await generated();
    await testArchiver(own.ledger, own.archive).pass();
    const without = await (await openGoLedger(own.folder)).open('generated');
    expect([without.height, (await without.byNumber(11))?.number, without.chainBreaks]).toEqual([12, 11, []]);
    await expect(without.byNumber(4)).rejects.toThrow(/blocks 3 to 5 of .* are only in object storage/);
    await without.close();

    const reader = await (await openGoLedger(own.folder, new ChunkReader(own.store))).open('generated');
    own.store.reads = 0;
    expect([(await reader.byNumber(4))?.number, own.store.reads]).toEqual([4, 1]);
    expect((await reader.byHash((own.chain[7] as BlockView).hash))?.number).toBe(7);
    expect(await reader.byTxId(generatedTxId(1, 1))).toMatchObject({ block: 1, index: 1 });
    await reader.close();
  });

  it('reads a block of several chunks, and refuses a changed chunk', async () => {
    await using own = await generated(undefined, { envelopeBytes: 600_000 });
    await testArchiver(own.ledger, own.archive).pass();
    const [key = ''] = own.store.objects.keys();
    damage(own.store, key);
    expect((await own.ledger.blocks.byNumber(1))?.dataHashMatches).toBe(true);
    await expect(own.ledger.blocks.byNumber(0)).rejects.toMatchObject({ code: 'mismatch' });
    await expect(restoreBlockFiles(own.store, own.files)).rejects.toMatchObject({ code: 'mismatch' });
    expect(own.local()).toEqual([11]);
  });

  it('restores block files from the object store, and refuses to open a ledger whose last file is missing', async () => {
    await using own = await generated();
    const before = readFileSync(join(own.files, 'blockfile_000001'));
    await testArchiver(own.ledger, own.archive).pass();
    expect([await restoreBlockFiles(own.store, own.files), own.local()]).toEqual([3, [0, 1, 2, 3]]);
    expect(readFileSync(join(own.files, 'blockfile_000001')).equals(before)).toBe(true);
    rmSync(join(own.files, 'blockfile_000002'));
    rmSync(join(own.files, 'blockfile_000003'));
    await expect((await openGoLedger(own.folder)).open('generated')).rejects.toMatchObject({ code: 'missing_file' });
  });

  it('expires the private data of a block without a local copy, and restarts, while the object store is down', async () => {
    await using own = await validated();
    await own.commit(transaction([{ namespace: 'basic', collections: [hashed('few', 'secret')] }]), ...puts('a'));
    await testArchiver(own.ledger, own.archive).pass();
    own.store.isDown = true;
    await own.ledger.close();
    await using again = await own.open();
    await expect(again.blocks.byNumber(2)).rejects.toMatchObject({ code: 'unavailable' });
    const hashes = async () => (await again.state.page(hashedNamespace('basic', 'few'), '', '', 0)).entries.length;
    const pipeline = await BlockPipeline.open({}, { ledger: again });
    await commitAll(pipeline, puts('b', 'c').map(own.block));
    expect(await hashes()).toBe(1);
    await commitAll(pipeline, puts('d').map(own.block));
    expect(await hashes()).toBe(0);
  });

  it('rebuilds the index, state and history from the object store', async () => {
    await using own = await validated();
    await own.commit(...puts('a', 'b', 'a', 'c'));
    await testArchiver(own.ledger, own.archive).pass();
    const state = await stateOf(own.ledger);
    await own.ledger.close();
    for (const name of ['chains/index', 'ftlState', 'ftlHistory']) {
      rmSync(join(own.folder, name), { recursive: true });
    }
    own.store.isDown = true;
    await expect(own.open()).rejects.toMatchObject({ code: 'unavailable' });
    own.store.isDown = false;
    await using again = await own.open();
    expect(await stateOf(again)).toEqual(state);
    const writes = await Array.fromAsync(keyHistory(again.history!, again.blocks, 'basic', 'a'));
    expect(writes.map(({ height }) => height.block)).toEqual([4, 2]);
  });

  it('keeps blocks on the local disk until a checkpoint of the in-memory state covers them', async () => {
    const clock = new VirtualClock();
    await using own = await validated({ state: 'memory', checkpoints: { clock } });
    await own.commit(...puts('a', 'b'));
    const { pass } = testArchiver(own.ledger, own.archive);
    const local = () => [0, 1].map((file) => existsSync(own.ledger.blocks.files.path(file)));
    await pass();
    expect(local()).toEqual([false, true]);
    await clock.run(60_000);
    await until(() => own.ledger.replayFrom === 3);
    await pass();
    expect(local()).toEqual([false, false]);
  });
});

describe('the archiver of snapshots', () => {
  it('keeps only the newest snapshot locally, and checks a download against the trusted hash', async () => {
    await using own = await validated();
    const snapshots = join(own.folder, 'snapshots');
    const older = await own.ledger.snapshot(snapshotFolder(snapshots, CHANNEL, 1));
    await own.commit(...puts('a'));
    await own.ledger.snapshot(snapshotFolder(snapshots, CHANNEL, 2));
    expect(await testArchiver(own.ledger, own.archive, { snapshots }).pass()).toBe(true);
    expect(readdirSync(join(snapshots, 'completed', CHANNEL))).toEqual(['2']);

    const wanted = { channelId: CHANNEL, hash: older.snapshot_hash };
    const [good, bad] = [join(own.folder, 'good'), join(own.folder, 'bad')];
    expect(await fetchSnapshot(own.archive, wanted, good)).toEqual(older);
    await expect(fetchSnapshot(own.archive, { ...wanted, commitHash: '00' }, bad)).rejects.toMatchObject({
      code: 'missing',
    });
    damage(own.store, [...own.store.objects.keys()].find((key) => key.endsWith('public_state.data')) as string);
    await expect(fetchSnapshot(own.archive, wanted, bad)).rejects.toMatchObject({ code: 'wrong_hash' });
    expect(readdirSync(own.folder).filter((name) => name.startsWith('bad'))).toEqual([]);
  });
});
