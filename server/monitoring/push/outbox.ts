import { z } from 'zod';
import { causeKey, type Labels } from '../alerts/alerts.ts';
import { AlertEnd } from './alertState.ts';
import type { EndedAlert } from './alertStateMachine.ts';
import { Firing } from './firing.ts';
import { fingerprintOf, type PushedAlert, type Receiver } from './receivers/receiver.ts';

/** Delays resolutions, because Alertmanager drops an alert that is resolved within `group_wait`, which is 30 s by default. */
const GROUP_WAIT_MS = 60_000;
const REFUSED_RETRY_MS = 60_000;
const REFUSED_KEPT_MS = 86_400_000;
const MAX_ENDED = 500;
/** Limits the open entries of a rule that keeps matching for days. */
const MAX_PER_CAUSE = 10;
/** These formats keep each set of labels open until it is resolved. Chat and e-mail get only one resolved message for a fault. */
const STATEFUL: ReadonlySet<string> = new Set(['alertmanager', 'webhook', 'pagerduty']);
const REPLACED = {
  withdrawn: 'true',
  description: 'A later alert replaces this alert. The cause still exists.',
  description_zh: '本告警已由之后的告警取代，其原因仍然存在。',
};

/** An alert stays in the outbox until the receiver has accepted its resolution. */
export const OutboxEntry = z.object({
  alert: Firing,
  /** When the receiver first and last accepted the alert as firing. */
  sent: z.object({ first: z.number(), last: z.number() }).nullable(),
  /** Whether a request was made. The alert may have arrived, even if no response came. */
  isTried: z.boolean(),
  /** Null until the alert is resolved. Entries that were resolved together have the same `seenAt`. */
  end: AlertEnd.extend({ seenAt: z.number() }).nullable(),
  /** When the receiver last refused this alert in particular. */
  refusedAt: z.number().nullable(),
});
type OutboxEntry = z.infer<typeof OutboxEntry>;

export interface Notification {
  readonly entry: OutboxEntry;
  readonly alert: PushedAlert;
}

export type IsSilenced = (labels: Labels, at: number) => boolean;

const keyOf = ({ labels }: Firing): string => fingerprintOf(labels);

/** The notifications that one receiver has to get: each alert as firing, and then as resolved. */
export class Outbox {
  readonly #state: { entries: OutboxEntry[] };
  readonly #receiver: Receiver;
  readonly #isSilenced: IsSilenced;
  /** The end times of the alerts that ended in the last update, by cause. */
  #endTimes: ReadonlyMap<string, number> = new Map();

  /** @param state is changed in place; its entries are in the order in which they fired */
  constructor(state: { entries: OutboxEntry[] }, receiver: Receiver, isSilenced: IsSilenced) {
    this.#state = state;
    this.#receiver = receiver;
    this.#isSilenced = isSilenced;
  }

  /** Queues the output of the alert state machine. */
  update(firing: readonly Firing[], ended: readonly EndedAlert[], now: number): void {
    const open = Map.groupBy(
      this.#state.entries.filter(({ end }) => end === null),
      ({ alert }) => causeKey(alert),
    );
    for (const alert of firing) {
      // A cause has one entry for each set of labels that it has had.
      const entries = open.get(causeKey(alert)) ?? [];
      for (const [index, entry] of entries.entries()) {
        const isSurplus = entries.length - index > MAX_PER_CAUSE;
        entry.alert = { ...alert, labels: entry.alert.labels };
        entry.end = isSurplus ? { annotations: REPLACED, endsAt: now, seenAt: now } : null;
      }
      if (this.#receiver.accepts(alert.labels) && !entries.some((entry) => keyOf(entry.alert) === keyOf(alert))) {
        // Drops the unsent entries, which would all arrive with the same text after a silence or an outage.
        this.#remove((entry) => entries.includes(entry) && !this.#needsEnd(entry));
        this.#state.entries.push({ alert, sent: null, isTried: false, end: null, refusedAt: null });
      }
    }
    for (const { cause, annotations, endsAt } of ended.filter(({ isResolved }) => isResolved)) {
      open.get(cause)?.forEach((entry) => (entry.end = { annotations, endsAt, seenAt: now }));
    }
    this.#endTimes = new Map(ended.map(({ cause, endsAt }) => [cause, endsAt]));
    // An alert that began and ended during a silence is never sent.
    this.#remove(({ alert, sent, end }) => {
      const endsAt = end?.endsAt ?? this.#endTimes.get(causeKey(alert));
      return sent === null && endsAt !== undefined && this.#isSilenced(alert.labels, endsAt);
    });
  }

  /** Drops resolved alerts if there are too many, or if the receiver has refused them for too long. Returns the number dropped. */
  trim(now: number): number {
    const ended = this.#state.entries.filter(({ end }) => end !== null);
    const dropped = new Set([
      // Only unsent alerts count towards the limit, because a sent alert would stay open at the receiver without its resolution.
      ...ended.filter(({ sent }) => sent === null).slice(0, -MAX_ENDED),
      ...ended.filter(({ refusedAt, end }) => refusedAt !== null && now - end!.seenAt > REFUSED_KEPT_MS),
    ]);
    this.#remove((entry) => dropped.has(entry));
    return dropped.size;
  }

  /** The notifications that are due, at most one for each set of labels. */
  waiting(now: number): Notification[] {
    const byKey = Map.groupBy(this.#state.entries, ({ alert }) => keyOf(alert));
    return [...byKey.values()].flatMap(([entry]) => {
      const alert = this.#due(entry!, now);
      return alert === null ? [] : [{ entry: entry!, alert }];
    });
  }

  /**
   * A refused alert is sent alone and last, so that it delays no other alert. A receiver may also fail on one alert without naming it,
   * so retries send each cause in turn.
   */
  nextBatch(now: number, retries: number): Notification[] {
    const waiting = this.waiting(now);
    const fresh = waiting.filter(({ entry }) => entry.refusedAt === null);
    const causes = [...Map.groupBy(fresh, ({ alert }) => causeKey(alert)).values()];
    return fresh.length > 0
      ? (retries === 0 ? fresh : causes[(retries - 1) % causes.length]!).slice(0, this.#receiver.batchSize)
      : waiting
          .filter(({ entry }) => now - entry.refusedAt! >= REFUSED_RETRY_MS)
          .toSorted((a, b) => a.entry.refusedAt! - b.entry.refusedAt!)
          .slice(0, 1);
  }

  noteTried(batch: readonly Notification[]): void {
    for (const { entry } of batch) {
      entry.isTried = true;
    }
  }

  noteDelivered(batch: readonly Notification[], now: number): void {
    for (const { entry, alert } of batch) {
      entry.sent = { first: entry.sent?.first ?? now, last: now };
      entry.refusedAt = null;
      if (alert.endsAt !== null) {
        this.#remove((one) => one === entry);
      } else if (!STATEFUL.has(this.#receiver.format)) {
        const siblings = this.#siblingsOf(entry);
        // A later alert may have replaced this entry during the request.
        const earlier = new Set(siblings.slice(0, Math.max(0, siblings.indexOf(entry))));
        this.#remove((one) => earlier.has(one));
      }
    }
  }

  noteRefused(batch: readonly Notification[], now: number): void {
    for (const { entry } of batch) {
      // The receiver does not say which alert of a batch it refused, so each alert is retried alone at once.
      entry.refusedAt = batch.length > 1 ? now - REFUSED_RETRY_MS : now;
    }
  }

  #due(entry: OutboxEntry, now: number): PushedAlert | null {
    const { alert, sent, end } = entry;
    const { mustRepeat, repeatMs } = this.#receiver;
    const firing = { ...alert, endsAt: null };
    if (sent === null) {
      return this.#isSilenced(alert.labels, now) ? null : firing;
    }
    if (end !== null) {
      const resolved = { ...alert, annotations: { ...alert.annotations, ...end.annotations }, endsAt: end.endsAt };
      return mustRepeat && now - sent.first < GROUP_WAIT_MS ? null : resolved;
    }
    if (now - sent.last < (repeatMs ?? Infinity)) {
      return null;
    }
    // An alert that expired in Alertmanager would look like a recovery, so it is repeated even during a silence.
    const isCurrent = !this.#endTimes.has(causeKey(alert)) && this.#siblingsOf(entry).at(-1) === entry;
    return mustRepeat || (isCurrent && !this.#isSilenced(alert.labels, now)) ? firing : null;
  }

  #needsEnd({ sent, isTried }: OutboxEntry): boolean {
    return sent !== null || (isTried && STATEFUL.has(this.#receiver.format));
  }

  /** The entries that are resolved together with the given entry, including that entry. */
  #siblingsOf({ alert, end }: OutboxEntry): OutboxEntry[] {
    return this.#state.entries.filter(
      (one) => causeKey(one.alert) === causeKey(alert) && one.end?.seenAt === end?.seenAt,
    );
  }

  #remove(isDone: (entry: OutboxEntry) => boolean): void {
    this.#state.entries = this.#state.entries.filter((entry) => !isDone(entry));
  }
}
