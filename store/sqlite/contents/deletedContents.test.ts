import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, expect, it } from 'vitest';
import { atOnce } from '#base/steps.ts';
import { contentValue } from '#test/kit/server/ledgerWithContents.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { contentsRecord } from '#trace/contents/contentsRecord.ts';
import { at, stored, txIdOf } from '../../conformance/exampleRecords.ts';
import type { TraceStore } from '../../traceStore.ts';
import { indexContents } from './segments.ts';
import { copyStoreFile } from '../database/copyFile.ts';
import { openDatabase } from '../database/openDatabase.ts';
import { openSqliteStore } from '../sqliteStore.ts';

const folder = temporaryFolder();
afterAll(() => folder.remove());

const ALL = Array.from({ length: 600 }, (_, n) => n);
/** Rows that stay between the deleted ones make SQLite move rows between pages. */
const isKept = (n: number) => n % 5 === 0;

/** The index stores a number as its eight bytes. */
const amountOf = (n: number) => n + Math.PI;

/** Returns contents of varying size. Some are longer than a page. */
const contentsOf = (n: number, word: string) =>
  stored(
    contentsRecord({
      channel: 'mychannel',
      txId: txIdOf(n.toString(16).padStart(4, '0')),
      block: n,
      txIndex: 0,
      chaincode: 'basic',
      msp: 'Org1MSP',
      time: at(isKept(n) ? 9000 : 1000),
      arguments: [
        contentValue(`${word}${n};`.repeat(n % 97 === 0 ? 500 : 1 + ((n * n) % 23))),
        contentValue(word === 'x' ? word : String(amountOf(n))),
      ],
      writes: [],
    }),
  );

function deletedIn(file: string): number[] {
  const text = existsSync(file) ? readFileSync(file, 'latin1') : '';
  return [...new Set(Array.from(text.matchAll(/secret(\d+);/g), ([, n]) => Number(n)))].filter((n) => !isKept(n));
}

function deletedAmountsIn(file: string): number[] {
  const bytes = readFileSync(file);
  return ALL.filter((n) => !isKept(n) && bytes.includes(new Uint8Array(Float64Array.of(amountOf(n)).buffer)));
}

it.each([
  ['replaced', (store: TraceStore) => store.append(ALL.filter((n) => !isKept(n)).map((n) => contentsOf(n, 'x')))],
  ['expired', (store: TraceStore) => store.dropContentsBefore(at(5000))],
])(
  'overwrites %s contents and their index in the file and its log, and leaves none in a backup',
  async (name, remove) => {
    const [file, backup] = [join(folder.path, `${name}.db`), join(folder.path, `${name}-backup.db`)];
    const store = await openSqliteStore(file);
    await store.append(ALL.map((n) => contentsOf(n, 'secret')));
    const db = openDatabase(file);
    while (atOnce(indexContents(db, 200))) {}
    db.emptyLog();
    db.close();
    expect(deletedAmountsIn(file)).toEqual(ALL.filter((n) => !isKept(n)));
    await remove(store);
    await copyStoreFile(file, backup);
    const [inFile, inLog] = [deletedIn(file), deletedIn(`${file}-wal`)];
    expect([file, `${file}-wal`, backup].flatMap(deletedAmountsIn)).toEqual([]);
    await store.close();
    expect([inFile, inLog, deletedIn(backup)]).toEqual([[], [], []]);
    using copy = new DatabaseSync(backup);
    expect(copy.prepare('PRAGMA integrity_check').all()).toEqual([{ integrity_check: 'ok' }]);
    const kept = copy.prepare(`SELECT count(*) AS count FROM contents WHERE json LIKE '%secret%'`).get();
    expect(kept).toEqual({ count: ALL.filter(isKept).length });
  },
);

it('does not copy stale data from the unallocated part of a contents page into a backup', async () => {
  const [file, backup] = [join(folder.path, 'moved.db'), join(folder.path, 'moved-backup.db')];
  const store = await openSqliteStore(file);
  await store.append([contentsOf(5, 'kept')]);
  await store.close();
  const db = new DatabaseSync(file);
  const page = db.prepare(`SELECT pgoffset FROM dbstat WHERE name = 'contents'`).get();
  db.close();
  // Whether SQLite leaves such stale data depends on its release, so the test writes the data itself.
  const bytes = readFileSync(file);
  bytes.write('secret1;', Number(page?.['pgoffset']) + 100);
  writeFileSync(file, bytes);
  await copyStoreFile(file, backup);
  expect([deletedIn(file), deletedIn(backup)]).toEqual([[1], []]);
  expect(readFileSync(backup, 'latin1')).toContain('kept5;');
});
