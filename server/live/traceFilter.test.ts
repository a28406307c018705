import { afterAll, beforeAll, expect, it } from 'vitest';
import { recordsOf } from '#test/unit/assembleRecorded.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { type TraceConditions, TraceFilter } from './traceFilter.ts';

let store: TraceStore;
let all: readonly TraceSummary[];

beforeAll(async () => {
  store = await openSqliteStore(':memory:');
  await store.append(recordsOf(vectorPath('fabric-v3.1.5'), 'all', true));
  while ((await store.refresh()).remaining > 0) {}
  all = (await store.changes(0, { limit: 10_000 })).traces;
});
afterAll(() => store.close());

it.each<TraceConditions>([
  {},
  { channel: 'mychannel' },
  { channel: '' },
  { state: ['invalid', 'rejected'] },
  { code: 'NONE' },
  { code: 'MVCC_READ_CONFLICT' },
  { chaincode: 'basic' },
  { function: 'CreateAsset' },
  { participant: 'peer0.org1.example.com' },
  { participant: 'ORG1' },
  { finding: 'mvcc_conflict' },
  { finding: 'never_ordered', minSeverity: 'warning' },
  { minSeverity: 'error' },
  { minDurationUs: 0 },
  { minDurationUs: 500_000, maxDurationUs: 2_000_000 },
  { block: 12 },
  { channel: ['mychannel', ''], not: { state: 'valid', chaincode: ['_lifecycle', 'lscc'] } },
  { function: ['CreateAsset', 'ReadAsset'], not: { participant: 'peer0.org2.example.com' } },
  { startedBy: 'Org2MSP' },
  { startedBy: ['Org1MSP', 'Org2MSP'], not: { endorsedBy: 'Org2MSP' } },
  { endorsedBy: 'Org1MSP', not: { finding: 'mvcc_conflict' } },
  { finding: ['mvcc_conflict', 'never_ordered'], minSeverity: 'warning' },
  { hasProblem: true },
  { hasProblem: false },
  { text: 'createasset' },
  { text: 'USER1 basic' },
  { text: 'CreateAsset nothing' },
  { text: '  ' },
])('selects the same traces as the store for %j', async (query) => {
  const found = new Set<string>();
  for (let cursor: string | null | undefined; cursor !== null; ) {
    const page = await store.traces({ ...query, limit: 1000, ...(cursor === undefined ? {} : { cursor }) });
    for (const { traceId } of page.items) {
      found.add(traceId);
    }
    cursor = page.next;
  }
  const selected = await new TraceFilter(query).select(all, store);
  expect(new Set(Array.from(selected, ({ traceId }) => traceId))).toEqual(found);
});

it('filters by time range and transaction ID like the store', async () => {
  const middle = all[Math.floor(all.length / 2)];
  if (middle?.startedAt === undefined || middle.startedAt === null) {
    throw new Error('no time');
  }
  const queries: TraceConditions[] = [
    { from: middle.startedAt },
    { to: middle.startedAt },
    { txId: middle.txId.slice(0, 8) },
    { txId: [middle.txId, all[0]?.txId.slice(0, 12) ?? ''] },
    { text: middle.txId.slice(5, 20).toUpperCase() },
  ];
  for (const query of queries) {
    const selected = await new TraceFilter(query).select(all, store);
    const { items } = await store.traces({ ...query, limit: 1000 });
    expect(items.length).toBeGreaterThan(0);
    expect([...selected].map(({ traceId }) => traceId).toSorted()).toEqual(
      items.map(({ traceId }) => traceId).toSorted(),
    );
  }
});

it('matches a transaction by a written key, which is not in its summary', async () => {
  const traces = await Promise.all(all.slice(0, 200).map(({ channel, txId }) => store.trace({ channel, txId })));
  const key = traces.flatMap((trace) => trace?.readWriteSets.flatMap(({ writes }) => writes ?? []) ?? [])[0]?.key;
  if (key === undefined) {
    throw new Error('no transaction wrote anything');
  }
  const { items } = await store.traces({ text: key, limit: 1000 });
  const selected = await new TraceFilter({ text: key }).select(all, store);
  expect(items.length).toBeGreaterThan(0);
  expect(selected.size).toBe(items.length);
});
