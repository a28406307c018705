import { closeSync, openSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { emptyIndexFile, foundInFiles, markedBlocks, MARKS } from '#test/kit/ledger/indexFiles.ts';
import { CHAINCODE, MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { replacing, testServer } from '#test/kit/server/runningServer.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const EXPORT = `/api/v1/assets/transfers.csv?chaincode=${CHAINCODE}`;
const records = markedBlocks(new MadeLedger(), 2, 3).flat();

function indexPlace() {
  const data = temporaryFolder();
  onTestFinished(data.remove);
  return { folder: join(data.path, 'ledger', 'store') };
}

it('keeps the connection of an export that waits for the index longer than a client may be idle', async () => {
  const server = await testServer({ limits: { idleMs: 1000 } }, records, (store) =>
    replacing({ contents: (keys) => sleep(2500).then(() => store.contents(keys)) })(store),
  );
  onTestFinished(() => server.stop());
  expect(await (await server.get(EXPORT)).text()).toContain('owner2x2;');
});

it('updates an index without a question', async () => {
  const ledgers = indexPlace();
  emptyIndexFile(ledgers);
  const server = await testServer({ ledgers }, records);
  onTestFinished(() => server.stop());
  await expect.poll(() => foundInFiles(ledgers.folder, MARKS)).toContain('owner2x2;');
});

it('answers an export whose index has a damaged page', async () => {
  const ledgers = indexPlace();
  const path = emptyIndexFile(ledgers);
  const server = await testServer({ ledgers }, records);
  onTestFinished(() => server.stop());
  const expected = await (await server.get(EXPORT)).text();
  // The write makes the server's connection drop its cache.
  using other = new DatabaseSync(path, { timeout: 10_000 });
  other.exec('PRAGMA user_version = 1; PRAGMA wal_checkpoint(TRUNCATE)');
  const page = other.prepare(`SELECT pgoffset FROM dbstat WHERE name = 'transfer'`).get();
  const file = openSync(path, 'r+');
  writeSync(file, Buffer.alloc(4096, 1), 0, 4096, Number(page?.['pgoffset']));
  closeSync(file);
  expect(await (await server.get(EXPORT)).text()).toBe(expected);
});
