import * as fc from 'fast-check';
import { expect } from 'vitest';
import { sha256 } from '#base/sha256.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { TRACE_SORTS, type TraceQuery } from '#trace/search/traceQuery.ts';
import type { View } from '#trace/search/view.ts';
import { TX_STATES } from '#trace/states.ts';
import { BREAKDOWNS } from '#trace/statistics.ts';
import { openStore } from '../openStore.ts';
import type { TraceStore } from '../traceStore.ts';
import {
  arbitraryHistory,
  BLOCK_MS,
  HISTORY_BLOCKS,
  HISTORY_CHANNELS,
  HISTORY_IDS,
  HISTORY_KEYS,
  HISTORY_MS,
} from './arbitraryHistory.ts';
import { CROWD } from './arbitraryLedger.ts';
import { at, client, O1, orderer, P1, P3, START } from './exampleRecords.ts';
import { allPages, refreshAll } from './readEverything.ts';
import { IS_LONG, simulationRuns } from '#test/kit/setup/testRuns.ts';

/** The test options for a test that calls `compareAnswers`. No such test has more than five cases in its short form. */
export const TEST_OPTIONS = IS_LONG ? { timeout: simulationRuns(5) * 60_000 } : {};

/** Times among the records of a block, and between two blocks. */
const NEAR_BLOCK_MS = [0, 1, 20, 60, BLOCK_MS / 2];

const historyTime = fc.noBias(fc.nat(HISTORY_MS)).map(at);
const anyOf = <const T>(...values: readonly T[]) =>
  fc.oneof(fc.constantFrom(...values), fc.subarray([...values], { minLength: 1, maxLength: 2 }));
const organizations = ['Org1MSP', 'Org2MSP', 'OrdererMSP'];

/** An object with at most `most` of the fields, because many conditions together select nothing. */
function someOf<T>(fields: { readonly [Name in keyof T]: fc.Arbitrary<T[Name]> }, most: number) {
  const names = fc.shuffledSubarray(Object.keys(fields) as (keyof T)[], { maxLength: most });
  return fc
    .tuple(fc.record<T>(fields), names)
    .map(([all, chosen]) => Object.fromEntries(chosen.map((name) => [name, all[name]])) as Partial<T>);
}

const NAMED = {
  channel: anyOf(...HISTORY_CHANNELS, ''),
  participant: anyOf(P1, P3, O1, client.id!),
  chaincode: anyOf('basic', 'other'),
  function: anyOf('TransferAsset', 'CreateAsset'),
  code: anyOf('VALID', 'MVCC_READ_CONFLICT', 'NONE'),
  state: anyOf(...TX_STATES),
  finding: anyOf('ambiguous_tx_id', 'endorsement_failed', 'outcome_unknown'),
  startedBy: anyOf(...organizations),
  endorsedBy: anyOf(...organizations),
};
const view: fc.Arbitrary<View> = fc.record({
  channels: fc.option(fc.subarray([...HISTORY_CHANNELS]), { freq: 2 }),
  organizations: fc.option(fc.subarray(organizations)),
  orderers: fc.constant([orderer.id!]),
});
const CONDITIONS = {
  ...NAMED,
  not: someOf(NAMED, 2),
  hasProblem: fc.boolean(),
  isPurge: fc.boolean(),
  minSeverity: fc.constantFrom('info', 'warning', 'error'),
  minDurationUs: fc.constantFrom(0, 150_000, 5_000_000),
  maxDurationUs: fc.constantFrom(0, 152_000, 5_000_000),
  block: fc.nat(HISTORY_BLOCKS),
  txId: anyOf('abcd', 'abcd11', 'Odd-', HISTORY_IDS[5]!),
  among: fc.array(fc.record({ channel: fc.constantFrom(...HISTORY_CHANNELS), txId: fc.constantFrom(...HISTORY_IDS) })),
  text: fc.constantFrom(...HISTORY_KEYS, 'transfer org1', 'ABCD11', 'mvcc', 'user1'),
};

export function questionsAbout(time: fc.Arbitrary<string>) {
  const search: fc.Arbitrary<TraceQuery> = fc
    .tuple(
      someOf({ ...CONDITIONS, from: time, to: time }, 2),
      someOf({ view, sort: fc.constantFrom(...TRACE_SORTS), order: fc.constantFrom('asc', 'desc') }, 3),
    )
    .map(([conditions, more]) => Object.assign({}, conditions, more));
  return fc.record({
    searches: fc.array(search, { minLength: 12, maxLength: 12 }),
    ranges: fc.array(someOf({ from: time, to: time, view }, 2), { minLength: 2, maxLength: 2 }),
    view,
    block: fc.nat(HISTORY_BLOCKS),
  });
}
type Questions = ReturnType<typeof questionsAbout> extends fc.Arbitrary<infer T> ? T : never;

/** How records reach a store: in an order that `salt` determines, in batches, each followed by nothing, a refresh or a repetition. */
const delivery = fc.record({
  salt: fc.nat(),
  batches: fc.array(fc.tuple(fc.integer({ min: 1, max: 60 }), fc.constantFrom('all', 'all', 'some', 'none', 'again')), {
    maxLength: 6,
    size: 'max',
  }),
});
type Delivery = typeof delivery extends fc.Arbitrary<infer T> ? T : never;

async function deliver(store: TraceStore, records: readonly StoredRecord[], { salt, batches }: Delivery) {
  const rest = records
    .map((record) => ({ record, place: sha256(`${salt} ${record.id}`) }))
    .toSorted((a, b) => Buffer.compare(a.place, b.place))
    .map(({ record }) => record);
  for (const [size, next] of batches) {
    const batch = rest.splice(0, size);
    await store.append(batch);
    if (next === 'again') {
      await store.append(batch);
    } else if (next !== 'none') {
      await (next === 'all' ? refreshAll(store) : store.refresh({ limit: 2 }));
    }
  }
  await store.append(rest);
}

/** The answers by question. Omits values that depend on arrival order by design, such as revisions and the order of an export. */
async function answersOf(store: TraceStore, asked: Questions): Promise<Map<string, unknown>> {
  await refreshAll(store);
  // This is a list rather than a map, because a question may occur twice, and each query must finish before the store is closed.
  const answers: (readonly [question: string, answer: Promise<unknown>])[] = [];
  const add = (question: string, answer: Promise<unknown>) => answers.push([question, answer]);
  const ask = <Name extends keyof TraceStore>(
    name: Name,
    ...args: TraceStore[Name] extends (...args: infer Args) => unknown ? Args : never
  ) => add(`${name} ${JSON.stringify(args)}`, Reflect.apply(store[name] as () => Promise<unknown>, store, args));

  add('export', exported(store));
  const listed = await allPages(async (cursor) => store.traces({ limit: 9, ...(cursor !== undefined && { cursor }) }));
  const guessed = HISTORY_IDS.slice(0, 5).map((txId) => ({ channel: 'mychannel', txId }));
  for (const { channel, txId } of [...listed.filter(({ chaincode }) => chaincode !== CROWD), ...guessed]) {
    ask('records', { channel, txId });
    ask('trace', { channel, txId });
  }
  add('all traces', Promise.resolve(listed));
  for (const key of guessed) {
    ask('spans', key);
    ask('find', key.txId, { isWhole: true });
  }
  ask('find', 'abcd', { limit: 100 });
  ask('find', 'abcd', { limit: 1, channel: 'other' });
  ask('find', 'abcd1111e', { limit: 2 });
  for (const query of asked.searches) {
    const page = async (cursor: string | undefined) =>
      store.traces({ ...query, limit: Math.max(7, listed.length >> 3), ...(cursor !== undefined && { cursor }) });
    add(`traces ${JSON.stringify(query)}`, allPages(page));
    ask('countTraces', query, 5);
  }
  for (const query of asked.ranges) {
    ask('countStates', query);
    ask('statistics', { ...query, by: BREAKDOWNS });
  }
  ask('statistics', { channel: 'mychannel', from: at(0), to: at(2 * HISTORY_MS), bucketUs: 3_000_000 });
  ask('statistics', { channel: 'mychannel' });
  ask('keys', {});
  for (const key of HISTORY_KEYS) {
    const name = { channel: 'mychannel', namespace: 'basic', key };
    ask('keyHistory', name);
    ask('keyCounts', name);
    ask('keyState', name, { block: asked.block, index: 0 });
  }
  ask('activity');
  ask('activity', asked.view);
  add(
    'blocks',
    allPages(async (cursor) => store.blocks({ limit: 5, ...(cursor !== undefined && { cursor }) })),
  );
  for (const channel of HISTORY_CHANNELS) {
    ask('block', channel, 3);
    for (const ms of NEAR_BLOCK_MS) {
      ask('blockSince', channel, at(asked.block * BLOCK_MS + ms));
    }
    ask('channelHistory', channel);
    ask('encodedFacts', channel);
    add(`blockRecords ${channel}`, recordIdsOfBlocks(store, channel));
  }
  for (const name of ['nodes', 'leaders', 'channels', 'channelSummaries', 'certificates'] as const) {
    ask(name);
  }
  add('changes', changed(store));
  return new Map(await Promise.all(answers.map(async ([question, answer]) => [question, await answer] as const)));
}

async function exported(store: TraceStore): Promise<StoredRecord[]> {
  const records = await allPages(async (cursor) => {
    const { records: items, next } = await store.exportRecords(cursor ?? null, { limit: 100 });
    return { items, next };
  });
  return records.toSorted((a, b) => (a.id < b.id ? -1 : 1));
}

async function recordIdsOfBlocks(store: TraceStore, channel: string): Promise<string[]> {
  const blocks = await store.blockRecords(channel, [1, 2, 3, 4, 5]);
  return [...blocks].flatMap(([number, records]) => records.map(({ id }) => `${number} ${id}`)).toSorted();
}

async function changed(store: TraceStore): Promise<string[]> {
  const { traces, blocks } = await store.changes(0);
  return [...traces, ...blocks].map((one) => `${one.channel} ${'txId' in one ? one.txId : one.number}`).toSorted();
}

type OpenTested = (clock: () => number) => Promise<{ readonly store: TraceStore; close(): Promise<void> }>;

/**
 * Checks that a store which receives random records in a random order answers like an SQLite store that receives them in another
 * one, before and after retention.
 */
export async function compareAnswers(numRuns: number, open: OpenTested, history = arbitraryHistory): Promise<void> {
  const cases = fc.record({
    records: history,
    deliveries: fc.tuple(delivery, delivery),
    asked: questionsAbout(historyTime),
    // Either a time at which the last transactions are in progress, or a time long after that.
    now: fc.constantFrom(START + HISTORY_MS + 1000, START + 1000 * HISTORY_MS),
    dropBefore: historyTime,
  });
  await assertCases(numRuns, cases, async ({ records, deliveries, asked, now, dropBefore }) => {
    const reference = await openStore('sqlite::memory:', { clock: () => now });
    const tested = await open(() => now);
    try {
      await deliver(reference, records, deliveries[0]);
      await deliver(tested.store, records, deliveries[1]);
      await expectSameAnswers(tested.store, reference, asked, dropBefore);
    } finally {
      await reference.close();
      await tested.close();
    }
  });
}

/** Compares before and after retention. */
export async function expectSameAnswers(
  store: TraceStore,
  reference: TraceStore,
  asked: Questions,
  dropBefore: string,
): Promise<void> {
  const compare = async (when: string) => {
    const found = await answersOf(store, asked);
    for (const [question, expected] of await answersOf(reference, asked)) {
      expect(found.get(question), `${question} ${when}`).toEqual(expected);
    }
  };
  await compare('before retention');
  const dropped = [await store.dropBefore(dropBefore), await reference.dropBefore(dropBefore)];
  await compare(`after retention up to ${dropBefore}`);
  expect(dropped[0]).toEqual(dropped[1]);
}

export async function assertCases<T>(
  numRuns: number,
  cases: fc.Arbitrary<T>,
  check: (one: T) => Promise<void>,
): Promise<void> {
  const property = fc.asyncProperty(fc.noBias(cases), check);
  // Shrinking is off, because it would fill hundreds of stores. The message names the question whose answers differ.
  await fc.assert(property, { numRuns: simulationRuns(numRuns), endOnFailure: true });
}
