import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { readLag } from '#trace/lag.ts';
import { at, blockRecords, type Given, P1, record, START, txIdOf } from '../../conformance/exampleRecords.ts';
import { readEverything } from '../../conformance/readEverything.ts';
import type { TraceStore } from '../../traceStore.ts';
import { Appender } from '../records/append.ts';
import type { Database } from '../database/database.ts';
import { SUMMARISE_AGAIN } from '../migrations/rebuild.ts';
import { openDatabase } from '../database/openDatabase.ts';
import { Parts } from '../parts.ts';
import { refreshChunk } from './refresh.ts';
import { Retention } from '../retention/retention.ts';
import { openSqliteStore } from '../sqliteStore.ts';
import { EXPANSION_STEP } from './invalidations.ts';
import { Summariser } from './summariser.ts';

const channel = 'mychannel';
const QUIET = { quietMs: 500 };

let folder: string;
let ms: number;
let store: TraceStore;
/** Two more connections to the store's file. */
let one: Parts;
let other: Parts;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-store-'));
  const path = join(folder, 'traces.db');
  const clock = () => START + ms;
  ms = 0;
  store = await openSqliteStore(path, { clock });
  const connect = (): Database => openDatabase(path, { busyTimeoutMs: 1 });
  [one, other] = [new Parts(connect(), clock), new Parts(connect(), clock)];
});
afterEach(async () => {
  vi.restoreAllMocks();
  one.db.close();
  other.db.close();
  await store.close();
  rmSync(folder, { recursive: true, force: true });
});

const idOf = (n: number) => txIdOf(String(n).padStart(8, '0'));
const numbers = (first: number, count: number) => Array.from({ length: count }, (_, n) => first + n);
const seen = (n: number, more: Partial<Given> = {}) =>
  record({ channel, node: P1, ms, point: 'tx.seen', tx_id: idOf(n), ...more });
const invoked = (n: number) =>
  record({ channel, node: P1, ms, point: 'chaincode.invoke', tx_id_prefix: idOf(n).slice(0, 8) });
const committed = (number: number, txs: readonly number[]) =>
  blockRecords({ number, ms, txs: Object.fromEntries(txs.map((n) => [idOf(n), 'VALID'])) });
const listed = async () =>
  (await store.traces({ limit: 1000 })).items.map(({ txId }) => Number(txId.slice(0, 8))).toSorted((a, b) => a - b);

/** Refreshes with one connection. `work` runs after the traces were assembled, on the same snapshot. */
function refreshDuring(work: () => unknown): { readonly remaining: number } {
  vi.spyOn(Summariser.prototype, 'assemble').mockImplementationOnce(function (this: Summariser, ...given) {
    vi.restoreAllMocks();
    this.assemble(...given);
    work();
  });
  return refreshChunk(one, 500);
}

test('keeps a transaction in the queue if another connection changes it while its trace is assembled', async () => {
  await store.append([seen(1), seen(2)]);
  const { remaining } = refreshDuring(() => new Appender(other).append([seen(1, { chaincode: 'late' })]));
  expect([remaining, await listed()]).toEqual([1, [1, 2]]);
  await store.refresh();
  expect((await store.traces({ chaincode: 'late' })).items).toHaveLength(1);
});

test('keeps the newer summary that another connection wrote while the trace was assembled', async () => {
  await store.append([seen(1)]);
  refreshDuring(() => {
    new Appender(other).append([seen(1, { chaincode: 'late' })]);
    refreshChunk(other, 500);
  });
  expect((await store.traces({})).items).toMatchObject([{ chaincode: 'late' }]);
});

test('writes no summary of a transaction that retention deleted while it was assembled', async () => {
  await store.append([seen(1)]);
  refreshDuring(() => {
    const retention = new Retention(other, at(1000));
    while (retention.step()) {}
  });
  expect(await store.info()).toMatchObject({ records: 0, traces: 0 });
});

test('keeps cached rows when another connection appends, and reads them again after it has deleted some', async () => {
  const records = committed(1, [1, 2]);
  await store.append(records);
  const before = await readEverything(store);
  one.sync();
  const forget = vi.spyOn(one, 'forgetRows');
  await store.append([seen(3)]);
  one.sync();
  expect(forget).not.toHaveBeenCalled();
  const retention = new Retention(other, at(60_000));
  while (retention.step()) {}
  await store.append(records);
  expect(await readEverything(store)).toEqual(before);
});

test('summarises the oldest, the failed and the newest transactions first when the queue exceeds the limit', async () => {
  for (const n of numbers(1, 20)) {
    ms++;
    await store.append([seen(n, n === 7 ? { point: 'endorse.response', status: 500 } : {})]);
  }
  expect(await store.refresh({ limit: 8 })).toMatchObject({ refreshed: 8, remaining: 12 });
  expect(await listed()).toEqual([1, 7, ...numbers(15, 6)]);
});

test('reports how many transactions wait and when the oldest of them was first changed', async () => {
  expect(await store.backlog()).toEqual({ transactions: 0, oldestAt: null });
  await store.append([seen(1)]);
  ms = 5000;
  await store.append([seen(1), seen(2)]);
  expect(await store.backlog()).toEqual({ transactions: 2, oldestAt: new Date(START).toISOString() });
  await store.refresh();
  expect(await store.backlog()).toEqual({ transactions: 0, oldestAt: null });
});

test('summarises old transactions after recent ones, newest first, and does not count them as lag', async () => {
  await store.append([seen(1)]);
  await store.refresh();
  await store.append([seen(2)]);
  ms = 1;
  await store.append(numbers(3, 60).map((n) => seen(n, { ms: -n * DAY_MS, point: 'endorse.response', status: 500 })));
  await store.refresh({ limit: 3, ...QUIET });
  expect(await listed()).toEqual([1, 2, 3, 4]);
  ms = 60_000;
  const past = { transactions: 58, until: new Date(START - 5 * DAY_MS).toISOString() };
  expect(await store.backlog()).toEqual({ transactions: 58, oldestAt: null, past });
  expect(await readLag(store, START + ms)).toBeNull();
  await store.refresh();
  expect(await listed()).toEqual(numbers(1, 62));
});

test('reports pending old transactions after each chunk while all summaries are recomputed', async () => {
  await store.append(numbers(1, EXPANSION_STEP + 100).map((n) => seen(n, { ms: n - 2 * DAY_MS })));
  await store.append([seen(0)]);
  await store.refresh();
  one.db.exec(SUMMARISE_AGAIN);
  for (let chunk = 0; chunk < 2; chunk++) {
    await store.refresh({ limit: EXPANSION_STEP / 2 });
    expect((await store.backlog()).past).toBeDefined();
  }
});

test('treats the end of an old recording as the present, even if a transaction is dated in the future', async () => {
  await store.append([seen(1, { ms: -100 * DAY_MS }), seen(2, { ms: 100 * DAY_MS })]);
  await store.refresh();
  await store.append([seen(3, { ms: -100 * DAY_MS - 1000 })]);
  expect(await readLag(store, START + 60_000)).toMatchObject({ summarising: { transactions: 1 } });
});

test('reuses the count of a large backlog for a while, unless it was emptied', async () => {
  one.db.exec(`WITH RECURSIVE n (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM n WHERE n < 30000)
    INSERT INTO dirty (tx) SELECT n FROM n`);
  await store.backlog();
  one.db.exec('DELETE FROM dirty WHERE tx <= 1000');
  expect((await store.backlog()).transactions).toBe(30_000);
  ms = 1000;
  expect((await store.backlog()).transactions).toBe(29_000);
  one.db.exec('DELETE FROM dirty');
  expect((await store.backlog()).transactions).toBe(0);
});

test('postpones nothing while few transactions wait', async () => {
  await store.append(numbers(1, 50).map((n) => seen(n)));
  expect(await store.refresh(QUIET)).toMatchObject({ refreshed: 50, remaining: 0 });
});

test('postpones a transaction under load until it is in a block, for at most ten quiet periods', async () => {
  await store.append(numbers(1, 60).map((n) => seen(n)));
  ms = 1000;
  await store.append(committed(1, [1, 2]));
  expect(await store.refresh(QUIET)).toEqual({ refreshed: 2, remaining: 0, dueInMs: 500 });
  expect(await listed()).toEqual([1, 2]);
  ms = 5001;
  await store.refresh(QUIET);
  expect(await listed()).toEqual(numbers(1, 60));
});

test.each([
  { lag: 1, refreshed: 0 },
  { lag: 100, refreshed: 60 },
])('summarises $refreshed transactions under load while a peer is $lag blocks behind', async ({ lag, refreshed }) => {
  const commit = { channel, point: 'gossip.commit' } as const;
  await store.append([
    record({ ...commit, node: 'slow', block: { number: 200 - lag } }),
    record({ ...commit, node: P1, block: { number: 200 }, txs: numbers(1, 60).map((n) => ({ id: idOf(n) })) }),
  ]);
  expect(await store.refresh(QUIET)).toMatchObject({ refreshed });
});

test('summarises postponed transactions and shortened IDs after the clock was set back', async () => {
  await store.append(numbers(1, 60).map((n) => (n % 2 === 0 ? seen(n) : invoked(n))));
  ms = -3_600_000;
  expect(await store.refresh(QUIET)).toMatchObject({ refreshed: 60 });
});

test('postpones the provisional trace of a shortened ID under load for as long as commits take', async () => {
  await store.append(numbers(1, 60).map(invoked));
  ms = 4000;
  await store.append(committed(1, [1]));
  await store.refresh(QUIET);
  ms = 4600;
  await store.refresh(QUIET);
  ms = 5500;
  await store.refresh(QUIET);
  expect([await listed(), (await store.backlog()).oldestAt]).toEqual([[1], null]);
  ms = 7000;
  await store.refresh(QUIET);
  expect(await listed()).toEqual(numbers(1, 60));
});

test('counts shortened IDs as a backlog, except while a running refresh postpones them for slow commits', async () => {
  await store.append(numbers(1, 60).map(invoked));
  expect((await store.backlog()).oldestAt).toBe(new Date(START).toISOString());
  ms = 30_000;
  one.queue.latency = 30_000_000;
  refreshChunk(one, 500, QUIET.quietMs);
  expect(await store.backlog()).toEqual({ transactions: 60, oldestAt: null });
  ms = 41_000;
  expect((await store.backlog()).oldestAt).toBe(new Date(START).toISOString());
});

test('replaces a provisional trace in one step, even if that exceeds the refresh limit', async () => {
  await store.append([invoked(1)]);
  await store.refresh();
  await store.append([seen(1)]);
  await store.refresh({ limit: 1 });
  expect((await store.traces({})).items).toMatchObject([{ txId: idOf(1) }]);
});

test('estimates a large backlog between counts, and notices when another connection has emptied it', () => {
  one.db.exec(`WITH RECURSIVE n (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM n WHERE n < 30000)
    INSERT INTO dirty (tx) SELECT n FROM n`);
  expect([refreshChunk(one, 500).remaining, refreshChunk(one, 500).remaining]).toEqual([29_500, 29_000]);
  other.db.exec('DELETE FROM dirty');
  expect(refreshChunk(one, 500)).toEqual({ refreshed: 0, remaining: 0 });
});
