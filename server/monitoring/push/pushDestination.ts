import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import { type MonitoringError, NO_TROUBLE, type Trouble, troubleOf } from '../monitoringError.ts';
import { fingerprintOf, type PushedAlert, type Receiver } from './receivers/receiver.ts';

const RETRY = { firstMs: 2000, maxMs: 60_000 };
/** A resolved notice that could not be sent for this long is dropped. */
const MAX_RESOLVED_MS = 86_400_000;

/** With the reason if the last request failed. */
export interface DestinationState extends Trouble {
  /** Without path and query, which may contain a secret. */
  readonly address: string;
  readonly format: Receiver['format'];
  /** ISO 8601; null if nothing was accepted since FTL started. */
  readonly lastSentAt: string | null;
}

interface DestinationModules {
  readonly logger: Logger;
  readonly now: () => number;
  readonly signal: AbortSignal;
}

/** An Alertmanager or a webhook, and what it still has to receive. */
export class PushDestination {
  readonly #receiver: Receiver;
  readonly #modules: DestinationModules;
  /** By fingerprint. A resolved alert stays until it is sent. */
  readonly #alerts = new Map<string, { alert: PushedAlert; dueAt: number }>();
  #failure: MonitoringError | null = null;
  #retries = 0;
  #retryAt = -Infinity;
  #sentAt: number | null = null;
  #sending: Promise<void> | null = null;

  constructor(receiver: Receiver, modules: DestinationModules) {
    this.#receiver = receiver;
    this.#modules = modules;
  }

  get state(): DestinationState {
    return {
      address: this.#receiver.address,
      format: this.#receiver.format,
      lastSentAt: this.#sentAt === null ? null : new Date(this.#sentAt).toISOString(),
      ...(this.#failure === null ? NO_TROUBLE : troubleOf(this.#failure)),
    };
  }

  /** @param resolve returns the resolved form of an alert that no longer fires */
  update(firing: readonly PushedAlert[], resolve: (alert: PushedAlert) => PushedAlert): void {
    const now = this.#modules.now();
    const current = new Map(
      firing
        .filter(({ labels }) => this.#receiver.accepts(labels))
        .map((alert) => [fingerprintOf(alert.labels), alert]),
    );
    for (const [key, { alert, dueAt }] of this.#alerts) {
      if (alert.endsAt === null && !current.has(key)) {
        this.#alerts.set(key, { alert: resolve(alert), dueAt: now });
      } else if (alert.endsAt !== null && now - dueAt > MAX_RESOLVED_MS) {
        this.#alerts.delete(key);
      }
    }
    for (const [key, alert] of current) {
      const known = this.#alerts.get(key);
      if (known?.alert.endsAt === null) {
        known.alert = alert;
      } else {
        this.#alerts.set(key, { alert, dueAt: now });
      }
    }
  }

  /** Sends what is due. Never rejects. */
  flush(): Promise<void> {
    this.#sending ??= this.#sendDue().finally(() => (this.#sending = null));
    return this.#sending;
  }

  /** Sends one alert at once. @returns null if it was accepted */
  async send(alert: PushedAlert): Promise<MonitoringError | null> {
    const { logger, now, signal } = this.#modules;
    const delivery = await this.#receiver.send([alert], signal);
    const failure = delivery.isDelivered ? null : delivery.problem;
    if (failure !== null && failure.message !== this.#failure?.message && !signal.aborted) {
      logger.warn({ reason: failure.message }, 'failed to send an alert');
    }
    this.#failure = failure;
    this.#sentAt = failure === null ? now() : this.#sentAt;
    return failure;
  }

  async #sendDue(): Promise<void> {
    const { now } = this.#modules;
    if (now() < this.#retryAt) {
      return;
    }
    let failure: MonitoringError | null = null;
    for (const [key, entry] of Array.from(this.#alerts).filter(([, { dueAt }]) => dueAt <= now())) {
      const failed = await this.send(entry.alert);
      failure = failed ?? failure;
      if (failed === null && entry.alert.endsAt === null) {
        entry.dueAt = now() + (this.#receiver.repeatMs ?? Infinity);
      } else if (failed === null && this.#alerts.get(key) === entry) {
        this.#alerts.delete(key);
      } else if (failed !== null && failed.code !== 'bad_answer') {
        // Only a refusal of one alert does not concern the others.
        break;
      }
    }
    this.#failure = failure ?? this.#failure;
    this.#retryAt = failure === null ? -Infinity : now() + backoffDelay(this.#retries, RETRY);
    this.#retries = failure === null ? 0 : this.#retries + 1;
  }
}
