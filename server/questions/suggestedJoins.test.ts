import { expect, it, onTestFinished } from 'vitest';
import type { SuggestedJoin } from '#ledger/questions/answers.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';

async function suggestedFor(name: string, writes: Record<string, object>): Promise<string[]> {
  const server = await testServer(
    { authorize: () => ({ name: 'Ann', role: 'reader', contents: true }) },
    ledgerWithContents([{ writes }]),
  );
  onTestFinished(() => server.stop());
  const response = await server.get(`/api/v1/tables/joins?chaincode=basic&of=records&name=${name}`);
  const { items } = (await response.json()) as { items: SuggestedJoin[] };
  return items.map(({ table, on: [on], matched, count }) =>
    [on!.column, table.name, on!.equals, `${matched}/${count}`].join(' '),
  );
}

it('suggests the field that has the ID if the keys have a prefix, in both directions', async () => {
  const writes = {
    'FIRM:CO-1': { id: 'CO-1', town: 'Bern' },
    'FIRM:CO-2': { id: 'CO-2', town: 'Chur' },
    'CERT:C-1': { number: 'C-1', owner: 'CO-1', tonnes: 5 },
    'CERT:C-2': { number: 'C-2', owner: 'CO-2', tonnes: 6 },
    'CERT:C-3': { number: 'C-3', owner: 'CO-9', tonnes: 7 },
  };
  expect(await suggestedFor('CERT', writes)).toEqual(['owner FIRM id 2/3']);
  expect(await suggestedFor('FIRM', writes)).toEqual(['id CERT owner 2/2']);
});

it('suggests a column of numbers only if it is named after the other kind or its ID', async () => {
  const writes = {
    Farmer_1: { id: 1, name: 'Ann' },
    Farmer_2: { id: 2, name: 'Bob' },
    Shop_1: { licenceNumber: 1, street: 'High' },
    Shop_2: { licenceNumber: 2, street: 'Low' },
    Batch_1: { id: 1, farm_id: 2, licenceNumber: 2, crates: 1 },
    Batch_2: { id: 2, farm_id: 2, licenceNumber: 2, crates: 1 },
    Batch_3: { id: 3, farm_id: 1, licenceNumber: 2, crates: 2 },
  };
  expect((await suggestedFor('Batch', writes)).toSorted()).toEqual([
    'farm_id Farmer id 3/3',
    'licenceNumber Shop licenceNumber 3/3',
  ]);
});
