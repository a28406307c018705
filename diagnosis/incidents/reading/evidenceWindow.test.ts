import { expect, onTestFinished, test, vi } from 'vitest';
import { HOUR_MS } from '#base/timeUnits.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { importedRecording } from '#test/kit/collector/importedRecording.ts';
import { blockRecords, exampleNode, P01, T0 } from '#test/kit/trace/exampleNetwork.ts';
import { FAULTS } from '#test/kit/trace/faults.ts';
import { recordsOf } from '#test/kit/trace/faultScenario.ts';
import { Scenario } from '#test/kit/trace/scenario.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { EvidenceWindow } from './evidenceWindow.ts';
import { IncidentReader } from './incidentReader.ts';
import { TroubledTransactions } from './troubledTransactions.ts';

/** Returns a function that reads the incidents some hours after the last transaction, while a collector runs. */
async function follow(store: TraceStore) {
  const load = vi.spyOn(TroubledTransactions.prototype, 'load');
  const list = vi.spyOn(TroubledTransactions.prototype, 'list');
  onTestFinished(async () => {
    load.mockRestore();
    list.mockRestore();
    await store.close();
  });
  const since = Date.parse((await store.traces({ limit: 1 })).items[0]!.startedAt!);
  let now = since;
  const reader = new IncidentReader(store, () => now);
  return async (hour: number, records: readonly StoredRecord[] = []) => {
    now = since + hour * HOUR_MS;
    await store.append(records, new Map([[HEARTBEAT_PREFIX, JSON.stringify({ since, until: now })]]));
    await refreshAll(store);
    const { at, affected, ...report } = await reader.read();
    // The lanes of an open incident end at the present.
    const incidents = JSON.parse(JSON.stringify(report.incidents).replaceAll(at!, 'now')) as typeof report.incidents;
    const held = (list.mock.settledResults.at(-1)!.value as unknown[]).length;
    return { incidents, affected, held, loads: load.mock.calls.length };
  };
}

async function followFault(name: string) {
  const store = await openSqliteStore(':memory:');
  await store.append(recordsOf(FAULTS[name]!), new Map());
  await refreshAll(store);
  return follow(store);
}

test.for(Object.keys(FAULTS))('keeps the incident of %s, and its transactions only while it is open', async (name) => {
  const readAt = await followFault(name);
  const first = await readAt(2);
  expect(first.incidents).not.toEqual([]);
  await readAt(8);
  const isOpen = first.incidents.some(({ to }) => to === null);
  expect(await readAt(9)).toEqual({ ...first, held: isOpen ? first.held : 0 });
});

test.for(['fabric-incidents', 'fabric-incidents-bft', 'fabric-grey-failures', 'fabric-production-faults'])(
  'keeps the incidents of %s while the window moves through them',
  async (name) => {
    const readAt = await follow(await importedRecording(name));
    await readAt(-1);
    const { incidents, affected } = await readAt(2);
    expect(incidents).not.toEqual([]);
    for (const hour of [3.9, 5.9, 7, 8]) {
      expect(await readAt(hour)).toMatchObject({ incidents, affected, loads: 1 });
    }
  },
);

test.for<[string, StoredRecord[]]>([
  ['a late transaction', blockRecords({ at: T0 + 70e6 })],
  ['a late fact', new Scenario().report(70, P01, 'panic', 'nil map').records],
  [
    'a new node',
    new Scenario().start(9 * 3600, exampleNode('peer', 'Org1MSP', 'peer2.org1.example.com', 7071)).records,
  ],
])('loads the forgotten evidence again after %s', async ([, records]) => {
  const readAt = await followFault('a slow function');
  const { held } = await readAt(2);
  expect(await readAt(8)).toMatchObject({ held: 0, loads: 1 });
  const after = await readAt(9, records);
  expect(after.loads).toBe(2);
  expect(after.held).toBeGreaterThanOrEqual(held);
});

test('loads the evidence again if forgetting it would change an incident', async () => {
  const readAt = await followFault('a standstill');
  const first = await readAt(2);
  using keepOnly = vi.spyOn(TroubledTransactions.prototype, 'keepOnly').mockImplementationOnce(function (
    this: TroubledTransactions,
  ) {
    this.traffic.clear();
  });
  using agrees = vi.spyOn(EvidenceWindow.prototype, 'agrees');
  expect((await readAt(8)).incidents).toEqual(first.incidents);
  expect(keepOnly).toHaveBeenCalled();
  expect(agrees).toHaveLastReturnedWith(false);
  expect(await readAt(9)).toEqual({ ...first, loads: 2 });
});

test('keeps an open incident after a reload, although the store no longer has its baseline', async () => {
  const { fault } = FAULTS['an organisation that drops out']!;
  const store = await openSqliteStore(':memory:');
  await store.append(recordsOf({ fault, otherwise: (call) => (call.second < 60 ? {} : fault(call)) }), new Map());
  await refreshAll(store);
  const readAt = await follow(store);
  const { id } = (await readAt(2)).incidents[0]!;
  await store.dropBefore(new Date(T0 / 1000 + 60_000).toISOString());
  await readAt(8);
  const { records } = new Scenario().start(9 * 3600, exampleNode('peer', 'Org1MSP', 'peer2.org1.example.com', 7071));
  expect(await readAt(9, records)).toMatchObject({ loads: 2, incidents: [{ id, to: null }] });
});

test('finds a standstill whose calls are five hours apart', async () => {
  const records = recordsOf({
    fault: () => ({}),
    otherwise: ({ second }) => (second < 100 ? {} : { order: Infinity }),
    rate: (second) => (second < 100 ? 1 : 1 / 18_000),
    until: 37_000,
  });
  const { first = [], later = [] } = Object.groupBy(records, ({ record }) =>
    Date.parse(record['@timestamp']) < T0 / 1000 + 6 * HOUR_MS ? 'first' : 'later',
  );
  const store = await openSqliteStore(':memory:');
  await store.append(first, new Map());
  await refreshAll(store);
  const readAt = await follow(store);
  await readAt(0.1);
  expect((await readAt(4.5)).incidents).toEqual([]);
  expect((await readAt(6, later)).incidents).toMatchObject([{ kind: 'blocks_overdue', to: null }]);
});
