import fs, { closeSync, existsSync, mkdirSync, openSync, readdirSync, statSync, utimesSync, writeSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  emptyIndexFile,
  foundInFiles,
  markedBlocks,
  MARKS,
  only,
  placeOfMark,
  seenBy,
} from '#test/kit/ledger/indexFiles.ts';
import { CHAINCODE, MadeLedger, madeValue } from '#test/kit/ledger/madeLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { CHANNEL } from '../../conformance/keyBlocks.ts';
import { hasIndexChanged } from '../../errors.ts';
import { openSqliteStore } from '../../sqlite/sqliteStore.ts';
import type { TraceStore } from '../../traceStore.ts';
import { LedgerIndexes } from '../ledgerIndexes.ts';
import { advanceIndexes } from '../upkeep.ts';
import { MAX_LIMITED_FILES } from './indexFolder.ts';

async function storeWith(blocks: readonly StoredRecord[][]): Promise<TraceStore> {
  const store = await openSqliteStore(':memory:');
  await store.append(blocks.flat());
  await store.refresh();
  return store;
}

const mints = (made: MadeLedger, length: number) =>
  made.next(...Array.from({ length }, () => made.pay('0x0', 'a', 1n)));

let large: TraceStore;
let small: TraceStore;
beforeAll(async () => {
  const made = new MadeLedger();
  large = await storeWith([1200, 400, 400].map((length) => mints(made, length)));
  small = await storeWith(markedBlocks(new MadeLedger(), 3, 20));
});
afterAll(() => Promise.all([large.close(), small.close()]));

function setUp() {
  const data = temporaryFolder();
  onTestFinished(data.remove);
  const options = { folder: join(data.path, 'ledger', 'store') };
  const start = () => {
    const indexes = new LedgerIndexes(options);
    onTestFinished(() => indexes.close());
    return indexes;
  };
  const files = () =>
    existsSync(options.folder) ? readdirSync(options.folder).filter((name) => name.endsWith('.db')) : [];
  return { data, options, start, files };
}

async function holders(indexes: LedgerIndexes, reader: AnyReader) {
  const assets = await (await indexes.open(reader, CHANNEL)).assets(CHAINCODE);
  return assets!.holders({}).items.map(({ account, amount }) => `${account.id} ${amount}`);
}

function spyOnContents(store: TraceStore): () => number {
  const contents = vi.spyOn(store, 'contents');
  onTestFinished(() => contents.mockRestore());
  return () => contents.mock.calls.flatMap(([keys]) => keys).length;
}

describe('the files of indexes', () => {
  it('are shared by processes, and survive a restart, also for a limited account', async () => {
    const { start, files } = setUp();
    const [one, other, limited] = [start(), start(), seenBy(large, only('Org1MSP'))];
    const early = await one.open(large, CHANNEL, { waitMs: 0 });
    expect(early.omissions(CHAINCODE, 3)).toEqual([{ kind: 'indexing' }]);
    const asked = [holders(one, large), holders(other, large), holders(one, limited)];
    expect((await Promise.all(asked)).flat()).toEqual(['a 2000', 'a 2000', 'a 2000']);
    [one, other].forEach((indexes) => indexes.close());

    const [countRead, later] = [spyOnContents(large), start()];
    expect([await holders(later, large), await holders(later, limited)].flat()).toEqual(['a 2000', 'a 2000']);
    expect([countRead(), files().length]).toEqual([2, 2]);
  });

  it('are built in the background for a large channel, and not for a small one', async () => {
    const { start, files } = setUp();
    await advanceIndexes(small, start());
    expect(files()).toEqual([]);
    await advanceIndexes(large, start());
    const countRead = spyOnContents(large);
    const ledger = await start().open(large, CHANNEL, { waitMs: 0 });
    expect((await ledger.assets(CHAINCODE))!.overview({})).toMatchObject({ transferCount: 2000, omissions: [] });
    expect(countRead()).toBe(1);
  });

  it('take over from a temporary index that a few large transactions have filled', async () => {
    const { start, files } = setUp();
    const [made, indexes] = [new MadeLedger(), start()];
    const scan = { ...madeValue('x'), text: 'x'.repeat(200_000) };
    const store = await storeWith(
      Array.from({ length: 50 }, () => made.next({ writes: { car: { owner: 'a' }, scan } })),
    );
    onTestFinished(() => store.close());
    expect([await holders(indexes, store), files()]).toEqual([['a 1'], []]);
    await advanceIndexes(store, indexes);
    expect([await holders(indexes, store), files().length]).toEqual([['a 1'], 1]);
  });

  it('are not made by a command where there is no data folder', async () => {
    const { data } = setUp();
    const indexes = new LedgerIndexes({ folder: join(data.path, 'ftl-data', 'ledger', 'store') });
    onTestFinished(() => indexes.close());
    await indexes.open(large, CHANNEL);
    expect(readdirSync(data.path)).toEqual([]);
  });

  it('have nothing that their visibility hides', async () => {
    const { options, start } = setUp();
    emptyIndexFile(options, only('Org2MSP'));
    await holders(start(), seenBy(small, only('Org2MSP')));
    const positions = foundInFiles(options.folder, MARKS).map((mark) => placeOfMark(mark)[1] % 2);
    expect(new Set(positions)).toEqual(new Set([1]));
  });

  it('are limited to the visibilities that asked last, and to the stores that are in use', () => {
    const { data, options, start, files } = setUp();
    const [abandoned, shared] = ['abandoned', 'shared'].map((name) => join(data.path, 'ledger', name));
    [abandoned, shared].forEach((path) => mkdirSync(path!, { recursive: true }));
    utimesSync(abandoned!, 1, 1);
    const paths = Array.from({ length: MAX_LIMITED_FILES + 1 }, (_, n) => {
      const path = emptyIndexFile(options, only(`Org${n}MSP`));
      const askedAt = new Date(Date.now() - (n === 3 ? 9000_000 : 1000));
      utimesSync(path.replace(/db$/, 'json'), askedAt, askedAt);
      return path;
    });
    expect([start().list().length, files().length]).toEqual([MAX_LIMITED_FILES, MAX_LIMITED_FILES]);
    expect([paths[3], abandoned, shared].map((path) => existsSync(path!))).toEqual([false, false, true]);
  });

  it('lose everything of a store that another has replaced', async () => {
    const { options, start } = setUp();
    emptyIndexFile(options);
    await holders(start(), small);
    const made = new MadeLedger();
    const other = await storeWith([20, 20, 20].map((length) => mints(made, length)));
    onTestFinished(() => other.close());
    expect([await holders(start(), other), foundInFiles(options.folder, MARKS)]).toEqual([['a 60'], []]);
  });
});

async function everything(indexes: LedgerIndexes) {
  const ledger = await indexes.open(small, CHANNEL);
  const assets = (await ledger.assets(CHAINCODE))!;
  return [await Array.fromAsync(ledger.state(CHAINCODE, 3)), assets.transfers({}), assets.holders({})];
}

describe('a damaged index', () => {
  it.each([
    `name = 'sqlite_schema'`,
    ...['progress', 'tx', 'shape', 'book', 'sqlite_autoindex_name_1', 'version', 'transfer', 'balance', 'account'].map(
      (name) => `name = '${name}' AND pagetype = 'leaf'`,
    ),
    `name = 'version' AND pagetype = 'overflow'`,
  ])('is built again if the pages with %s are overwritten', async (condition) => {
    const { options, start } = setUp();
    const [path, first] = [emptyIndexFile(options), start()];
    const expected = await everything(first);
    first.close();
    const db = new DatabaseSync(path);
    const pages = db.prepare(`SELECT pgoffset FROM dbstat WHERE ${condition}`).all();
    db.close();
    const file = openSync(path, 'r+');
    pages.forEach(({ pgoffset }) => writeSync(file, Buffer.alloc(4096, 1), 0, 4096, Number(pgoffset)));
    closeSync(file);

    const [countRead, indexes] = [spyOnContents(small), start()];
    const answers = await everything(indexes).catch((error: unknown) =>
      hasIndexChanged(error) ? everything(indexes) : error,
    );
    expect(answers).toEqual(expected);
    expect(countRead()).toBeGreaterThanOrEqual(60);
  });
});

describe('a disk that is getting full', () => {
  const RESERVE = 128 << 20;

  /** The disk has room for the reserve and for `room` bytes in the folder. */
  function limitDisk(folder: string, disk: { room: number }): void {
    const used = () =>
      (existsSync(folder) ? readdirSync(folder) : []).reduce((all, name) => all + statSync(join(folder, name)).size, 0);
    const statfs = vi.spyOn(fs, 'statfsSync');
    statfs.mockImplementation(
      () => ({ bsize: 1, blocks: 2 ** 30, bavail: RESERVE + disk.room - used() }) as fs.StatsFs,
    );
    syncBuiltinESMExports();
    onTestFinished(() => {
      statfs.mockRestore();
      syncBuiltinESMExports();
    });
  }

  it('stops the building and gets its space back, until there is clearly more room', async () => {
    const { options, start, files } = setUp();
    const [disk, indexes] = [{ room: 400_000 }, start()];
    limitDisk(options.folder, disk);
    await expect(holders(indexes, large)).rejects.toMatchObject({
      code: 'index_too_large',
      message: expect.stringContaining('too little room for the index') as string,
    });
    await advanceIndexes(large, indexes);
    expect(files()).toEqual([]);
    disk.room = 50 << 20;
    await advanceIndexes(large, indexes);
    expect(files()).toHaveLength(1);
  });

  it('gets the space of a finished index when the store needs it, and a channel of moderate size is still answered', async () => {
    const { options, start, files } = setUp();
    const [disk, indexes] = [{ room: 50 << 20 }, start()];
    limitDisk(options.folder, disk);
    await holders(indexes, large);
    disk.room = 0;
    await expect(advanceIndexes(large, indexes)).rejects.toMatchObject({ code: 'index_too_large' });
    expect([await holders(indexes, large), files()]).toEqual([['a 2000'], []]);
  });
});
