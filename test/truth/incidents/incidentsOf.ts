import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import type { Network } from '#trace/topology/network.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { type Heartbeat, HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';

export async function settle(store: TraceStore): Promise<void> {
  while ((await store.refresh()).remaining > 0) {}
}

export interface RecordedIncidents extends IncidentReport {
  readonly network: Network;
}

/** Returns the incidents that FTL derives from these records. */
export async function incidentsOf(records: readonly StoredRecord[], heartbeat?: Heartbeat): Promise<RecordedIncidents> {
  const store = await openStore('sqlite::memory:');
  try {
    await store.append(records, heartbeat && new Map([[HEARTBEAT_PREFIX, JSON.stringify(heartbeat)]]));
    await settle(store);
    const report = await readIncidents(store);
    if (report.failedChecks !== undefined) {
      throw new AggregateError(report.failedChecks.values(), 'checks failed');
    }
    return { ...report, network: await store.network() };
  } finally {
    await store.close();
  }
}
