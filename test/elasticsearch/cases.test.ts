import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { only, seenBy } from '../kit/ledger/indexFiles.ts';
import { CASE_IDS, CASE_LEDGER, caseRecords, foundSteps, scannedSteps } from '../kit/ledger/madeCases.ts';
import { ledgerWithContents } from '../kit/server/ledgerWithContents.ts';
import { newPlace } from './freshStore.ts';

test.for(fc.sample(CASE_LEDGER, 2).map((blocks) => ({ blocks })))(
  'finds the same steps of a case as a scan of ledger %#',
  async ({ blocks }) => {
    const [store, indexes] = [await newPlace().open(), new LedgerIndexes()];
    onTestFinished(() => indexes.close());
    await store.append(caseRecords(blocks));
    await refreshAll(store);
    for (const msp of [undefined, 'Org1MSP']) {
      const reader = msp === undefined ? store : seenBy(store, only(msp));
      for (const value of CASE_IDS) {
        const { steps } = await foundSteps(reader, indexes, value);
        expect({ blocks, steps }).toEqual({ blocks, steps: scannedSteps(blocks, value, msp) });
      }
    }
  },
);

test('finds the function of a contract by its own name', async () => {
  const store = await newPlace().open();
  const names = ['sell', 'shop:sell', 'shop:resell', 'sell:list'];
  const records = ledgerWithContents(names.map(() => ({ writes: {} })));
  for (const { ftl } of records.map(({ record }) => record).filter((one) => one.ftl.function !== undefined)) {
    Object.assign(ftl, { function: names[ftl.block!.number - 1] });
  }
  await store.append(records);
  await refreshAll(store);
  const { items } = await store.traces({ function: 'sell', order: 'asc' });
  expect(items.map((one) => one.function)).toEqual(['sell', 'shop:sell']);
});
