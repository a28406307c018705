import { z } from 'zod';
import { fingerprintOf, type PushedAlert, type Receiver } from './receivers/receiver.ts';

/** A fault that returns within this time continues its alert. */
const KEEP_FIRING_MS = 60_000;
/** Alertmanager tells nobody of an alert that is resolved within the wait of its group, 30 s by default. */
const GROUP_WAIT_MS = 60_000;
const REFUSED_RETRY_MS = 60_000;
const REFUSED_KEPT_MS = 86_400_000;
const MAX_ENDED = 500;
/** A rule that matches for days would pile them up. */
const MAX_PER_SUBJECT = 10;
/** These keep each set of labels open until it is resolved. People who read messages need only one end of a fault. */
const STATEFUL: ReadonlySet<string> = new Set(['alertmanager', 'webhook', 'pagerduty']);
const REPLACED = {
  withdrawn: 'true',
  description: 'A later alert replaces this one. Its cause persists.',
  description_zh: '本告警已由之后的告警取代，其原因仍然存在。',
};

const Texts = z.record(z.string(), z.string()).readonly();
const Firing = z.object({ labels: Texts, annotations: Texts, startsAt: z.number(), link: z.string() });
export type Firing = z.infer<typeof Firing>;
const End = z.object({ annotations: Texts, endsAt: z.number() });
export type End = z.infer<typeof End>;

/** An alert, until the receiver has accepted its end. */
export const OutboxEntry = z.object({
  alert: Firing,
  /** When the receiver first and last accepted it as firing. */
  sent: z.object({ first: z.number(), last: z.number() }).nullable(),
  /** It may have arrived, even without a response. */
  isTried: z.boolean().default(false),
  /** Only a final end is sent, and never taken back. */
  end: End.extend({ seenAt: z.number(), isFinal: z.boolean() }).nullable(),
  /** When the receiver last refused this alert in particular. */
  refusedAt: z.number().nullable(),
});
type OutboxEntry = z.infer<typeof OutboxEntry>;

export interface Notification {
  readonly entry: OutboxEntry;
  readonly alert: PushedAlert;
}

export type IsSilenced = (labels: Firing['labels'], at: number) => boolean;

/** The alerts of one subject differ in their labels, such as the severity, and end together. */
const subjectOf = ({ labels }: Firing): string =>
  'rule' in labels ? `rule ${labels['rule']}` : (labels['incident'] ?? labels['alertname']!);
const keyOf = ({ labels }: Firing): string => fingerprintOf(labels);
const isOpen = ({ end }: OutboxEntry): boolean => end?.isFinal !== true;

/** What one receiver has to get: each alert as firing, and then as resolved. */
export class Outbox {
  readonly #state: { entries: OutboxEntry[] };
  readonly #receiver: Receiver;
  readonly #isSilenced: IsSilenced;

  /** @param state is changed in place; its entries are in the order in which they fired */
  constructor(state: { entries: OutboxEntry[] }, receiver: Receiver, isSilenced: IsSilenced) {
    this.#state = state;
    this.#receiver = receiver;
    this.#isSilenced = isSilenced;
  }

  /** @param endOf the end of an alert that is not among the firing ones; null if FTL cannot tell whether it has ended */
  update(firing: readonly Firing[], endOf: (alert: Firing) => End | null, now: number, holdMs = KEEP_FIRING_MS): void {
    const open = Map.groupBy(this.#state.entries.filter(isOpen), ({ alert }) => subjectOf(alert));
    for (const alert of firing) {
      const entries = open.get(subjectOf(alert)) ?? [];
      open.delete(subjectOf(alert));
      for (const [index, entry] of entries.entries()) {
        const isSurplus = entries.length - index > MAX_PER_SUBJECT;
        entry.alert = { ...alert, labels: entry.alert.labels };
        entry.end = isSurplus ? { annotations: REPLACED, endsAt: now, seenAt: now, isFinal: true } : null;
      }
      if (this.#receiver.accepts(alert.labels) && !entries.some((entry) => keyOf(entry.alert) === keyOf(alert))) {
        // After a silence or an outage, they would all arrive at once with the same words.
        this.#remove((entry) => entries.includes(entry) && !this.#needsEnd(entry));
        this.#state.entries.push({ alert, sent: null, isTried: false, end: null, refusedAt: null });
      }
    }
    for (const entry of [...open.values()].flat()) {
      const end = endOf(entry.alert);
      const seenAt = entry.end?.seenAt ?? now;
      entry.end = end && { ...end, endsAt: Math.min(end.endsAt, seenAt), seenAt, isFinal: now - seenAt >= holdMs };
    }
    this.#remove(({ alert, sent, end }) => sent === null && end !== null && this.#isSilenced(alert.labels, end.endsAt));
  }

  /** Gives up ended alerts that are too many, or that the receiver has refused for too long. Returns their number. */
  trim(now: number): number {
    const ended = this.#state.entries.filter((entry) => !isOpen(entry));
    const dropped = new Set([
      // Without its end, an alert that was sent would stay open at the receiver.
      ...ended.filter(({ sent }) => sent === null).slice(0, -MAX_ENDED),
      ...ended.filter(({ refusedAt, end }) => refusedAt !== null && now - end!.seenAt > REFUSED_KEPT_MS),
    ]);
    this.#remove((entry) => dropped.has(entry));
    return dropped.size;
  }

  /** All that waits for the receiver, at most one for each key. */
  waiting(now: number): Notification[] {
    const byKey = Map.groupBy(this.#state.entries, ({ alert }) => keyOf(alert));
    return [...byKey.values()].flatMap(([entry]) => {
      const alert = this.#due(entry!, now);
      return alert === null ? [] : [{ entry: entry!, alert }];
    });
  }

  /**
   * What was refused goes alone and last, so that it holds up nothing else. A receiver may also fail on one alert without saying so.
   * Retries therefore try each subject in turn.
   */
  nextBatch(now: number, retries: number): Notification[] {
    const waiting = this.waiting(now);
    const fresh = waiting.filter(({ entry }) => entry.refusedAt === null);
    const subjects = [...Map.groupBy(fresh, ({ alert }) => subjectOf(alert)).values()];
    return fresh.length > 0
      ? (retries === 0 ? fresh : subjects[(retries - 1) % subjects.length]!).slice(0, this.#receiver.batchSize)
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
        // A later alert may have replaced it during the request.
        const earlier = new Set(siblings.slice(0, Math.max(0, siblings.indexOf(entry))));
        this.#remove((one) => earlier.has(one));
      }
    }
  }

  noteRefused(batch: readonly Notification[], now: number): void {
    for (const { entry } of batch) {
      // It is unknown which of several is at fault, so each is due at once.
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
    if (end?.isFinal === true) {
      const resolved = { ...alert, annotations: { ...alert.annotations, ...end.annotations }, endsAt: end.endsAt };
      return mustRepeat && now - sent.first < GROUP_WAIT_MS ? null : resolved;
    }
    if (now - sent.last < (repeatMs ?? Infinity)) {
      return null;
    }
    // An alert that expired in Alertmanager would read as a recovery, so no silence stops its repetition.
    return mustRepeat ||
      (end === null && this.#siblingsOf(entry).at(-1) === entry && !this.#isSilenced(alert.labels, now))
      ? firing
      : null;
  }

  #needsEnd({ sent, isTried }: OutboxEntry): boolean {
    return sent !== null || (isTried && STATEFUL.has(this.#receiver.format));
  }

  /** The entries that end with this one, including itself. */
  #siblingsOf({ alert, end }: OutboxEntry): OutboxEntry[] {
    return this.#state.entries.filter(
      (one) => subjectOf(one.alert) === subjectOf(alert) && one.end?.seenAt === end?.seenAt,
    );
  }

  #remove(isDone: (entry: OutboxEntry) => boolean): void {
    this.#state.entries = this.#state.entries.filter((entry) => !isDone(entry));
  }
}
