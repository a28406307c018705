import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { at, record, txIdOf } from '../conformance/exampleRecords.ts';
import { copyStoreFile } from '../sqlite/database/copyFile.ts';
import { Database } from '../sqlite/database/database.ts';
import { openSqliteStore } from '../sqlite/sqliteStore.ts';
import { appendChunks } from './appendChunks.ts';
import { dropLinesBefore } from './expiry.ts';
import { openLinesFile, withLinesFile } from './linesFile.ts';

const folder = temporaryFolder();
afterAll(folder.remove);

const isOnDisk = (path: string, bytes: string | Uint8Array): boolean =>
  [path, `${path}-wal`].some((one) => existsSync(one) && readFileSync(one).includes(Buffer.from(bytes)));

test('an expired record leaves the file and the log of a store that stays open', async () => {
  const path = join(folder.path, 'open.db');
  const store = await openSqliteStore(path);
  onTestFinished(() => store.close());
  await store.append([record({ point: 'endorse', channel: 'c', tx_id: txIdOf('aa'), error: 'salary 5137' })]);
  await store.refresh();
  expect(isOnDisk(path, 'salary 5137')).toBe(true);
  await store.dropBefore(at(1e9), at(0));
  expect(isOnDisk(path, 'salary 5137')).toBe(false);
});

test('expired raw lines leave their file and its log while a collector has it open', () => {
  const path = join(folder.path, 'lines');
  using collector = openLinesFile(path);
  const lines = { times: [1], ordinals: [0], texts: [randomBytes(20_000).toString('hex')] };
  appendChunks(
    collector,
    [{ writer: { name: 'peer0', kind: 'node' }, pass: 1, first: 1, last: 1, ...lines }],
    Infinity,
  );
  const stored = collector.get('SELECT substr(data, 10000, 32) FROM chunk')![0] as Uint8Array;
  expect(isOnDisk(path, stored)).toBe(true);
  withLinesFile(path, 'write', (db) => dropLinesBefore(db, 2));
  expect(isOnDisk(path, stored)).toBe(false);
});

test('a backup has no remnants from the unallocated part of a page of records', async () => {
  const [path, backup] = [join(folder.path, 'moved.db'), join(folder.path, 'backup.db')];
  await (await openSqliteStore(path)).close();
  const db = new Database(path);
  const offset = db.number("SELECT pgoffset FROM dbstat WHERE name = 'record'");
  db.close();
  // Whether SQLite leaves such remnants depends on its release, so the test writes them itself.
  const bytes = readFileSync(path);
  bytes.write('salary 5137', offset + 100);
  writeFileSync(path, bytes);
  await copyStoreFile(path, backup);
  expect([isOnDisk(path, 'salary 5137'), isOnDisk(backup, 'salary 5137')]).toEqual([true, false]);
});
