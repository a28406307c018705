import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, onTestFinished, test } from 'vitest';
import { openStore } from '#store/openStore.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { unpackStore } from '#test/kit/trace/olderStore.ts';
import { CopyWatch } from './copyWatch.ts';

test('warns from the first write of an older release until the store is converted', async () => {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const path = join(folder.path, 'ftl.db');
  unpackStore('sqlite-8', path);
  const watch = new CopyWatch();
  const reader = await openStore(`sqlite:${path}`, { readOnly: true, onOlderFormat: (older) => watch.opened(older) });
  onTestFinished(() => reader.close());
  {
    using older = new DatabaseSync(path);
    older.exec('PRAGMA user_version');
    expect(watch.warnings()).toEqual([]);
    older.exec(`INSERT INTO checkpoint VALUES ('older', '1')`);
    expect(watch.warnings()).toMatchObject([{ component: 'store-copy' }]);
  }
  await (await openStore(`sqlite:${path}`)).close();
  expect(watch.warnings()).toEqual([]);
});
