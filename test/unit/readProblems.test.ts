import { expect, onTestFinished, test } from 'vitest';
import { readProblems } from '#diagnosis/incidents/reading/readProblems.ts';
import { at, blockRecords, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';

const read = async (from: Parameters<typeof readProblems>[0], max = 1000) => {
  const kept: unknown[] = [];
  let count = 0;
  const traces: typeof from.traces = async (query) => {
    const page = await from.traces(query);
    count += page.items.filter(({ startedAt }) => query.order !== 'asc' || startedAt === null).length;
    return page;
  };
  const store = { traces, problemOutcomes: from.problemOutcomes!.bind(from) };
  const oldest = await readProblems(store, [], ({ block }) => kept.push(block?.number), max);
  return { kept, count, oldest };
};

test('skips long periods of isolated conflicts, and finds all other problems', async () => {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  const CONFLICT = 'MVCC_READ_CONFLICT';
  // A block's number is its time in seconds.
  const failed = (number: number, code = CONFLICT) => blockRecords({ number, txs: { [txIdOf(`${number}a`)]: code } });
  const txs = [{ id: txIdOf('undated'), type: 'ENDORSER_TRANSACTION', code: CONFLICT }];
  await store.append([
    ...Array.from({ length: 130 }, (_, n) => failed(100 * (n + 1))).flat(),
    ...[1, 2, 3].flatMap((n) => failed(6000 + n)),
    ...failed(12_001, 'BAD_RWSET'),
    record({ channel: 'z', point: 'block.header', source: 'block', block: { number: 5 }, txs }),
  ]);
  await store.refresh();
  const kept = [12_001, 12_000, 6003, 6002, 6001, 6000, 100, 5];
  expect(await read(store)).toEqual({ kept, count: 18, oldest: null });
  expect(await read(store, 80)).toMatchObject({ kept: kept.slice(0, 6), oldest: Date.parse(at(5_500_000)) });
});
