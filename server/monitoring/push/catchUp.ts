import { MINUTE_MS } from '#base/timeUnits.ts';
import { harmedCount, type Incident } from '#diagnosis/basics/incident.ts';
import { BEHIND_MS } from '#trace/lag.ts';
import { RECENT_MS, type ReportWithLag } from '../alerts/notificationDelay.ts';
import { type Evaluation, isBehind } from './evaluation.ts';

/** A process that has not evaluated for this long was suspended, and knows as little of the present as a new one. */
const SUSPENDED_MS = MINUTE_MS;

/**
 * After a start, the store shows the network as it was before the pause, and the records that ended its faults may still be unread. So an
 * incident is unconfirmed until FTL has caught up, or has seen new evidence of it.
 */
export class CatchUp {
  #since: number;
  #updatedAt: number;
  #hasCaughtUp = false;
  #confirmedIds: ReadonlySet<string> = new Set();
  /** How many transactions each incident had harmed at the previous evaluation. */
  #harmed: ReadonlyMap<string, number> = new Map();

  constructor(now: number) {
    this.#since = now;
    this.#updatedAt = now;
  }

  /** Returns the incidents that may cause no new notification. */
  unconfirmedIn(evaluation: Evaluation, now: number): ReadonlySet<Incident> {
    if (now - this.#updatedAt > SUSPENDED_MS) {
      [this.#since, this.#hasCaughtUp, this.#confirmedIds, this.#harmed] = [now, false, new Set(), new Map()];
    }
    this.#updatedAt = now;
    const { report } = evaluation;
    if (report === null) {
      return new Set();
    }
    // The heartbeat may be that of the previous process, and a backlog counts as lag only after `BEHIND_MS`.
    const isLive = report.isLive && Date.parse(report.at ?? '') >= this.#since + BEHIND_MS;
    this.#hasCaughtUp ||= isLive && !isBehind(evaluation);
    // Logstash writes no heartbeat, and an incident does not cite a repeated error again. Its growing count shows that it lasts.
    const isFed = !report.isLive && Date.parse(report.at ?? '') >= Math.max(this.#since, now - RECENT_MS);
    const isConfirmed = (one: Incident) =>
      (isFed && harmedCount(one) > (this.#harmed.get(one.id) ?? Infinity)) ||
      (isLive && this.#hasCaughtUp) ||
      this.#confirmedIds.has(one.id) ||
      lastSeenAt(one, report) >= Math.max(this.#since, now - RECENT_MS);
    const { confirmed = [], others = [] } = Object.groupBy(report.incidents, (one) =>
      isConfirmed(one) ? 'confirmed' : 'others',
    );
    this.#confirmedIds = new Set(confirmed.map(({ id }) => id));
    this.#harmed = new Map(report.incidents.map((one) => [one.id, harmedCount(one)]));
    return new Set(others);
  }
}

/** An incident leaves out repeated evidence, so the failed health checks of its nodes count too. */
const lastSeenAt = ({ from, to, evidence, nodes }: Incident, { failedCheckAt }: ReportWithLag): number =>
  Math.max(
    Date.parse(evidence.at(-1)?.at ?? from),
    ...(to === null ? nodes.map((id) => failedCheckAt?.get(id) ?? -Infinity) : []),
  );
