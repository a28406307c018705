import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sha256Hex } from '#base/sha256.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { block } from '#store/conformance/keyBlocks.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { only, seenBy } from '#test/kit/ledger/indexFiles.ts';
import {
  CASE_IDS,
  CASE_LEDGER,
  caseRecords,
  caseSource,
  foundSteps,
  scannedSteps,
} from '#test/kit/ledger/madeCases.ts';
import { MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { readCase } from './readCase.ts';

async function opened(records: readonly StoredRecord[]) {
  const [store, indexes] = [await openSqliteStore(':memory:'), new LedgerIndexes()];
  onTestFinished(() => {
    indexes.close();
    return store.close();
  });
  await store.append(records);
  await refreshAll(store);
  return { store, indexes, fileOf: (value: string) => readCase(caseSource(store, indexes), { value, limit: 100 }) };
}

it('finds the same steps as a scan, also with masks and for a limited account', async () => {
  const property = fc.asyncProperty(CASE_LEDGER, async (blocks) => {
    const { store, indexes } = await opened(caseRecords(blocks));
    for (const msp of [undefined, 'Org1MSP']) {
      const reader = msp === undefined ? store : seenBy(store, only(msp));
      const isMasked = blocks.flat().some((one) => one.use === 'masked' && one.msp === (msp ?? one.msp));
      for (const value of [...CASE_IDS, 'Org2MSP', '***']) {
        const steps = scannedSteps(blocks, value, msp);
        const { omissions, ...found } = await foundSteps(reader, indexes, value);
        const kinds = new Set(omissions.map(({ kind }) => kind));
        expect(found).toEqual({ total: steps.length, steps });
        expect([kinds.has('masked'), kinds.has('hidden')]).toEqual([isMasked, msp !== undefined]);
      }
    }
  });
  await fc.assert(property, { numRuns: 15 });
});

it('reads the contents of its own steps only, although the value begins many others', async () => {
  const trades = Array.from({ length: 200 }, (_, n) => ({ writes: { [`trade-${n}`]: { id: `trade-${n}` } } }));
  const { store, fileOf } = await opened(new MadeLedger().next(...trades));
  await fileOf('trade-2');
  const contents = vi.spyOn(store, 'contents');
  expect(await fileOf('trade-1')).toMatchObject({ total: 1, items: [{ txIndex: 1 }] });
  // The index also asks whether the oldest contents have expired.
  expect(contents.mock.calls.flat(2).length).toBeLessThanOrEqual(2);
});

it('lists the first occurrences of a step, and counts the others', async () => {
  const { fileOf } = await opened(
    new MadeLedger().next({ writes: { a: { ids: Array.from({ length: 50 }, () => 'x') } } }),
  );
  expect(await fileOf('x')).toMatchObject({ items: [{ occurrences: { length: 20 }, moreOccurrences: 30 }] });
});

it('forgets expired values, keeps the keys, and says that contents are missing', async () => {
  const made = new MadeLedger();
  const [first, second] = [made.next({ writes: { a: 'old' } }), made.next({ writes: { a: 'new' } })];
  const { store, fileOf } = await opened([...first, ...second]);
  expect(await fileOf('old')).toMatchObject({ total: 1 });
  await store.dropContentsBefore(at(1500));
  const omissions = expect.arrayContaining([{ kind: 'contents' }]);
  expect(await fileOf('old')).toMatchObject({ total: 0, items: [], omissions });
  expect(await fileOf('a')).toMatchObject({ total: 2 });
});

it('finds a private key by its hash, and says that private values were not searched', async () => {
  const writes = [{ key_hash: sha256Hex('deal-1') }];
  const sets = [{ namespace: 'app', collections: [{ name: 'prices', reads: [], writes }] }];
  const records = [...new MadeLedger().next({ writes: { a: 'x' } }), ...block(2, [{ id: 'ab12', sets }])];
  expect(await (await opened(records)).fileOf('deal-1')).toMatchObject({
    items: [{ block: 2, occurrences: [{ part: 'privateKey', name: 'prices' }] }],
    omissions: expect.arrayContaining([{ kind: 'private' }]),
  });
});

it('marks the steps that leave the entries of a value unchanged, and gives the amounts of the others', async () => {
  const made = new MadeLedger();
  const [hers, his] = [
    { to: 'P1', quantity: 2 },
    { to: 'P2', quantity: 9 },
  ];
  const lists = [[hers], [his, hers], [his, { ...hers, quantity: 3 }], [hers, hers], [hers]];
  const { fileOf } = await opened(lists.flatMap((sales) => made.next({ writes: { stock: { total: 50, sales } } })));
  const { items } = await fileOf('P1');
  expect(items.map(({ isUnchanged, figures }) => isUnchanged ?? figures?.map(({ text }) => text).join())).toEqual([
    '2',
    true,
    '3',
    '2,2',
    '2',
  ]);
});
