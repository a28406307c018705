import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { Options } from '#app/config/options.ts';
import { FTL_VERSION } from '#app/version.ts';
import { compareText } from '#base/compareText.ts';
import { tryOr } from '#base/tryOr.ts';
import type { IncidentReport } from '#diagnosis/basics/incident.ts';
import { readIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { incidentTableOf } from '#diagnosis/incidents/stored/incidentTable.ts';
import { storedListsOf, tiedIncidents } from '#diagnosis/incidents/stored/storedIncident.ts';
import { isUnaffected } from '#diagnosis/traces/traceExplainer.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { HEARTBEAT_PREFIX, joinHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { readLag } from '#trace/lag.ts';
import type { Trace } from '#trace/trace.ts';
import { isSharedStore } from './configuredStore.ts';

/** This checkpoint holds digests of the evidence and of the incidents of the last derivation. Without it, incidents are derived again. */
export const DERIVATION_CHECKPOINT = 'derivation';
const Derivation = z.object({ at: z.string(), evidence: z.string(), incidents: z.string() });

/** Lets `shownIncidents` return the stored incidents as long as their evidence is unchanged, because a derivation takes seconds. */
export const withStoredReport = (store: TraceStore, options: Pick<Options, 'store'>): TraceStore =>
  // Elasticsearch shows writes late, so its counts do not prove that nothing has changed.
  isSharedStore(options) ? store : Object.assign(store, { incidents: () => storedOrDerived(store) });

async function storedOrDerived(store: TraceStore): Promise<IncidentReport> {
  // While a collector runs, even the passing of time is evidence.
  const isLive = joinHeartbeats((await store.checkpoints(HEARTBEAT_PREFIX)).values(), Date.now()) !== null;
  if (isLive || (await readLag(store)) !== null) {
    return readIncidents(store);
  }
  const checkpoints = await store.checkpoints();
  const last = tryOr(() => Derivation.parse(JSON.parse(checkpoints.get(DERIVATION_CHECKPOINT) ?? '')), null);
  const others = [...checkpoints].filter(([key]) => key !== DERIVATION_CHECKPOINT);
  const evidence = digestOf([FTL_VERSION, await store.revision(), (await store.info()).records, ...others]);
  if (last?.evidence === evidence) {
    const stored = await readStored(store, last.at);
    // The rows differ if they could not be written, or if another process has changed them.
    if (digestOfIncidents(stored) === last.incidents) {
      return stored;
    }
  }
  const report = await readIncidents(store);
  if (report.at !== null && !report.isLive && report.failedChecks === undefined) {
    const derivation = JSON.stringify({ at: report.at, evidence, incidents: digestOfIncidents(report) });
    // If the store cannot be written, the next command only takes longer.
    await store.append([], new Map([[DERIVATION_CHECKPOINT, derivation]])).catch(() => {});
  }
  return report;
}

/** The stored incidents, if no incident can concern a trace. Unlike `withStoredReport`, this also works while the store changes. */
export async function storedReportFor(store: TraceStore, trace: Trace): Promise<IncidentReport | undefined> {
  // A trace is shown even if its incidents cannot be read.
  const report = await readStored(store, null).catch(() => undefined);
  return report && isUnaffected(report, trace) ? report : undefined;
}

async function readStored(store: TraceStore, at: string | null): Promise<IncidentReport> {
  const table = incidentTableOf(store);
  await table.load();
  return { at, isLive: false, ...storedListsOf(table.all.values()) };
}

const digestOfIncidents = (report: IncidentReport): string =>
  digestOf([...tiedIncidents(report), ...[...(report.retired ?? [])].toSorted(([a], [b]) => compareText(a, b))]);

function digestOf(parts: readonly unknown[]): string {
  const hash = createHash('sha256');
  parts.forEach((part) => hash.update(`${JSON.stringify(part)}\n`));
  return hash.digest('base64');
}
