import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { ContentsAccess } from '#server/contents/contentsAccess.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { openStore } from '#store/openStore.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { sqliteTables } from '#test/kit/server/sqliteDownload.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { COMMAND_LINE } from '../api/withApi.ts';
import { saveTables } from './saveTables.ts';

it('saves the tables in a new file, and refuses an existing file and a missing folder', async () => {
  using folder = temporaryFolder();
  const [store, indexes] = [await openStore('sqlite::memory:'), new LedgerIndexes()];
  onTestFinished(() => {
    indexes.close();
    return store.close();
  });
  await store.append(ledgerWithContents([{ writes: { car1: { Owner: 'Zoe' } } }]));
  await store.refresh();
  const context = { store, contents: new ContentsAccess(COMMAND_LINE, null, () => indexes) };
  const path = join(folder.path, 'cars.sqlite');

  await saveTables(context, {}, path);
  await expect(saveTables(context, {}, path)).rejects.toThrow('already exists');
  expect(sqliteTables(readFileSync(path))['basic_car_records']).toMatchObject([{ key: 'car1', Owner: 'Zoe' }]);
  await expect(saveTables(context, {}, join(folder.path, 'none', 'cars.sqlite'))).rejects.toThrow('cannot be created');
});
