import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import { readIncidents, shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { incidentReaderOf } from '#diagnosis/incidents/reading/incidentReader.ts';
import { TraceExplainer } from '#diagnosis/traces/traceExplainer.ts';
import { exampleRecords } from '#store/conformance/exampleRecords.ts';
import { appendAndRefresh, refreshAll } from '#store/conformance/readEverything.ts';
import { StoreError } from '#store/errors.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { logRecords } from '#test/unit/assembleRecorded.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import type { Trace } from '#trace/trace.ts';
import { DERIVATION_CHECKPOINT, storedReportFor, withStoredReport } from './storedReport.ts';

const RECORDS = logRecords(globSync(vectorPath('fabric-incidents', 'logs/orderer1*'))[0]!, 'all');
const URL = 'sqlite::memory:';

async function filledStore() {
  const store = withStoredReport(await openStore(URL), { store: URL });
  onTestFinished(() => store.close());
  await store.append(RECORDS.slice(0, -1));
  await refreshAll(store);
  return { store, derive: vi.spyOn(incidentReaderOf(store), 'read') };
}

const setCheckpoint = (store: TraceStore, key: string, value: string) => store.append([], new Map([[key, value]]));

async function damageIncident(store: TraceStore): Promise<void> {
  const [id = ''] = (await store.incidentVersions()).keys();
  await store.saveIncidents([{ id, endedAt: null, json: '{' }]);
}

test.for<[string, (store: TraceStore) => Promise<unknown>]>([
  ['a record is added', (store) => store.append(RECORDS.slice(-1))],
  ['a checkpoint changes', (store) => setCheckpoint(store, 'file:peer0.log', '1')],
  ['an incident is damaged', damageIncident],
  ['the digests are damaged', (store) => setCheckpoint(store, DERIVATION_CHECKPOINT, '{')],
])('shows the stored incidents without a derivation until %s', async ([, change]) => {
  const { store, derive } = await filledStore();
  const report = await shownIncidents(store);
  expect(report.incidents).not.toEqual([]);
  expect(await shownIncidents(store)).toEqual(report);
  expect(derive).toHaveBeenCalledTimes(1);
  await change(store);
  await shownIncidents(store);
  expect(derive).toHaveBeenCalledTimes(2);
});

test('derives the incidents each time while a collector runs', async () => {
  const { store, derive } = await filledStore();
  await setCheckpoint(store, `${HEARTBEAT_PREFIX}a`, JSON.stringify({ since: 0, until: Date.now() + 600_000 }));
  await shownIncidents(store);
  expect(await shownIncidents(store)).toMatchObject({ isLive: true });
  expect(derive).toHaveBeenCalledTimes(2);
});

test.for(['saveIncidents', 'append'] as const)('shows every incident although %s fails', async (write) => {
  const { store } = await filledStore();
  vi.spyOn(store, write).mockRejectedValue(new StoreError('disk_full', 'full'));
  const report = await shownIncidents(store);
  expect(report.incidents).not.toEqual([]);
  expect(await shownIncidents(store)).toEqual(report);
});

test('explains a trace from the stored incidents only if a derivation gives the same', async () => {
  const { store } = await filledStore();
  await store.append(logRecords(globSync(vectorPath('fabric-incidents', 'logs/peer0*org1*'))[0]!, 'all'));
  await refreshAll(store);
  const { items } = await store.traces({ limit: 500 });
  const traces = await Promise.all(items.map(async (key) => (await store.trace(key))!));
  const withReports = async () => {
    const all = await Promise.all(
      traces.map(async (trace) => ({ trace, report: await storedReportFor(store, trace) })),
    );
    return all.filter(({ report }) => report !== undefined);
  };
  // Nothing is stored yet, as with a collector that has not derived the latest incidents.
  const early = await withReports();
  const derived = new TraceExplainer(store, await shownIncidents(store));
  const late = await withReports();
  expect(early).not.toEqual([]);
  expect(late).toHaveLength(early.length);
  expect(early.length).toBeLessThan(traces.length);
  for (const { trace, report } of [...early, ...late]) {
    expect(await new TraceExplainer(store, report).explain(trace)).toEqual(await derived.explain(trace));
  }
});

/** What `ftl trace` shows. */
const explained = async (store: TraceStore, trace: Trace) =>
  new TraceExplainer(store, await storedReportFor(store, trace)).explain(trace);

test('does not trust an ended incident after later evidence has arrived, and reads each stored incident once', async () => {
  using folder = temporaryFolder();
  const url = `sqlite:${join(folder.path, 'ftl.db')}`;
  const command = async <T>(use: (store: TraceStore) => Promise<T>): Promise<T> => {
    const store = withStoredReport(await openStore(url), { store: url });
    try {
      return await use(store);
    } finally {
      await store.close();
    }
  };
  const earlier = await command(async (store) => {
    await appendAndRefresh(store, logRecords(globSync(vectorPath('fabric-incidents', 'logs/peer0*org1*'))[0]!, 'all'));
    const report = await shownIncidents(store);
    await appendAndRefresh(store, RECORDS);
    return report;
  });
  const ended = earlier.incidents.filter(({ to }) => to !== null);
  const keys = ended.flatMap(({ id }) => earlier.affected.get(id)?.slice(0, 1) ?? []);
  await command(async (store) => {
    const traces = (await Promise.all(keys.map((key) => store.trace(key)))).filter((one) => one !== null);
    const shown = [];
    for (const trace of traces) {
      shown.push(await explained(store, trace));
    }
    const explainedBy = (report: IncidentReport) =>
      Promise.all(traces.map((trace) => new TraceExplainer(store, report).explain(trace)));
    expect(shown).toEqual(await explainedBy(await readIncidents(store)));
    expect(shown).not.toEqual(await explainedBy(earlier));
  });
  await command(async (store) => {
    const rows = vi.spyOn(store, 'incidentRows');
    await explained(store, (await store.trace(keys[0]!))!);
    const ids = rows.mock.calls.flatMap(([batch]) => batch);
    expect(ids.toSorted()).toEqual([...(await store.incidentVersions()).keys()].toSorted());
  });
});

test('derives the incidents for a trace without findings that took some seconds', async () => {
  const { store } = await filledStore();
  await store.append(exampleRecords());
  await refreshAll(store);
  const [valid] = (await store.traces({ state: ['valid'], limit: 1 })).items;
  const trace = { ...(await store.trace(valid!))!, findings: [] };
  expect(await storedReportFor(store, { ...trace, durationUs: 500_000 })).toBeDefined();
  expect(await storedReportFor(store, { ...trace, durationUs: 4_600_000 })).toBeUndefined();
});
