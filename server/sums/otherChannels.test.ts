import { expect, it, onTestFinished } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { at, record, stored } from '#store/conformance/exampleRecords.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { type LedgerTransaction, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { uncheckedSource } from '../traces/columns.ts';
import { readSums } from './readSums.ts';
import { sumSource } from './sumSource.ts';

const day = (n: number) => at(n * DAY_MS);
const paid = (n: number, more: Partial<LedgerTransaction> = {}) => ({ writes: { [`k${n}`]: { v: n } }, ...more });

/** The channel `other` has no contents, and lacks its second block. */
function otherChannel(chaincode: string): StoredRecord[] {
  const calls = [paid(1, { missing: 'contents' }), paid(2, { missing: 'block' }), paid(3, { missing: 'contents' })];
  return ledgerWithContents(calls, DAY_MS).map(({ record: made }) =>
    stored({ ...made, ftl: { ...made.ftl, channel: 'other', ...(made.ftl.chaincode !== undefined && { chaincode }) } }),
  );
}

async function storeWith(more: readonly StoredRecord[]) {
  const [store, indexes] = [await openSqliteStore(':memory:'), new LedgerIndexes()];
  onTestFinished(async () => {
    indexes.close();
    await store.close();
  });
  await store.append([...ledgerWithContents([paid(1), paid(2), paid(3)], DAY_MS), ...more]);
  await store.refresh();
  return async (query: TraceQuery, groupBy: readonly string[] = [], sum: string | null = 'write.v') => {
    const source = sumSource(uncheckedSource(store), (channel) => indexes.open(store, channel));
    const sums = await readSums(source, query, { groupBy, sum });
    return { ...sums, indexed: [...source.opened.keys()] };
  };
}

const GAP = [{ kind: 'blocks', count: 1 }];

it('names the gap of a channel without the chaincode only if the answer speaks for that channel too', async () => {
  const sums = await storeWith(otherChannel('loans'));
  const basic = { chaincode: 'basic' };
  expect(await sums(basic)).toMatchObject({ counted: 3, omissions: [] });
  expect(await sums({ ...basic, from: day(2) })).toMatchObject({ counted: 2, omissions: [], indexed: ['mychannel'] });
  expect(await sums(basic, ['creator'], null)).toMatchObject({ counted: 3, omissions: GAP });
  expect(await sums(basic, [], 'write.absent')).toMatchObject({ tables: [], omissions: GAP });
  expect(await sums({ where: { kind: 'term', term: basic } })).toMatchObject({ counted: 3, omissions: [] });
  expect((await sums({})).omissions).toContainEqual(GAP[0]);
  expect(await sums({ chaincode: 'unseen' })).toMatchObject({ tables: [], omissions: GAP });
});

it('names the gap of a channel that defines the chaincode, although no call was collected', async () => {
  const definition = { name: 'basic', sequence: 1, expression: 'ANY Endorsement' };
  const sums = await storeWith([
    ...otherChannel('loans'),
    record({ channel: 'other', point: 'chaincode.definition', source: 'block', block: { number: 1 }, definition }),
  ]);
  expect((await sums({ chaincode: 'basic' })).omissions).toEqual(GAP);
});

it('builds no index for a channel without contents, but names what the period lacks there', async () => {
  const sums = await storeWith(otherChannel('basic'));
  expect(await sums({ chaincode: 'basic', to: day(2.5) }, ['month'])).toMatchObject({
    counted: 2,
    omissions: [...GAP, { kind: 'contents', count: 1 }],
    periods: [{ channel: 'mychannel', dating: { by: 'nodes' } }],
    indexed: ['mychannel'],
  });
});
