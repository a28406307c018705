import type { Lag } from '#trace/lagSchema.ts';
import { KEPT_MS } from '#trace/metrics/metricChunk.ts';
import { BASELINE_MS } from '../../clues/metrics/deviation.ts';
import { isoOf } from '../../signals/time.ts';
import { holdsDespiteLag, isNewSilence } from '../blindness.ts';
import type { Clue, Incident, IncidentReport } from '../../basics/incident.ts';
import type { Look } from '../reading/horizon.ts';
import type { IncidentStore, WholeIncidentSource } from './incidentStore.ts';
import { IncidentTable } from './incidentTable.ts';
import { recoverUnstoredIncidents } from './migrations/unstoredIncidents.ts';
import { type BasisChange, basisReader, changeOf } from './periodBasis.ts';
import { reconcile } from './reconcile.ts';
import { endedAtOf, type StoredIncident, storedListsOf, tiedIncidents } from './storedIncident.ts';

type Store = IncidentStore & Pick<WholeIncidentSource, 'journal'>;

interface Derivation extends Look {
  readonly lag: Lag | null;
  /** Milliseconds. Retention has deleted earlier records. */
  readonly keptSince: number;
  /** Milliseconds. The evidence has no earlier transactions. */
  readonly readSince: number;
  /** Milliseconds. Earlier transactions exist, but are beyond the limits of what is read. */
  readonly limitedSince?: number;
}

/** Joins each derivation with the stored incidents. */
export class IncidentHistory {
  readonly #store: Store;
  readonly #now: () => number;
  readonly table: IncidentTable;
  #isFirst = true;

  constructor(store: Store, now: () => number, table = new IncidentTable(store, now)) {
    this.#store = store;
    this.#now = now;
    this.table = table;
  }

  async advance({
    report,
    evidence,
    lag,
    keptSince,
    readSince,
    limitedSince = -Infinity,
    cut,
  }: Derivation): Promise<IncidentReport> {
    const isOld = hasEndedBefore(cut?.since);
    const isLeftOut = hasEndedBefore(cut?.border);
    const isDeleted = hasEndedBefore(keptSince);
    const all = new Map([...this.table.all.values()].filter((one) => !isOld(one)).map((one) => [one.incident.id, one]));
    const current = [...all.values()].filter(({ retired }) => retired === undefined);
    const basisOf = basisReader(evidence, readSince);
    const settled = new Map<StoredIncident, BasisChange>();
    for (const one of current) {
      const change = isLeftOut(one) ? 'reduced' : one.basis && changeOf(one.basis, basisOf(one.incident));
      if (change === 'same' || change === 'reduced') {
        settled.set(one, change);
      }
    }
    const known = current.map(({ incident }) => incident);
    const createdAt = this.#now();
    const derived = tiedIncidents(report)
      .map((one) => Object.assign(one, { derivedId: one.incident.id, createdAt }))
      .filter((one) => hasRecords(one, keptSince) && !isDeleted(one))
      .filter(({ incident }) => holdsDespiteLag(incident, lag, report.isLive) || !isNewSilence(incident, known));
    const stored = this.#isFirst ? await recoverUnstoredIncidents(this.#store, all, evidence, derived) : all;
    this.#isFirst = false;
    const endOfWithdrawn = ({ from, evidence: seen }: Incident) => {
      const last = Math.max(Date.parse(from), Date.parse(seen.at(-1)?.at ?? from));
      // If retention has deleted the incident's evidence, the incident is deleted with it.
      return isoOf(last < keptSince ? last : Math.max(last, evidence.at));
    };
    // Metrics are deleted in chunks, and a clue may come minutes after its baseline.
    const metricsSince = Math.max(keptSince, (evidence.metrics?.at(-1)?.from ?? 0) - KEPT_MS) + 2 * BASELINE_MS;
    const isIrreplaceable = ({ type, at }: Clue) => Date.parse(at) < (type === 'metric' ? metricsSince : keptSince);
    const lostBefore = Math.max(keptSince, limitedSince);
    const next = reconcile({ stored, derived, settled, basisOf, endOfWithdrawn, isIrreplaceable, lostBefore });
    this.table.update(report.failedChecks ? provisional(next, stored) : next, report.isLive);
    const kept = this.table.all.values().filter((one) => !isDeleted(one));
    return { ...report, ...storedListsOf(kept) };
  }
}

function hasEndedBefore(at = -Infinity): (one: StoredIncident) => boolean {
  const time = at > 0 ? isoOf(at) : '';
  return (one) => (endedAtOf(one) ?? time) < time;
}

/** While a check fails, its incidents are not retired, and incidents that end are derived again once the check works. */
function provisional(next: Map<string, StoredIncident>, stored: ReadonlyMap<string, StoredIncident>) {
  for (const [id, one] of next) {
    if (one.retired !== undefined) {
      next.set(id, stored.get(id)!);
    } else if (one.basis !== undefined && one !== stored.get(id)) {
      next.set(id, { ...one, basis: { ...one.basis, amounts: { ...one.basis.amounts, until: 0 } } });
    }
  }
  return next;
}

/** Retention keeps node starts, leaders and configurations, and these alone would give an incident a different cause or end. */
const hasRecords = ({ incident: { from, to, evidence }, affected }: StoredIncident, keptSince: number): boolean =>
  Date.parse(from) >= keptSince ||
  affected.length > 0 ||
  // Evidence of the end does not count, because the oldest remaining block would prove the end of every earlier incident.
  evidence.some(({ at }) => Date.parse(at) >= keptSince && (to === null || at < to));
