import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import type { RecordWriter } from '#store/traceStore.ts';
import { type MonitoringError, NO_TROUBLE, type Trouble, troubleOf } from '../monitoringError.ts';
import type { AlertEnd } from './alertState.ts';
import { AlertStateMachine } from './alertStateMachine.ts';
import type { Evaluation } from './evaluation.ts';
import { firingOf, type Origin } from './firing.ts';
import { type IsSilenced, Outbox } from './outbox.ts';
import { OutboxStore } from './outboxStore.ts';
import type { Delivery, PushedAlert, Receiver } from './receivers/receiver.ts';
import { emptyState, type OutboxPlaces, type OutboxState, SavedOutbox } from './savedOutbox.ts';
import { type Outcome, SenderLease, type SenderStatus } from './senderLease.ts';

const RETRY = { firstMs: 2000, maxMs: 60_000 };
/** How long requests must fail before another server may try, so that a single lost request moves nothing. */
const STUCK_MS = 4000;
/** How long a shutdown waits for a running request. An aborted request is repeated after the restart. */
const CLOSING_MS = 3000;

/** The state of a receiver. `problem` says why its last request failed. */
export interface DestinationState extends Trouble {
  /** Without path and query, which may contain a secret. */
  readonly address: string;
  readonly format: Receiver['format'];
  /** ISO 8601; null if nothing was accepted since FTL started. */
  readonly lastSentAt: string | null;
}

interface DestinationModules extends OutboxPlaces {
  /** Without a store, the outbox is kept in memory. */
  readonly store: RecordWriter | undefined;
  readonly isSilenced: IsSilenced;
  readonly origin: Origin;
  readonly logger: Logger;
  readonly now: () => number;
}

/** Feeds and delivers the outbox of one receiver. Each notification is saved before it is sent, and again when it is accepted. */
export class PushDestination {
  readonly channels: readonly string[];
  readonly #receiver: Receiver;
  readonly #modules: DestinationModules;
  readonly #shared: { store: OutboxStore; lease: SenderLease; saved: SavedOutbox } | null = null;
  readonly #stop = new AbortController();
  /** Null unless this server holds the sender lease. */
  #own: { state: OutboxState; alerts: AlertStateMachine; outbox: Outbox } | null = null;
  /** The latest evaluation. It may arrive while an update waits for a slow store. */
  #evaluation: Evaluation | undefined;
  #failure: MonitoringError | null = null;
  #isUnconfirmed = false;
  /** The first of the failed requests since this server became the sender or last got through. */
  #failingSince: number | null = null;
  #retries = 0;
  #retryAt = -Infinity;
  #sentAt: number | null = null;
  #isClosing = false;
  #updating: Promise<void> | null = null;
  #sending: Promise<void> | null = null;

  constructor(receiver: Receiver, modules: DestinationModules) {
    this.channels = receiver.channels ?? [];
    this.#receiver = receiver;
    this.#modules = modules;
    if (modules.store !== undefined) {
      const store = new OutboxStore(modules.store);
      const lease = new SenderLease(store, receiver.key);
      this.#shared = { store, lease, saved: new SavedOutbox(store, receiver, modules) };
    }
  }

  get state(): DestinationState {
    return { address: this.#receiver.address, format: this.#receiver.format, ...this.#outcome };
  }

  /** A server that does not send reports the sender's results, because users do not choose the server that answers them. */
  get #outcome(): Outcome {
    const { lastSentAt, ...trouble } = this.#shared?.lease.outcome ?? { ...NO_TROUBLE, lastSentAt: null };
    const sentAt = Math.max(this.#sentAt ?? 0, lastSentAt === null ? 0 : Date.parse(lastSentAt));
    return {
      lastSentAt: sentAt > 0 ? new Date(sentAt).toISOString() : null,
      ...(this.#failure === null ? (this.#own === null ? trouble : NO_TROUBLE) : troubleOf(this.#failure)),
    };
  }

  get #status(): SenderStatus {
    const now = this.#modules.now();
    const isStuck =
      now - (this.#failingSince ?? now) >= STUCK_MS &&
      this.#own?.outbox.waiting(now).some(({ entry }) => entry.refusedAt === null) === true;
    return { isFailing: !this.isDelivering, stuckSince: isStuck ? this.#failingSince : null, outcome: this.#outcome };
  }

  /** Why the outbox cannot be saved; null if it can. */
  get storeFailure(): unknown {
    return this.#shared?.store.failure ?? null;
  }

  /** True if a server is sending, no notification is held up by a failure, and the receiver confirmed the last notification. */
  get isDelivering(): boolean {
    if (this.#own === null) {
      return this.#shared?.lease.isServedElsewhere === true;
    }
    const waiting = this.#own.outbox.waiting(this.#modules.now());
    return !this.#isUnconfirmed && waiting.every(({ entry }) => this.#failure === null && entry.refusedAt === null);
  }

  /** Updates the outbox, also during a slow request, and sends what is due. */
  async look(evaluation: Evaluation): Promise<void> {
    if (!this.#isClosing) {
      this.#evaluation = evaluation;
      await (this.#updating ??= this.#update().finally(() => (this.#updating = null)));
      await this.#flush();
    }
  }

  /** Resolves all alerts. Notifications that cannot be sent now stay in the outbox for later. */
  async resolveAll(end: AlertEnd): Promise<void> {
    await this.#updating;
    await this.#sending;
    const now = this.#modules.now();
    this.#own?.outbox.update([], this.#own.alerts.resolveAll(end, now), now);
    await this.#flush();
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    await this.#updating;
    await orTimeout(this.#flush(), CLOSING_MS, () => {}, BACKGROUND_CLOCK);
    this.#stop.abort();
    await this.#sending;
    await this.#save();
    await this.#shared?.lease.release(this.#modules.now());
  }

  /** Sends at once, bypassing the outbox. */
  async send(alerts: readonly PushedAlert[]): Promise<Delivery> {
    const { logger, now } = this.#modules;
    const { signal } = this.#stop;
    const delivery = await this.#receiver.send(alerts, signal);
    const failure = delivery.problem ?? null;
    if (failure !== null && failure.message !== this.#failure?.message && !signal.aborted) {
      const { address, format } = this.#receiver;
      logger.warn({ receiver: address, format, reason: failure.message }, 'failed to send an alert');
    }
    this.#failure = failure;
    this.#isUnconfirmed &&= 'isUnconfirmed' in delivery;
    this.#sentAt = delivery.isDelivered ? now() : this.#sentAt;
    return delivery;
  }

  async #update(): Promise<void> {
    const { origin, logger } = this.#modules;
    await this.#followLease();
    if (this.#own === null) {
      return;
    }
    const { alerts, outbox } = this.#own;
    const now = this.#modules.now();
    const { firing, ended } = alerts.update(this.#evaluation!, now);
    outbox.update(
      firing.map((alert) => firingOf(alert, origin)),
      ended,
      now,
    );
    const dropped = outbox.trim(now);
    if (dropped > 0) {
      logger.error(
        { receiver: this.#receiver.address, dropped },
        'dropped resolved alerts that the receiver did not accept',
      );
    }
    await this.#save();
    await this.#handOverIfStuck();
  }

  async #handOverIfStuck(): Promise<void> {
    const shared = this.#shared;
    const status = this.#status;
    // No request starts meanwhile, because `look` sends only after the update.
    const isReady = status.stuckSince !== null && this.#sending === null && shared?.saved.isInStore === true;
    if (isReady && (await shared.lease.handOver(this.#modules.now(), status))) {
      this.#standBy();
    }
  }

  /** A server that no longer sends forgets its failures, because no later request would clear them. */
  #standBy(): void {
    this.#failure = this.#own === null ? this.#failure : null;
    this.#isUnconfirmed = false;
    this.#failingSince = null;
    this.#retryAt = -Infinity;
    this.#shared?.store.standBy();
    this.#own = null;
  }

  async #followLease(): Promise<void> {
    const { now, isSilenced } = this.#modules;
    const shared = this.#shared;
    if (shared !== null && !(await shared.lease.look(now(), this.#status))) {
      this.#standBy();
    } else if (this.#own === null) {
      const state = shared === null ? emptyState() : await shared.saved.load();
      this.#own = state && {
        state,
        alerts: new AlertStateMachine(state, (labels) => this.#receiver.accepts(labels) && !isSilenced(labels, now())),
        outbox: new Outbox(state, this.#receiver, isSilenced),
      };
    }
  }

  async #save(): Promise<void> {
    if (this.#own !== null) {
      await this.#shared?.saved.save(this.#own.state, this.#modules.now());
    }
  }

  #flush(): Promise<void> {
    this.#sending ??= this.#sendDue().finally(() => (this.#sending = null));
    return this.#sending;
  }

  async #sendDue(): Promise<void> {
    const { now } = this.#modules;
    while (this.#own !== null && !this.#isClosing && now() >= Math.max(this.#retryAt, this.#own.state.pausedUntil)) {
      const { state, outbox } = this.#own;
      const batch = outbox.nextBatch(now(), this.#retries);
      if (batch.length === 0) {
        return;
      }
      outbox.noteTried(batch);
      await this.#save();
      const delivery = await this.send(batch.map(({ alert }) => alert));
      this.#failingSince = delivery.isDelivered || !delivery.isRetryable ? null : (this.#failingSince ?? now());
      if (delivery.isDelivered) {
        outbox.noteDelivered(batch, now());
        this.#isUnconfirmed = 'isUnconfirmed' in delivery;
        this.#retries = 0;
      } else if (delivery.isRetryable) {
        this.#retryAt = now() + backoffDelay(this.#retries++, RETRY);
      } else {
        outbox.noteRefused(batch, now());
      }
      const pauseMs = Math.max(this.#receiver.minPauseMs, delivery.isDelivered ? 0 : (delivery.retryAfterMs ?? 0));
      state.pausedUntil = pauseMs === 0 ? 0 : now() + pauseMs;
      await this.#save();
    }
  }
}
