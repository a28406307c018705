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
import { type Heartbeat, HEARTBEAT_PREFIX, joinHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { readLag } from '#trace/lag.ts';
import type { Trace } from '#trace/trace.ts';
import { isSharedStore } from './configuredStore.ts';
import { derivationSocketOf, requestDerivation } from './derivationSocket.ts';

/** This checkpoint holds digests of the evidence and of the incidents of the last derivation. Without it, incidents are derived again. */
export const DERIVATION_CHECKPOINT = 'derivation';
/** The time that a report is about, and the digest of its incidents. */
const Derivation = z.object({ at: z.string(), incidents: z.string() });
type Derivation = z.infer<typeof Derivation>;
const LastDerivation = Derivation.extend({ evidence: z.string() });

/** Lets `shownIncidents` return the stored incidents if they are known to be current, because a derivation takes seconds. */
export function withStoredReport(store: TraceStore, options: Pick<Options, 'store'>): TraceStore {
  // Elasticsearch shows writes late, so its counts do not prove that nothing has changed.
  if (isSharedStore(options)) {
    return store;
  }
  let socket = derivationSocketOf(options);
  const incidents = async (): Promise<IncidentReport> => {
    const heartbeat = joinHeartbeats((await store.checkpoints(HEARTBEAT_PREFIX)).values(), Date.now());
    if (heartbeat === null) {
      return storedOrDerived(store);
    }
    // While a collector runs, even the passing of time is evidence, so no earlier derivation is current.
    const report = socket === null ? null : await derivedByServer(store, socket, heartbeat);
    if (report === null) {
      // Some commands read the incidents several times, and should wait only once for a server that hangs.
      socket = null;
    }
    return report ?? readIncidents(store);
  };
  return Object.assign(store, { incidents });
}

async function storedOrDerived(store: TraceStore): Promise<IncidentReport> {
  if ((await readLag(store)) !== null) {
    return readIncidents(store);
  }
  const checkpoints = await store.checkpoints();
  const last = tryOr(() => LastDerivation.parse(JSON.parse(checkpoints.get(DERIVATION_CHECKPOINT) ?? '')), null);
  const others = [...checkpoints].filter(([key]) => key !== DERIVATION_CHECKPOINT);
  const evidence = digestOf([FTL_VERSION, await store.revision(), (await store.info()).records, ...others]);
  const stored = last?.evidence === evidence ? await readResult(store, last) : null;
  if (stored !== null) {
    return stored;
  }
  const report = await readIncidents(store);
  const derivation = derivationOf(report);
  if (derivation !== null && !report.isLive) {
    const checkpoint = new Map([[DERIVATION_CHECKPOINT, JSON.stringify({ ...derivation, evidence })]]);
    // If the store cannot be written, the next command only takes longer.
    await store.append([], checkpoint).catch(() => {});
  }
  return report;
}

/** The server has the evidence in memory and reads only what has changed, so its derivation costs a fraction of a command's. */
async function derivedByServer(
  store: TraceStore,
  socket: string,
  { until }: Heartbeat,
): Promise<IncidentReport | null> {
  const answer = await requestDerivation(socket);
  const derivation = tryOr(() => Derivation.parse(JSON.parse(answer ?? '')), null);
  const stored = derivation !== null && Date.parse(derivation.at) >= until ? await readResult(store, derivation) : null;
  return stored && { ...stored, isLive: true };
}

/** The server's side of `derivedByServer`: describes a report that it has just derived and stored. Null if no command may use it. */
export function answerForCommand(report: IncidentReport | null): string | null {
  const derivation = report?.isLive === true ? derivationOf(report) : null;
  return derivation && JSON.stringify(derivation);
}

/** Null if checks have failed, because their errors are not stored. */
const derivationOf = (report: IncidentReport): Derivation | null =>
  report.at === null || report.failedChecks !== undefined
    ? null
    : { at: report.at, incidents: digestOfIncidents(report) };

/** Null if the stored incidents differ, because they could not be written, or because another process has changed them. */
async function readResult(store: TraceStore, { at, incidents }: Derivation): Promise<IncidentReport | null> {
  const stored = await readStored(store, at);
  return digestOfIncidents(stored) === incidents ? stored : null;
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
