import { afterEach, beforeEach, expect, it } from 'vitest';
import { DAY_MS } from '#base/timeUnits.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { ADMIN, doneRecords, HABITS, recordsOfAll, SURPRISES } from '#test/kit/behaviour/habitRecords.ts';
import { CONTENTS_POINT } from '#trace/contents/contentsRecord.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { PROFILE_LIMITS, type Profiled, Profiles } from './profiles.ts';
import type { Source } from './slice.ts';

const SMALL = { ...PROFILE_LIMITS, slice: 10 };
const ALL = recordsOfAll([...HABITS, ...SURPRISES]);

let store: TraceStore;
let source: Source;
/** Transactions whose keys were loaded. */
let loaded: number;

beforeEach(async () => {
  store = await openSqliteStore(':memory:');
  loaded = 0;
  source = {
    store: {
      traces: (query) => store.traces(query),
      changes: (revision, options) => store.changes(revision, options),
      revision: () => store.revision(),
      keySets: (keys) => {
        loaded += keys.length;
        return store.keySets(keys);
      },
    },
    contents: (keys) => store.contents(keys),
  };
});
afterEach(() => store.close());

async function add(records: readonly StoredRecord[]): Promise<void> {
  await store.append(records);
  while ((await store.refresh()).remaining > 0) {}
}

const kindsOf = ({ identities }: Profiled) =>
  identities?.flatMap(({ observations }) => observations.map(({ kind }) => kind)).toSorted();
const anew = () => new Profiles().read(source);

it('rereads only the newest slice when transactions arrive, and gives the same result as a full read', async () => {
  const profiles = new Profiles(SMALL);
  await add(recordsOfAll(HABITS));
  expect(kindsOf(await profiles.read(source))).toEqual([]);
  await add(recordsOfAll(SURPRISES, HABITS.length));
  loaded = 0;
  const profiled = await profiles.read(source);
  expect(loaded).toBeLessThan(20);
  expect(kindsOf(profiled)).toEqual(['first_call', 'first_call', 'odd_hour', 'value']);
  expect(profiled).toEqual(await anew());
});

it('withdraws a reported first call when an earlier call is imported later', async () => {
  const profiles = new Profiles(SMALL);
  await add(ALL);
  await profiles.read(source);
  await add(doneRecords(200, { by: ADMIN, ms: 3 * DAY_MS + 5, name: 'TransferAsset', key: 'old', value: 1 }));
  expect(kindsOf(await profiles.read(source))).toEqual(['first_call', 'odd_hour', 'value']);
});

it('reports nothing until further requests have read the whole history', async () => {
  await add(ALL);
  const profiles = new Profiles({ ...SMALL, request: 30 });
  expect(await profiles.read(source)).toMatchObject({ transactions: 30, identities: null });
  expect(await profiles.read(source)).toMatchObject({ transactions: 60, identities: null });
  expect(await profiles.read(source)).toEqual(await anew());
});

it('says where the history ends if the store holds more than its limit', async () => {
  await add(ALL);
  const profiled = await new Profiles({ ...SMALL, transactions: 20, days: 1 }).read(source);
  expect(profiled).toMatchObject({ transactions: 20, isCut: true, from: '2026-05-15T12:00:00.000Z' });
  expect(kindsOf(profiled)).toEqual([]);
});

it('reads beyond its limit of transactions until the history has enough days to detect unusual behaviour', async () => {
  await add(ALL);
  expect(await new Profiles({ ...SMALL, transactions: 20 }).read(source)).toEqual(await anew());
});

it('needs no more memory for a busy hour than for a quiet one, and notices a late transaction in it', async () => {
  const done = { by: ADMIN, name: 'CreateAsset', key: 'busy', value: 110 };
  const busy = Array.from({ length: 120 }, (_, n) => ({ ...done, ms: 2 * DAY_MS + 1000 * n }));
  await add([...ALL, ...recordsOfAll(busy, 100)]);
  // The quiet days have about 230 entries, and every two transactions of the busy hour would add three more.
  expect(await new Profiles({ ...SMALL, slice: 2, entries: 260 }).read(source)).toEqual(await anew());
  const profiles = new Profiles(SMALL);
  expect(await profiles.read(source)).toEqual(await anew());
  await store.dropContentsBefore(at(2 * DAY_MS + 60_000));
  expect(await profiles.read(source)).toEqual(await anew());
  await add(doneRecords(300, { ...done, ms: 2 * DAY_MS + 5, name: 'TransferAsset' }));
  expect(await profiles.read(source)).toEqual(await anew());
});

it('keeps its history if more transactions have changed than one request can read', async () => {
  const profiles = new Profiles({ ...SMALL, request: 10 });
  await add(ALL);
  while ((await profiles.read(source)).identities === null) {}
  const done = { by: ADMIN, name: 'CreateAsset', key: 'new', value: 110 };
  await add(
    recordsOfAll(
      Array.from({ length: 45 }, (_, n) => ({ ...done, ms: 19 * DAY_MS + n })),
      100,
    ),
  );
  loaded = 0;
  expect(await profiles.read(source)).toMatchObject({ identities: null });
  while ((await profiles.read(source)).identities === null) {}
  expect(loaded).toBeLessThan(45 + 20);
  expect(await profiles.read(source)).toEqual(await anew());
});

it('forgets the transactions that retention has deleted', async () => {
  const profiles = new Profiles(SMALL);
  await add(ALL);
  await profiles.read(source);
  await store.dropBefore(at(10 * DAY_MS));
  const profiled = await profiles.read(source);
  expect([profiled.transactions, kindsOf(profiled)]).toEqual([36, []]);
});

it('compares contents that are collected later, and forgets expired contents', async () => {
  const profiles = new Profiles(SMALL);
  await add(ALL.filter(({ record }) => record.ftl.point !== CONTENTS_POINT));
  expect(kindsOf(await profiles.read(source))).not.toContain('value');
  await add(ALL);
  expect(kindsOf(await profiles.read(source))).toContain('value');
  await store.dropContentsBefore(at(10 * DAY_MS));
  expect(kindsOf(await profiles.read(source))).not.toContain('value');
});
