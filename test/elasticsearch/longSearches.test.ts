import { afterAll, beforeAll, expect, inject, onTestFinished, test } from 'vitest';
import { withLowPriority } from '#base/priority.ts';
import { parseTime } from '#base/timestamps.ts';
import { allTraces } from '#store/allTraces.ts';
import { at, exampleRecords, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { findingKind } from '#store/core/statistics/traceCounts.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { storePlace } from './freshStore.ts';
import { watchedCluster } from './watchedCluster.ts';

const place = storePlace(inject('elasticsearchUrl'));
let store: TraceStore;
let sqlite: TraceStore;

async function add(records: readonly StoredRecord[]): Promise<void> {
  for (const one of [store, sqlite]) {
    await one.append(records);
    while ((await one.refresh()).remaining > 0) {}
  }
}

const fromBlock = (id: string, n: number) =>
  record({
    ms: 500_000 + n,
    channel: 'mychannel',
    tx_id: id,
    point: 'block.tx',
    source: 'block',
    block: { number: 500 },
    tx_index: n,
    client_time: at(500_000 + n),
    code: 'VALID',
    rw_sets: [
      { namespace: 'many', reads: [], writes: ['a', 'b', 'c', 'd'].map((end) => ({ key: `key${n % 700}${end}` })) },
    ],
  });
const idsOf = (items: readonly TraceSummary[]) => items.map(({ txId }) => txId);

beforeAll(async () => {
  [store, sqlite] = [await place.open(), await openStore('sqlite::memory:')];
  const untimed = Array.from({ length: 1100 }, (_, n) => fromBlock(txIdOf(`${n}e`), n));
  await add([...exampleRecords(), ...untimed]);
});
afterAll(async () => {
  await sqlite.close();
  await place.destroy();
});

async function pagesOf(query: TraceQuery, maxExamined: number, most: number) {
  const pages = [await store.partialTraces!(query, maxExamined)];
  for (let cursor = pages[0]!.next; cursor !== null && pages.length < most; cursor = pages.at(-1)!.next) {
    pages.push(await store.partialTraces!({ ...query, cursor }, maxExamined));
  }
  return pages;
}

test.each(['asc', 'desc'] as const)(
  'sorts by duration like SQLite if most transactions have none: %s',
  async (order) => {
    const query = { sort: 'durationUs', order } as const;
    const all = (await Array.fromAsync(allTraces(sqlite, query, 2000))).flat();
    expect(new Set(all.map(({ durationUs }) => durationUs === null)).size).toBe(2);
    for (const limit of [1, 5, 367]) {
      const pages = await pagesOf({ ...query, limit }, Infinity, 4);
      expect(pages.flatMap(({ items }) => idsOf(items))).toEqual(idsOf(all.slice(0, 4 * limit)));
    }
  },
);

test.each<TraceQuery>([{ text: '9e' }, { text: '7e', sort: 'durationUs' }, { text: 'e1', order: 'asc' }])(
  'finds each match once when a search of transaction IDs stops early and is resumed: %j',
  async (query) => {
    const expected = idsOf((await sqlite.traces({ ...query, limit: 1000 })).items);
    const pages = await pagesOf(query, 1090, 2);
    pages.push(await store.traces({ ...query, limit: 1000, cursor: pages.at(-1)!.next! }));
    expect(pages.flatMap(({ items }) => idsOf(items))).toEqual(expected);
    expect(pages[0]).toHaveProperty('searchedTo');
    expect(await store.partialCount!(query, 2000, 1090)).toMatchObject({ isStopped: true });
    expect(await store.partialCount!(query, 2000, 2000)).toEqual({ count: expected.length, isStopped: false });
  },
);

test('estimates from the same sample as SQLite', async () => {
  const query = { from: at(0), not: { participant: 'absent' } };
  const [own, expected] = [await store.thinSample!(query, 50), await sqlite.thinSample!(query, 50)];
  expect(own!.oneIn).toBe(expected!.oneIn);
  expect(own!.items.length).toBeGreaterThan(10);
  expect(idsOf(own!.items).toSorted()).toEqual(idsOf(expected!.items).toSorted());
});

test('finds a search word in a non-hexadecimal transaction ID as soon as the first such ID is stored', async () => {
  expect((await store.traces({ text: 'quirk' })).items).toEqual([]);
  await add([fromBlock('a-Quirky-id', 1100)]);
  expect(idsOf((await store.traces({ text: 'quirk' })).items)).toEqual(['a-Quirky-id']);
});

test('returns the same outcomes from problemOutcomes as from the summaries of transactions with a problem', async () => {
  const { items } = await store.traces({ hasProblem: true, limit: 1000 });
  const outcomes = await store.problemOutcomes!(1000);
  expect(items.length).toBeGreaterThan(1);
  expect(
    outcomes.map(({ startedUs, code, findings }) => [startedUs, code, new Set(findings.map(findingKind))]),
  ).toEqual(
    items.map(({ startedAt, code, findings }) => [
      startedAt && parseTime(startedAt),
      code,
      new Set(findings.map(findingKind)),
    ]),
  );
  expect(await store.problemOutcomes!(1)).toEqual(outcomes.slice(0, 1));
});

test('opens traces like SQLite if many are asked for at once with a low priority', async () => {
  const { items } = await sqlite.traces({ order: 'asc', limit: 50 });
  const keys = [{ channel: 'absent', txId: txIdOf('0f') }, items[0]!, ...items];
  const opened = async (one: TraceStore) => Promise.all(keys.map(async (key) => one.trace(key)));
  expect(await withLowPriority(async () => opened(store))).toEqual(await opened(sqlite));
});

test.each(['', 'key', 'key69'])('lists the first pages of many keys like SQLite: prefix "%s"', async (prefix) => {
  const first = await sqlite.keys({ prefix, limit: 20 });
  expect(await store.keys({ prefix, limit: 20 })).toEqual(first);
  const next = { prefix, limit: 20, cursor: first.next! };
  expect((await store.keys(next)).items).toHaveLength(20);
  expect(await store.keys(next)).toEqual(await sqlite.keys(next));
});

test('gives the statistics of SQLite if small slices share a search, and only some slices have durations', async () => {
  const query = {
    bucketUs: 100_000,
    from: at(0),
    to: at(150_000),
    by: ['function', 'organization', 'finding'],
  } as const;
  for (const asked of [query, { ...query, bucketUs: 500_000, to: at(600_000) }]) {
    const expected = await sqlite.statistics(asked);
    expect(expected.latency.total.count).toBeGreaterThan(0);
    expect(await store.statistics(asked)).toEqual(expected);
  }
});

const inBlock = (n: number, code: string, keys: readonly string[]) => {
  const sets =
    code === 'VALID'
      ? { reads: [], writes: keys.map((key) => ({ key })) }
      : { reads: keys.map((key) => ({ key, version: '1:0' })), writes: [] };
  const about = { channel: 'mychannel', tx_id: txIdOf(`${n}c0f`), block: { number: 600 }, tx_index: n, code };
  return record({
    ...about,
    ms: 600_000 + n,
    point: 'block.tx',
    source: 'block',
    rw_sets: [{ namespace: 'many', ...sets }],
  });
};

test('finds the winner of each conflict if many traces are opened at once and the writes of a hot key fill a shared search', async () => {
  const losers = Array.from({ length: 20 }, (_, n) => 2 + 2 * n);
  await add([
    inBlock(0, 'VALID', ['cold']),
    ...losers.flatMap((n) => [
      inBlock(n - 1, 'VALID', ['hot']),
      inBlock(n, 'MVCC_READ_CONFLICT', ['hot', 'cold', 'unwritten']),
    ]),
  ]);
  const traces = await Promise.all(
    losers.map(async (n) =>
      store.trace({ channel: 'mychannel', txId: txIdOf(`${n}c0f`) }, { withoutPolicyLookups: true }),
    ),
  );
  expect(
    traces.map((trace) => Object.fromEntries(trace!.conflictingWrites!.map(({ key, txId }) => [key, txId]))),
  ).toEqual(losers.map((n) => ({ hot: txIdOf(`${n - 1}c0f`), cold: txIdOf('0c0f') })));
});

test('estimates the backlog for the health check while the cluster answers no search', async () => {
  const cluster = await watchedCluster(inject('elasticsearchUrl'));
  onTestFinished(() => cluster.close());
  const watched = await openStore(`elasticsearch:${cluster.url}/${place.prefix}`);
  onTestFinished(() => watched.close());
  cluster.holdSearches();
  expect((await watched.backlog({ isRough: true })).transactions).toBe(0);
  await watched.append([fromBlock(txIdOf('7e57'), 1200)]);
  await expect.poll(async () => (await watched.backlog({ isRough: true })).transactions).toBeGreaterThan(0);
});
