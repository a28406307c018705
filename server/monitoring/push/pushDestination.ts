import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import { withoutPasswordOf } from '#base/urlPassword.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { MonitoringError, NO_TROUBLE, type Trouble, troubleOf } from '../monitoringError.ts';
import { ask, type ClientTls } from '../nodes/ask.ts';
import { fingerprintOf, PUSH_FORMATS, type PushedAlert, type PushFormat, type PushFormatName } from './pushFormats.ts';

const TEXTS = defineTexts('pushDestination', {
  check: ['; check {setting}', '；请检查 {setting}'],
  status: ['{who} returned status {status}{remedy}', '{who} 返回了状态码 {status}{remedy}'],
});

const TIMEOUT_MS = 10_000;
const RETRY = { firstMs: 2000, maxMs: 60_000 };
/** A resolved notice that could not be sent for this long is dropped. */
const MAX_RESOLVED_MS = 86_400_000;
const MAX_ANSWER_BYTES = 1024 * 1024;

export interface DestinationOptions {
  readonly format: PushFormatName;
  /** Value of the header `Authorization`. */
  readonly authorization?: string;
  readonly tls?: ClientTls;
  /** Address of the network's page, without a slash at the end; empty if unknown. */
  readonly pageUrl: string;
}

/** With the reason if the last request failed. */
export interface DestinationState extends Trouble {
  /** Without path and query, which may contain a secret. */
  readonly address: string;
  readonly format: PushFormatName;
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
  readonly #url: URL;
  readonly #format: PushFormat;
  readonly #options: DestinationOptions;
  readonly #modules: DestinationModules;
  /** By fingerprint. A resolved alert stays until it is sent. */
  readonly #alerts = new Map<string, { alert: PushedAlert; dueAt: number }>();
  #failure: MonitoringError | null = null;
  #retries = 0;
  #retryAt = -Infinity;
  #sentAt: number | null = null;
  #sending: Promise<void> | null = null;

  constructor(url: string, options: DestinationOptions, modules: DestinationModules) {
    this.#format = PUSH_FORMATS[options.format];
    this.#url = this.#format.address(new URL(url));
    this.#options = options;
    this.#modules = modules;
  }

  get state(): DestinationState {
    return {
      address: withoutPasswordOf(this.#url, this.#url.origin),
      format: this.#options.format,
      lastSentAt: this.#sentAt === null ? null : new Date(this.#sentAt).toISOString(),
      ...(this.#failure === null ? NO_TROUBLE : troubleOf(this.#failure)),
    };
  }

  /** @param resolve returns the resolved form of an alert that no longer fires */
  update(firing: readonly PushedAlert[], resolve: (alert: PushedAlert) => PushedAlert): void {
    const now = this.#modules.now();
    const current = new Map(firing.map((alert) => [fingerprintOf(alert.labels), alert]));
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
    const failure = await this.#post(alert).then(
      () => null,
      (error: unknown) => (error instanceof MonitoringError ? error : new MonitoringError('bad_answer', String(error))),
    );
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
        entry.dueAt = now() + this.#format.repeatMs;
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

  /** @throws MonitoringError */
  async #post(alert: PushedAlert): Promise<void> {
    const { authorization, tls = {}, pageUrl } = this.#options;
    const who = withoutPasswordOf(this.#url, this.#url.host);
    const { status } = await ask(this.#url, who, {
      method: 'POST',
      headers: {
        'Content-Type': 'application/json',
        ...(authorization !== undefined && { Authorization: authorization }),
      },
      body: JSON.stringify(this.#format.body(alert, this.#modules.now(), pageUrl)),
      tls,
      caFlag: '--alert-push-ca',
      timeoutMs: TIMEOUT_MS,
      maxBytes: MAX_ANSWER_BYTES,
      signal: this.#modules.signal,
    });
    if (status >= 200 && status < 300) {
      return;
    }
    const isDenied = status === 401 || status === 403;
    const setting = isDenied ? 'FTL_ALERT_PUSH_AUTHORIZATION' : '--alert-push, --alert-push-format';
    const remedy = status >= 500 || status === 429 ? '' : TEXTS.check({ setting });
    throw new MonitoringError(
      isDenied ? 'unauthorized' : 'bad_answer',
      TEXTS.status({
        who,
        status,
        remedy,
      }),
    );
  }
}
