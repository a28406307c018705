import { expect, it, onTestFinished } from 'vitest';
import type { Omission } from '#ledger/tables/omission.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { noTablesText } from './whyNoTables.ts';

const WRITE = { writes: { sack1: { kilos: 50 } } };

async function reasonsFor(records: StoredRecord[], query = ''): Promise<Omission[] | undefined> {
  const server = await testServer({ authorize: () => ({ name: 'Ann', role: 'reader', contents: true }) }, records);
  onTestFinished(() => server.stop());
  const response = await server.get(`/api/v1/tables${query}`);
  return ((await response.json()) as { whyEmpty?: Omission[] }).whyEmpty;
}

it('gives no reason if there are tables', async () => {
  expect(await reasonsFor(ledgerWithContents([WRITE]))).toBeUndefined();
});

it('names the contents if none were collected', async () => {
  expect(await reasonsFor(ledgerWithContents([{ ...WRITE, missing: 'contents' }]))).toEqual([{ kind: 'contents' }]);
});

it('does not blame the contents for a channel that does not exist', async () => {
  expect(await reasonsFor(ledgerWithContents([WRITE]), '?channel=other')).toEqual([]);
});

it('advises to collect contents only if they are missing', () => {
  expect(noTablesText([{ kind: 'contents' }], 'Use --contents.')).toMatch(/arguments and values\. Use --contents\.$/);
  expect(noTablesText([{ kind: 'unvalidated' }], 'Use --contents.')).toMatch(/validation codes.*a peer's blocks\.$/);
  expect(noTablesText(undefined, 'Use --contents.')).toBe('FTL knows no such tables.');
});
