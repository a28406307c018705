import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Round } from '#base/round.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { CHANNEL } from '#store/conformance/keyBlocks.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { openStore } from '#store/openStore.ts';
import { emptyIndexFile, foundInFiles, markedBlocks, MARKS } from '#test/kit/ledger/indexFiles.ts';
import { CHAINCODE, MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { ledgerPlace } from './ledgerOptions.ts';
import { StoreUpkeep } from './storeUpkeep.ts';

it('removes expired contents from the index that another process has built, and keeps the others', async () => {
  const folder = temporaryFolder();
  const url = `sqlite:${join(folder.path, 'ftl.db')}`;
  const [store, ledgers] = [await openStore(url), ledgerPlace({ store: url })];
  await store.append(markedBlocks(new MadeLedger(), 2, 1).flat());
  await store.refresh();
  emptyIndexFile(ledgers);
  const other = new LedgerIndexes(ledgers);
  await (await other.open(store, CHANNEL)).assets(CHAINCODE);
  other.close();
  const onDisk = () => foundInFiles(join(folder.path, 'ftl.db-ledger'), MARKS);
  expect(onDisk()).toContain('owner1x0;');

  const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.parse(at(2500)));
  const upkeep = new StoreUpkeep(
    { keepMs: null, keepContentsMs: 1000, once: true },
    {
      store,
      round: new Round(250),
      ledgers,
      logger: pino({ enabled: false }),
      registry: new Registry(),
      incidents: { keep: async () => {} },
      onWritten() {},
    },
  );
  onTestFinished(async () => {
    clock.mockRestore();
    await upkeep.stop();
    await store.close();
    folder.remove();
  });
  await expect.poll(onDisk).toEqual(['key2x0;', 'note2x0;', 'owner2x0;']);
});
