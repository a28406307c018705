import { isDeepStrictEqual } from 'node:util';
import { HOUR_MS } from '#base/timeUnits.ts';
import type { IncidentReport } from '../../basics/incident.ts';
import { countFactsUntil, isoOf, isWithin, type Period } from '../../signals/time.ts';
import { listsOf, periodOf, type TiedIncident } from '../stored/storedIncident.ts';
import { statementOf } from './earlierPart.ts';
import { lasting, type Look } from './horizon.ts';
import type { GrowingEvidence } from './recentEvidence.ts';

/** An incident is derived again until this long after its end. Evidence that was loaded from the store stays for as long. */
export const WINDOW_MS = 4 * HOUR_MS;
/** The rules compare an incident with up to an hour of earlier calls, and those calls need their own baseline. */
const LEAD_IN_MS = 2 * HOUR_MS;
/** Each move costs a second derivation. */
const MOVE_EVERY_MS = HOUR_MS;

const nodeIdsOf = ({ nodes }: GrowingEvidence): string => nodes.map(({ id }) => id).join();

/**
 * The times whose transactions, traffic and blocks stay in memory while a collector runs: the last hours, and the periods of the incidents
 * that began earlier and last into those hours. All other incidents stay as they are stored.
 */
export class EvidenceWindow {
  /** Incidents that ended before this time are no longer derived. */
  readonly border: number;
  /** All evidence from this time on is kept. */
  readonly since: number;
  readonly nextMoveAt: number;
  /** The periods of the incidents that span the border, by their derived ID. */
  readonly #spanning: ReadonlyMap<string, Period>;
  readonly #nodeIds: string;
  #oldFacts: number;

  constructor(all: GrowingEvidence, { evidence: { at }, report }: Look) {
    this.border = at - WINDOW_MS;
    this.since = this.border - LEAD_IN_MS;
    this.nextMoveAt = at + MOVE_EVERY_MS;
    this.#spanning = new Map(this.#spanningIn(report).map((one) => [one.incident.id, neededPeriod(one, all)]));
    this.#nodeIds = nodeIdsOf(all);
    this.#oldFacts = countFactsUntil(all.network.facts, this.border);
  }

  readonly includes = (at: number): boolean =>
    at >= this.since || this.#spanning.values().some((period) => isWithin(at, period, LEAD_IN_MS, LEAD_IN_MS));

  /** The problems whose blocks are needed. The blocks at the window's start show that the earlier problems had ended by then. */
  problemsOf(times: readonly number[]): number[] {
    return [this.since, ...times.filter(this.includes)];
  }

  /** Whether two derivations of the same moment agree on the incidents in the window. */
  agrees(before: Look, after: Look): boolean {
    // The horizon may have moved between the two derivations.
    const time = isoOf(Math.max(...[this, before.cut, after.cut].map((one) => one?.border ?? -Infinity)));
    const stated = ({ report }: Look) =>
      new Map(lasting(report, time).map(({ incident }) => [incident.id, statementOf(incident)]));
    return isDeepStrictEqual(stated(before), stated(after));
  }

  /**
   * Leaves out the incidents whose evidence is forgotten. Returns null if that evidence is needed again: something has changed before the
   * border, a new node may give old evidence a new meaning, or another incident reaches back beyond the border.
   *
   * @param changedSince the earliest time whose transactions or metrics have changed since the last call
   */
  limit(all: GrowingEvidence, look: Look, changedSince: number): Look | null {
    const oldFacts = countFactsUntil(all.network.facts, this.border);
    if (
      Math.min(changedSince, look.evidence.at) < this.border ||
      oldFacts > this.#oldFacts ||
      nodeIdsOf(all) !== this.#nodeIds ||
      this.#spanningIn(look.report).some(({ incident }) => !this.#spanning.has(incident.id))
    ) {
      return null;
    }
    // Retention lowers this count.
    this.#oldFacts = oldFacts;
    const cut = look.cut !== undefined && look.cut.border > this.border ? look.cut : this;
    return { ...look, cut, report: { ...look.report, ...listsOf(lasting(look.report, isoOf(this.border))) } };
  }

  #spanningIn(report: IncidentReport): TiedIncident[] {
    return lasting(report, isoOf(this.border)).filter(({ incident }) => periodOf(incident).from < this.border);
  }
}

/** An incident may stay open for months without harming any calls, so its period counts only up to its last transaction. */
function neededPeriod({ incident, affected, related }: TiedIncident, { transactions }: GrowingEvidence): Period {
  const { from, to } = periodOf(incident);
  const tied = new Set([...affected, ...related].map(({ txId }) => txId));
  return { from, to: to ?? transactions.findLast(({ summary }) => tied.has(summary.txId))?.at ?? from };
}
