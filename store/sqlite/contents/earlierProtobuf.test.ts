import { join } from 'node:path';
import { expect, it } from 'vitest';
import { atOnce } from '#base/steps.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { PROTOBUF_RECORDS, PROTOBUF_SEARCHES } from '../../conformance/contentsSuite.ts';
import { indexContents } from './segments.ts';
import { openDatabase } from '../database/openDatabase.ts';
import { openSqliteStore } from '../sqliteStore.ts';

it('says that it may miss the protobuf of an earlier release, and indexes it on refresh', async () => {
  using folder = temporaryFolder();
  const path = join(folder.path, 'ftl.db');
  const store = await openSqliteStore(path);
  try {
    const found = () => Array.fromAsync(PROTOBUF_SEARCHES, (query) => store.countTraces(query, 10));
    await store.append(PROTOBUF_RECORDS);
    await store.refresh();
    expect([await found(), await store.mayMissProtobuf()]).toEqual([[1, 1, 1], false]);
    using db = openDatabase(path);
    db.exec(
      `UPDATE contents SET numbers = '', texts = '', fields = ''; DELETE FROM meta WHERE name = 'protobufUnindexed'`,
    );
    atOnce(indexContents(db, 1));
    expect([await found(), await store.mayMissProtobuf()]).toEqual([[0, 0, 0], true]);
    await store.refresh();
    expect([await found(), await store.mayMissProtobuf()]).toEqual([[1, 1, 1], false]);
  } finally {
    await store.close();
  }
});
