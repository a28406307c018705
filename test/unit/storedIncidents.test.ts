import { hash, randomUUID } from 'node:crypto';
import { copyFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { copyStore } from '#app/cli/store/copyStore.ts';
import { incidentById } from '#diagnosis/incidents/incidentById.ts';
import { IncidentReader } from '#diagnosis/incidents/reading/incidentReader.ts';
import { SAVE_MS } from '#diagnosis/incidents/stored/incidentTable.ts';
import { P1, peer, record } from '#store/conformance/exampleRecords.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { StoreError } from '#store/errors.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { downgradeStore } from '#test/kit/trace/olderStore.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { logRecords, recordsOf } from './assembleRecorded.ts';

const FOLDER = vectorPath('fabric-incidents');
const LOGS = readdirSync(`${FOLDER}/logs`).map((file) => logRecords(`${FOLDER}/logs/${file}`, 'all'));
const PARTS = [...LOGS, recordsOf(FOLDER, null, true)];

async function open(path = ':memory:', readOnly = false): Promise<TraceStore> {
  const store = await openSqliteStore(path, { readOnly });
  onTestFinished(() => store.close());
  return store;
}

async function add(store: TraceStore, records: readonly StoredRecord[]): Promise<TraceStore> {
  await store.append(records);
  await refreshAll(store);
  return store;
}

const folder = temporaryFolder();
const IMPORTED = join(folder.path, 'imported.db');
beforeAll(async () => (await add(await openSqliteStore(IMPORTED), PARTS.flat())).close());
afterAll(folder.remove);

/** The path of a new store with the whole recording, whose incidents nobody has read. */
function imported(): string {
  const path = join(folder.path, randomUUID());
  copyFileSync(IMPORTED, path);
  return path;
}

async function acknowledge(store: TraceStore, id: string): Promise<void> {
  const entry = { kind: 'acknowledgement', subject: `incident/${id}`, content: { acknowledged: true } };
  await store.addToJournal({ at: '2026-12-26T00:00:00.000Z', by: 'Ann', verified: false, ...entry });
}

/** Reads the incidents with a new reader, as a new process would. */
const read = (store: TraceStore) => new IncidentReader(store).read();

test('keeps every ID when logs are imported one after the other, also in a copy of the store', async () => {
  const store = await open();
  const ids = new Set<string>();
  for (const part of PARTS) {
    (await read(await add(store, part))).incidents.forEach(({ id }) => ids.add(id));
  }
  const report = await read(store);
  expect([...ids].filter((id) => incidentById(report, id) === undefined)).toEqual([]);
  const atOnce = await read(await open(imported()));
  const [found, expected] = [report, atOnce].map(({ incidents }) => incidents.map(({ id: _id, ...rest }) => rest));
  expect(found).toEqual(expected);

  const copy = await open();
  await copyStore(store, copy);
  expect(await read(copy)).toEqual(report);
});

test('neither changes nor writes ended incidents after 3,100 later failures', async () => {
  const store = await open(imported());
  const before = await read(store);
  const ended = before.incidents.filter(({ to }) => to !== null);
  const failures = Array.from({ length: 3100 }, (_, n) => {
    const txId = n.toString(16).padStart(8, '0').repeat(8);
    const call = { channel: 'mychannel', tx_id: txId, node: P1, receiver: peer(P1), status: 500, error: 'no asset' };
    const one = record({ point: 'endorse.response', ...call });
    const time = new Date(Date.parse(before.at!) + 600_000 + n * 6000).toISOString();
    return { id: one.id, record: { ...one.record, '@timestamp': time } };
  });
  const save = vi.spyOn(store, 'saveIncidents');
  const after = await read(await add(store, failures));
  expect(ended.length).toBeGreaterThan(5);
  expect(ended.map(({ id }) => [incidentById(after, id), after.affected.get(id)])).toEqual(
    ended.map((one) => [one, before.affected.get(one.id)]),
  );
  expect(save.mock.calls.flat(2).map(({ id }) => id)).not.toContain(ended.at(-1)!.id);
});

test('responds while the disk is full, saves the incidents later, and then neither derives nor writes them again', async () => {
  const store = await add(await open(), LOGS[0]!);
  let now = 0;
  const reader = new IncidentReader(store, () => now);
  const save = vi.spyOn(store, 'saveIncidents').mockRejectedValueOnce(new StoreError('disk_full', 'full'));
  const report = await reader.read();
  await reader.read();
  expect(save).toHaveBeenCalledTimes(1);
  now += SAVE_MS;
  await reader.read();
  expect((await store.incidentVersions()).size).toBe(report.incidents.length);
  expect(await read(store)).toEqual(report);
  expect(await reader.read()).toBe(report);
  expect(save).toHaveBeenCalledTimes(2);
});

test('finds the incident of an acknowledged ID that an earlier release computed from a different start time', async () => {
  const { incidents } = await read(await add(await open(), LOGS[0]!));
  const { id, nodes, from, evidence } = incidents.find(
    (one) => one.nodes.length === 1 && one.kind.startsWith('node_'),
  )!;
  const start = evidence.find(({ at, records }) => at > from && records.length > 0)!.at;
  const earlierId = hash('sha256', `${nodes[0]}\0${Date.parse(start)}`).slice(0, 12);
  const store = await add(await open(), LOGS[0]!);
  await acknowledge(store, earlierId);
  expect((await read(store)).incidents.map((one) => one.id)).toEqual(
    incidents.map((one) => (one.id === id ? earlierId : one.id)),
  );
});

/** The incident IDs that commit 473096cb computed from this recording. */
const EARLIER_IDS = {
  '1fef96b5552d': 'orderer_removed',
  c2ba91457a7a: 'certificate_revoked',
  '58c9b6e2ccf4': 'chaincode_unavailable',
  '7871e0c8b258': 'state_database_unavailable',
  f7827266f5ca: 'quorum_lost',
  e02a2a327a50: 'node_frozen',
  c4eadcd4d24a: 'node_down',
  dc95167e210a: 'conflict_storm',
  '3aa48f2d1d34': 'policy_changed',
};

test('keeps the IDs that were acknowledged in a store without stored incidents, also if it is read-only', async () => {
  const path = imported();
  const earlier = await open(path);
  for (const id of Object.keys(EARLIER_IDS)) {
    await acknowledge(earlier, id);
  }
  await earlier.close();
  downgradeStore(path, 7, 'DROP TABLE incident');
  for (const readOnly of [true, false]) {
    const store = await open(path, readOnly);
    const report = await read(store);
    const found = Object.keys(EARLIER_IDS).map((id) => incidentById(report, id));
    expect(found.map((one) => one?.isWithdrawn ?? one?.kind)).toEqual(Object.values(EARLIER_IDS));
    expect((await store.incidentVersions()).size > 0).toBe(!readOnly);
  }
});
