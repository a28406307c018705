import { appendFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { pack } from 'tar-stream';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { encodeRecord } from '#fabric/blockFiles/blockRecord.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { importAll } from '../importAll.ts';
import { inspectFiles } from '../report/inspectFiles.ts';
import { changedBlock, changedHeader, ordererCopy } from '#test/kit/blocks/changedBlock.ts';
import { CollectorRig } from '#test/kit/collector/collectorRig.ts';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';

const VECTORS = fileURLToPath(new URL('../../test/vectors/', import.meta.url));
/** Go peers wrote both files. */
const GRAIN_PATH = `${VECTORS}broken-networks/ledger-blockfile/blockfile_000000`;
const GRAIN = readFileSync(GRAIN_PATH);
const EXPIRING = gunzipSync(readFileSync(`${VECTORS}private-expiry/blockfile_000000.gz`));

const trade = (number: number): Uint8Array => readFileSync(`${VECTORS}fabric-incidents/blocks/trade_${number}.block`);
const ledgerOf = (blocks: readonly Uint8Array[]): Buffer =>
  Buffer.concat(blocks.map((bytes) => encodeRecord(BlockView.fromBytes(bytes)).record));
const tradeLedger = (...numbers: number[]): Buffer => ledgerOf(numbers.map(trade));

let rig: CollectorRig;
beforeEach(() => {
  rig = new CollectorRig();
});
afterEach(() => rig.remove());

function write(name: string, content: Uint8Array | string): string {
  const path = rig.path(name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

async function imported(...paths: string[]) {
  const store = new MemoryRecords();
  const result = await importAll({ paths }, { store, registry: new Registry(), logger: pino({ level: 'silent' }) });
  return { ...result, store };
}

const pointsOf = (store: MemoryRecords, point: string) =>
  [...store.records.values()].map(({ record }) => record.ftl).filter((ftl) => ftl.point === point);

const ENTRY =
  '2026-11-21 01:24:48.082 UTC 0001 INFO [endorser] f -> finished chaincode: a duration: 5ms channel=c txID=aaaa0001\n';
const PEER: Readonly<Record<string, Uint8Array | string>> = {
  'production/ledgersData/chains/chains/grain/blockfile_000000': GRAIN,
  'production/ledgersData/chains/chains/snap/blockfile_000000': EXPIRING,
  'production/ledgersData/chains/index/CURRENT': 'MANIFEST-000000\n',
  'production/ledgersData/chains/index/000001.log': ENTRY,
  'production/transientstore/CURRENT': 'MANIFEST-000000\n',
  'production/transientstore/000001.log': ENTRY,
  'production/transientstore/LOCK': '',
  'production/externalbuilder/builds/basic/build-info.json': '{}',
};

describe('importing ledger files', () => {
  it("reads the blocks of a Go peer's file with their validation codes", async () => {
    const { blocks, blockReports, errors, store } = await imported(GRAIN_PATH);
    expect({ blocks, blockReports, errors }).toEqual({
      blocks: 7,
      blockReports: ['blocks 0 to 6 of grain, with validation codes'],
      errors: [],
    });
    expect(pointsOf(store, 'block.tx').filter(({ block }) => block?.number === 6)).toMatchObject([
      { tx_id: 'be3fd7b1601728f32c13156d49a97461148796a4a12dbe6eb3090b3fcb103a29', code: 'VALID' },
    ]);
  });

  it('gives the records that the same blocks give as single files', async () => {
    const single = await imported(...[0, 1, 2, 3].map((n) => `${VECTORS}fabric-incidents/blocks/trade_${n}.block`));
    write('trade/blockfile_000000', tradeLedger(0, 1));
    write('trade/blockfile_000001', tradeLedger(2, 3));
    expect((await imported(rig.path('trade'))).store.records).toEqual(single.store.records);
  });

  it.each(['', 'production', 'production/ledgersData', 'production/ledgersData/chains/chains'])(
    "reads all channels and nothing else from a peer's folder: /%s",
    async (folder) => {
      Object.entries(PEER).forEach(([name, content]) => write(name, content));
      const { blockReports, reports, errors } = await imported(rig.path(folder));
      expect({ blockReports, reports, errors }).toEqual({
        blockReports: [
          'blocks 0 to 6 of grain, with validation codes',
          'blocks 0 to 37 of snap, with validation codes',
        ],
        reports: [],
        errors: [],
      });
    },
  );

  it("reads an archive of a peer's folder, and the log that was added to it", async () => {
    const tar = pack();
    for (const [name, content] of Object.entries({ ...PEER, 'production/peer0.log': ENTRY })) {
      tar.entry({ name }, Buffer.from(content));
    }
    tar.finalize();
    const { blocks, reports } = await imported(write('peer.tar.gz', gzipSync(await buffer(tar))));
    expect(blocks).toBe(45);
    expect(reports).toMatchObject([{ file: expect.stringMatching(/peer0\.log$/), isRead: true }]);
  });

  it('recognises a renamed and compressed copy', async () => {
    expect((await imported(write('copy.gz', gzipSync(GRAIN)))).blocks).toBe(7);
  });

  it('does not read a journal of LevelDB as a log, even by name', async () => {
    write('state/CURRENT', 'MANIFEST-000000\n');
    const { reports } = await imported(write('state/000001.log', ENTRY));
    expect(reports).toMatchObject([
      { isRead: false, summary: expect.stringContaining('a file of a LevelDB database') },
    ]);
  });

  it('reads a ledger that begins at a snapshot', async () => {
    write('trade/bootstrappingSnapshot.info', Uint8Array.of(8, 20));
    write('trade/blockfile_000000', tradeLedger(21, 22));
    expect(await imported(rig.path('trade'))).toMatchObject({
      blockReports: ['blocks 21 to 22 of trade, with validation codes'],
      reports: [],
    });
  });

  it("advises to fetch an orderer's blocks only if no peer's copy was read", async () => {
    write('orderer/chains/trade/blockfile_000000', ledgerOf([1, 2].map((n) => ordererCopy(trade(n)))));
    write('orderer/etcdraft/wal/trade/0-0.wal', Buffer.alloc(99));
    write('peer/blockfile_000000', tradeLedger(1, 2));
    expect(await imported(rig.path('orderer'))).toMatchObject({
      blockReports: [expect.stringMatching(/^blocks 1 to 2 of trade, without validation codes.*Fetch/)],
      reports: [],
    });
    expect((await imported(rig.path(''))).blockReports).toEqual(['blocks 1 to 2 of trade, with validation codes']);
  });

  it.each([
    ['a torn last block', GRAIN.subarray(0, -100), 6, /ends within a block, after block 5/],
    ['a torn length', Buffer.concat([GRAIN, Uint8Array.of(0x80)]), 7, /ends within a block, after block 6/],
    ['zeros at the end', Buffer.concat([GRAIN, Buffer.alloc(4096)]), 7, /damaged after block 6, at byte 58152/],
    ['an absurd length', Buffer.concat([GRAIN, Buffer.alloc(6, 0xff), Buffer.alloc(9, 1)]), 7, /damaged after block 6/],
  ])('reads the blocks before %s and reports it', async (_, content, count, reason) => {
    const { blocks, errors } = await imported(write('blockfile_000000', content));
    expect({ blocks, errors }).toMatchObject({ blocks: count, errors: [{ reason: expect.stringMatching(reason) }] });
  });

  it('skips only the block whose content was altered', async () => {
    const ledger = tradeLedger(1, 2, 3);
    ledger[tradeLedger(1).length + 1000]! ^= 1;
    const path = write('blockfile_000000', ledger);
    expect(await imported(path)).toMatchObject({
      blockReports: ['blocks 1, 3 of trade, with validation codes'],
      errors: [{ code: 'data_hash_mismatch' }],
    });
    expect((await inspectFiles([path], 'auto')).map(({ isRead }) => isRead)).toEqual([false, true]);
  });
});

const numbers = () => pointsOf(rig.store, 'block.header').map(({ block }) => block?.number);
const start = () => rig.start({ logs: [], blocks: [rig.path('')] });

describe('following ledger files', () => {
  it('waits for a block that is being written, and resumes after a restart without reading blocks again', async () => {
    const next = tradeLedger(2);
    const path = write('chains/trade/blockfile_000000', Buffer.concat([tradeLedger(0, 1), next.subarray(0, 500)]));
    await (await start()).untilCaughtUp();
    expect(numbers()).toEqual([0, 1]);
    appendFileSync(path, next.subarray(500));
    await rig.until(() => numbers().length === 3);
    expect(await rig.metric('ftl_collector_dead_letters_total')).toBe(0);
    await rig.stop();

    appendFileSync(path, tradeLedger(3));
    write('chains/trade/blockfile_000001', tradeLedger(4));
    await (await start()).untilCaughtUp();
    expect(numbers()).toEqual([0, 1, 2, 3, 4]);
    expect(await rig.metric('ftl_collector_block_files_total')).toBe(2);
  });

  it('reads a file from its start if it was replaced', async () => {
    write('blockfile_000000', tradeLedger(1, 2));
    await (await start()).untilCaughtUp();
    await rig.stop();
    write('blockfile_000000', GRAIN);
    await (await start()).untilCaughtUp();
    expect(numbers()).toEqual([1, 2, 0, 1, 2, 3, 4, 5, 6]);
  });
});

describe('a ledger folder with block files in object storage', () => {
  const CHANNEL = 'chains/trade/';
  const describeFile = (file: number, first: number, last: number, size: number) => {
    const [sha256, lastHash] = ['0'.repeat(64), '0'.repeat(64)];
    const rest = { key: 'k', sha256, chunkBytes: 1, chunks: [], lastHash, previousHash: '', expiring: {} };
    write(`${CHANNEL}blockfile_00000${file}.archived`, JSON.stringify({ format: 1, first, last, size, ...rest }));
  };

  it('imports the blocks that are on the disk, with an error that names the other blocks', async () => {
    describeFile(0, 0, 0, 1);
    describeFile(1, 1, 2, 1);
    describeFile(2, 3, 3, 1);
    write(`${CHANNEL}blockfile_000002`, tradeLedger(3));
    expect(await imported(rig.path(CHANNEL))).toMatchObject({
      blocks: 1,
      skipped: [],
      errors: [{ code: 'archived_blocks', reason: expect.stringContaining('blocks 0 to 2') }],
    });
  });

  it('follows the ledger, with a dead letter only for a file that was dropped before it was read', async () => {
    const path = write(`${CHANNEL}blockfile_000000`, tradeLedger(0, 1));
    await (await start()).untilCaughtUp();
    await rig.stop();
    describeFile(0, 0, 1, tradeLedger(0, 1).length);
    rmSync(path);
    write(`${CHANNEL}blockfile_000001`, tradeLedger(2));
    await (await start()).untilCaughtUp();
    expect(await rig.metric('ftl_collector_dead_letters_total')).toBe(0);
    describeFile(2, 3, 3, 1);
    await expect.poll(() => rig.metric('ftl_collector_dead_letters_total')).toBe(1);
  });
});

const withStatus = (number: number, status: number, type?: number): Uint8Array =>
  changedBlock(trade(number), {
    data: (data) => data.map((one) => (type === undefined ? one : changedHeader(one, (h) => h.setType(type)))),
    metadata: (metadata) => metadata.with(2, new Uint8Array(metadata[2]!.length).fill(status)),
  });

describe('blocks of Fabric-X', () => {
  const MESSAGE = 0;
  const REFUSED = { code: 'fabric_x', reason: expect.stringContaining('Fabric-X') };

  it('refuses Fabric-X blocks, including the configuration block and blocks without a committed transaction', async () => {
    write('0.block', withStatus(0, 1));
    write('1.block', withStatus(1, 1, MESSAGE));
    write('2.block', withStatus(2, 3, MESSAGE));
    const { errors, store } = await imported(rig.path(''));
    expect(errors).toMatchObject([REFUSED, REFUSED, REFUSED]);
    expect(store.records.size).toBe(0);
  });

  it('refuses a Fabric-X ledger file only once', async () => {
    const path = write('blockfile_000000', ledgerOf([1, 2].map((number) => withStatus(number, 1, MESSAGE))));
    expect((await imported(path)).errors).toMatchObject([REFUSED]);
  });

  it('does not mistake a Fabric block for Fabric-X because a client submitted the type MESSAGE', async () => {
    const { errors, store } = await imported(write('1.block', withStatus(1, 3, MESSAGE)));
    expect(errors).toEqual([]);
    expect(pointsOf(store, 'block.tx')).toMatchObject([{ tx_type: 'MESSAGE', code: 'BAD_COMMON_HEADER' }]);
  });
});
