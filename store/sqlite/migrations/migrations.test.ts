import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { CHANNEL, T0, TX_ID } from '#test/kit/trace/exampleNetwork.ts';
import { downgradeStore, unpackStore, WITHOUT_SUMS } from '#test/kit/trace/olderStore.ts';
import { exampleContents, storedContents } from '../../conformance/contentsSuite.ts';
import { readEverything, refreshAll } from '../../conformance/readEverything.ts';
import { blockRecords, record, START } from '../../conformance/exampleRecords.ts';
import { exampleSpan, traceId } from '../../conformance/exampleSpans.ts';
import type { TraceStore } from '../../traceStore.ts';
import { openSqliteStore } from '../sqliteStore.ts';
import { HISTORY_INDEXES } from './format8.ts';
import { STORE_FORMAT } from './storeFormat.ts';

const CURRENT_FORMAT = STORE_FORMAT.migrations.length;
const LOST = '5b3da9543b46';
const WON = '16baba19d6e6';

const DECISION = {
  at: '2026-05-01T12:00:00.000Z',
  by: 'Ann',
  verified: false,
  kind: 'test',
  subject: 'a',
  content: {},
} as const;

let folder: string;
let path: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ftl-store-'));
  path = join(folder, 'traces.db');
  unpackStore('sqlite-1', path);
});
afterEach(() => {
  rmSync(folder, { recursive: true, force: true });
});

const schemaVersion = () => {
  const db = new DatabaseSync(path, { readOnly: true });
  const version = db.prepare('PRAGMA user_version').get()?.['user_version'];
  db.close();
  return version;
};

test('searches an older file that lacks the indexes for long histories, and adds them once it is writable', async () => {
  for (const readOnly of [true, false]) {
    const store = await openSqliteStore(path, { readOnly });
    const [lost] = (await store.traces({ txId: LOST })).items;
    expect((await store.traces({ text: lost!.txId })).items).toEqual([lost]);
    expect((await store.blocks({ channel: 'mychannel', limit: 2 })).items).toHaveLength(2);
    await store.close();
    using db = new DatabaseSync(path, { readOnly: true });
    const added = HISTORY_INDEXES.filter(({ name }) =>
      db.prepare('SELECT 1 FROM sqlite_schema WHERE name = ?').get(name),
    );
    expect(added).toEqual(readOnly ? [] : HISTORY_INDEXES);
  }
});

test('migrates a version 1 store to the same answers as a new store with its records', async () => {
  expect(schemaVersion()).toBe(1);
  const store = await openSqliteStore(path);
  expect(schemaVersion()).toBe(CURRENT_FORMAT);
  // The store is complete immediately, with states derived from the validation codes.
  expect(await store.info()).toMatchObject({ records: 555, traces: 71 });
  expect(Object.keys((await store.statistics({})).states).toSorted()).toEqual(['invalid', 'unknown', 'valid']);
  await refreshAll(store);
  // Transactions that version 1 classified as never ordered now have the state unknown.
  const found = (await store.statistics({})).findings.map(({ code }) => code);
  expect(found).toContain('outcome_unknown');
  expect(found).not.toContain('never_ordered');

  const copy = await openSqliteStore(':memory:');
  let after: string | null = null;
  do {
    const page = await store.exportRecords(after);
    await copy.append(page.records);
    after = page.next;
  } while (after !== null);
  expect(await readEverything(store)).toEqual(await readEverything(copy));

  const [lost] = (await store.traces({ txId: LOST })).items;
  const trace = await store.trace({ channel: 'mychannel', txId: lost?.txId ?? '' });
  expect(trace?.findings.map(({ message }) => message).join(' ')).toContain(`Transaction ${WON}`);
  const key = trace?.readWriteSets.find(({ namespace }) => namespace === 'basic')?.reads[0]?.key ?? '';
  const users = (await store.traces({ text: key })).items.map(({ txId }) => txId);
  expect(users).toEqual((await copy.traces({ text: key })).items.map(({ txId }) => txId));
  expect(users).toContain(trace?.txId);
  const name = { channel: 'mychannel', namespace: 'basic', key };
  expect(await store.keyHistory(name)).toEqual(await copy.keyHistory(name));
  expect(await store.keys({ limit: 1000 })).toEqual(await copy.keys({ limit: 1000 }));
  await copy.close();
  await store.close();
});

test('says that the keys of a version 5 store are not indexed, until a refresh has indexed them', async () => {
  unpackStore('sqlite-5', path);
  const store = await openSqliteStore(path);
  const [set] = await store.keySets((await store.traces({ code: 'MVCC_READ_CONFLICT' })).items);
  const name = { channel: set!.channel, namespace: set!.writes[0]!.namespace, key: set!.writes[0]!.key };
  const before = await store.keyHistory(name);
  expect(before.gaps).toContainEqual(expect.objectContaining({ kind: 'indexing' }));
  await refreshAll(store);
  const { items, gaps } = await store.keyHistory(name);
  expect(items.filter(({ outcome }) => outcome === 'applied')).toEqual(before.items);
  expect(items).toContainEqual(expect.objectContaining({ txId: set!.txId, outcome: 'failed' }));
  expect(gaps.map(({ kind }) => kind)).not.toContain('indexing');
  await store.close();
  const db = new DatabaseSync(path, { readOnly: true });
  expect(db.prepare('SELECT place FROM key_use WHERE scope = -1').all()).toEqual([]);
  db.close();
});

test('reads a read-only version 1 store without migrating it', async () => {
  const store = await openSqliteStore(path, { readOnly: true });
  expect((await store.traces({ state: 'valid', limit: 1000 })).items).toHaveLength(52);
  expect((await store.traces({ text: 'CreateAsset', limit: 1000 })).items.length).toBeGreaterThan(30);
  expect(await store.journal(0)).toEqual([]);
  await expect(store.addToJournal(DECISION)).rejects.toMatchObject({ code: 'read_only' });
  expect(await store.journal(0)).toEqual([]);
  await store.close();
  expect(schemaVersion()).toBe(1);
});

test('a store of version 2 gets a journal and spans, and keeps everything else', async () => {
  await (await openSqliteStore(path)).close();
  const kept = "name NOT IN ('journal', 'span', 'sqlite_sequence', 'stale', 'backfill')";
  const rows = () => {
    using db = new DatabaseSync(path);
    return db
      .prepare(`SELECT name FROM sqlite_schema WHERE type = 'table' AND ${kept}`)
      .all()
      .map(({ name }) => [name, db.prepare(`SELECT * FROM ${String(name)}`).all()]);
  };
  const before = rows();
  downgradeStore(path, 2, 'DROP TABLE journal; DROP TABLE span');
  const reader = await openSqliteStore(path, { readOnly: true });
  expect(await reader.journal(0)).toEqual([]);
  expect(await reader.spans({ channel: 'mychannel', txId: LOST })).toEqual({ items: [], truncated: false });
  await reader.close();
  const store = await openSqliteStore(path);
  expect(schemaVersion()).toBe(CURRENT_FORMAT);
  expect(rows()).toEqual(before);
  expect(await store.addToJournal(DECISION)).toEqual({ seq: 1, ...DECISION });
  const added = exampleSpan({ trace: traceId('a'), id: 1, txId: 'shop' });
  await store.append([added]);
  expect((await store.spans({ channel: 'mychannel', txId: 'shop' })).items).toMatchObject([{ record: added.id }]);
  await store.close();
});

test('a store of version 5 gets new summaries, because the rules for states have changed', async () => {
  const before = await openSqliteStore(path);
  await refreshAll(before);
  const { states } = await before.statistics({});
  await before.close();
  downgradeStore(path, 5, `UPDATE shape SET json = json_set(json, '$.state', 'rejected') WHERE code IS NULL`);
  const store = await openSqliteStore(path);
  expect((await store.statistics({})).states).not.toEqual(states);
  await refreshAll(store);
  expect((await store.statistics({})).states).toEqual(states);
  await store.close();
});

test("moves seals that an earlier release stored as facts, except each node's newest", async () => {
  const db = new DatabaseSync(path);
  const add = db.prepare('INSERT INTO fact (id, time, content, json) VALUES (?, ?, ?, ?)');
  for (let minute = 0; minute < 30; minute++) {
    const name = `peer${minute % 2}`;
    const seal = { 'service.node.name': name, ftl: { version: 1, point: 'seal', stage: 'signed', sender: { name } } };
    add.run(Buffer.alloc(8, minute + 1), minute * 60_000_000, minute, JSON.stringify(seal));
  }
  db.close();
  const count = (table: string) => {
    using file = new DatabaseSync(path);
    return Number(file.prepare(`SELECT count(*) AS n FROM ${table}`).get()?.['n']);
  };
  const [facts, others] = [count('fact'), count('loose')];
  await (await openSqliteStore(path)).close();
  expect([count('fact'), count('loose')]).toEqual([facts - 28, others + 28]);
  await (await openSqliteStore(path)).close();
  expect([count('fact'), count('loose')]).toEqual([facts - 28, others + 28]);
});

test('a store of version 6 has no contents when it is read, and gets a table for them when it is written', async () => {
  await (await openSqliteStore(path)).close();
  downgradeStore(path, 6, 'DROP TABLE contents');
  const contents = exampleContents('aa', { Owner: 'Zoe' });
  const reader = await openSqliteStore(path, { readOnly: true });
  expect(await reader.contents([contents])).toEqual([]);
  expect(await reader.countTraces({ text: 'CreateAsset', withContents: true }, 10)).toBe(10);
  await reader.close();
  expect(schemaVersion()).toBe(6);
  const store = await openSqliteStore(path);
  await store.append([storedContents(contents)]);
  expect(await store.contents([contents])).toEqual([contents]);
  expect(await store.info()).toMatchObject({ schemaVersion: CURRENT_FORMAT, records: 556, traces: 71 });
  await store.close();
});

test('a store of version 7 gives the same counts before, while and after refresh writes its sums', async () => {
  const old = await openSqliteStore(path);
  const txs = Object.fromEntries(Array.from({ length: 200 }, (_, n) => [`tx${n}`, 'VALID']));
  await old.append(blockRecords({ channel: 'busy', number: 1, txs, ms: -START / 2 }));
  await refreshAll(old);
  const expected = await countsOf(old);
  await old.close();
  downgradeStore(path, 7, WITHOUT_SUMS);
  const reader = await openSqliteStore(path, { readOnly: true });
  expect(await countsOf(reader)).toEqual(expected);
  await reader.close();
  const store = await openSqliteStore(path);
  const other = await openSqliteStore(path, { readOnly: true });
  expect([await countsOf(store), await countsOf(other)]).toEqual([expected, expected]);
  expect(await store.refresh({ limit: 1 })).toMatchObject({ dueInMs: 0 });
  expect(await countsOf(store)).toEqual(expected);
  await refreshAll(store);
  using db = new DatabaseSync(path);
  expect(db.prepare('SELECT DISTINCT width FROM period_sum').all()).toHaveLength(3);
  expect([await countsOf(store), await countsOf(other)]).toEqual([expected, expected]);
  await Promise.all([store.close(), other.close()]);
});

const countsOf = async (store: TraceStore) =>
  Promise.all([
    store.statistics({}),
    store.activity(),
    store.channelSummaries(),
    store.info().then(({ traces }) => traces),
  ]);

test('corrects only the summary to which format 7 attached a log line from another month', async () => {
  unpackStore('sqlite-7-shortened', path);
  const store = await openSqliteStore(path);
  const listed = async () =>
    (await store.traces({ txId: 'abcdef01' })).items.map(({ txId, participants }) => [
      txId.length,
      participants.includes('peer0.org2.example.com'),
    ]);
  expect(await listed()).toEqual([[64, true]]);
  // The correction does not wait for the pass over all summaries, which takes long in a large store.
  const file = new DatabaseSync(path);
  file.exec('DELETE FROM stale');
  file.close();
  expect(await store.refresh()).toMatchObject({ refreshed: 1, remaining: 0 });
  expect(await listed()).toEqual([
    [8, true],
    [64, false],
  ]);
  await store.close();
});

const clock = () => T0 / 1000 + 60_000;
const rowsOf = async (store: TraceStore) =>
  (await store.traces({})).items.map(({ state, missing }) => `${state} ${missing}`).toSorted();

test('finds the summaries of a version 7 store when a later fact changes them', async () => {
  unpackStore('sqlite-7', path);
  const store = await openSqliteStore(path, { clock });
  const unobserved = async () => {
    await refreshAll(store);
    return (await store.traces({ block: 2 })).items[0]!.unobserved;
  };
  const before = await unobserved();
  const elected = { channel: CHANNEL, point: 'leader.gossip', stage: 'static', sender: { name: 'another' } } as const;
  await store.append([record({ ...elected, ms: T0 / 1000 - START })]);
  expect(await unobserved()).toBe(before + 1);
  await store.close();
});

test('corrects summaries that lack a read basis, in a copy when read-only and once in the file when writable', async () => {
  const written = unpackStore('sqlite-7', path);
  const reader = await openSqliteStore(path, { readOnly: true, clock });
  await refreshAll(reader);
  expect(await rowsOf(reader)).toEqual(['rejected 0', 'valid 0', 'valid 0', 'valid 1', 'valid 1']);
  expect(await reader.trace({ channel: CHANNEL, txId: TX_ID })).toMatchObject({ state: 'rejected' });
  await reader.close();
  expect(readFileSync(path).equals(written)).toBe(true);

  for (const refreshed of [5, 0]) {
    const store = await openSqliteStore(path, { clock });
    expect(await store.refresh()).toMatchObject({ refreshed, remaining: 0 });
    expect(await rowsOf(store)).toEqual(['rejected 0', 'valid 0', 'valid 0', 'valid 1', 'valid 1']);
    await store.close();
  }
  expect(schemaVersion()).toBe(CURRENT_FORMAT);
});

test('finds the contents of a version 7 store before and after they are indexed', async () => {
  const store = await openSqliteStore(path);
  const { channel, txId } = (await store.traces({ txId: WON })).items[0]!;
  await store.append([storedContents(exampleContents('aa', { Owner: 'Zoe' }, { channel, txId }))]);
  await store.close();
  const withoutIndex =
    'DROP TABLE contents_segment; DROP TABLE contents_page; DROP TRIGGER contents_new; DROP TRIGGER contents_old';
  downgradeStore(path, 7, `${withoutIndex}; UPDATE contents SET key = 5000`);
  for (const readOnly of [true, false]) {
    const opened = await openSqliteStore(path, { readOnly });
    const count = () => opened.countTraces({ field: 'Owner:Zoe', withContents: true }, 10);
    expect(await count()).toBe(1);
    await opened.refresh();
    expect(await count()).toBe(1);
    await opened.close();
  }
  using db = new DatabaseSync(path);
  expect(db.prepare('SELECT * FROM contents_segment').all()).toEqual([{ last: 5000, stale: 0 }]);
});
