import { backoffDelay } from '#base/backoff.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ConsenterEvents } from '#node/tracing/consenterEvents.ts';
import { sleep, type Timer } from '#base/clock.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { Consenter, ConsenterStatus } from '../consenter.ts';
import { KAFKA, type KafkaContext } from './kafkaContext.ts';
import { encodeMessage, type RegularMessage, REPOST_BYTES } from './kafkaMessage.ts';
import { LaterOrderers } from './laterOrderers.ts';
import { PartitionError } from './partition.ts';
import type { Producer } from './producer.ts';
import { ReadProgress } from './readProgress.ts';
import { Session, type SessionMemory } from './session.ts';

/** Why no session accepts messages. `waiting` and `outage` clear by themselves, while a `failure` needs an operator. */
interface Obstacle {
  readonly kind: 'waiting' | 'outage' | 'failure';
  readonly reason: string;
}

const STOPPED = 'chain is stopped';
/** An obstacle is hidden from clients for this many retry intervals, which covers the election of a partition's leader. */
const GRACE_RETRIES = 5;
const MIN_PAUSE_MS = 20;
const HAND_OVER_MS = 3000;
const nothing = (): void => {};

/**
 * The consenter of one channel as the orderer sees it: what it accepts, its health, and its start and stop. It runs one `Session` after
 * another.
 */
export class KafkaConsenter implements Consenter {
  readonly validateTransition: (next: ChannelBundle) => void;
  readonly #context: KafkaContext;
  readonly #stop = new AbortController();
  readonly #memory: SessionMemory = {
    topicId: null,
    hasWriteFailed: false,
    laterOrderers: new LaterOrderers(),
    progress: new ReadProgress(),
  };
  #events: ConsenterEvents | null = null;
  #session: Session | null = null;
  /** The session's producer, while the session is ready. */
  #producer: Producer | null = null;
  #isBusy = false;
  #obstacle: Obstacle | null = null;
  #obstacleHeight = 0;
  #grace: Timer | null = null;
  #isGraceOver = false;
  #reported: Obstacle | null = null;
  /** Why the consenter no longer accepts messages. */
  #leaving: string | null = null;
  #change = Promise.withResolvers<void>();
  /** Resolves when the last message was given to the producer, or refused. */
  #queue: Promise<unknown> = Promise.resolve();
  #retries = 0;
  #running: Promise<void> | null = null;
  #halting: Promise<void> | null = null;
  #isStopped = false;

  constructor(context: KafkaContext, validateTransition: (next: ChannelBundle) => void) {
    this.#context = context;
    this.validateTransition = validateTransition;
  }

  get failure(): string | null {
    if (this.#halting !== null) {
      return STOPPED;
    }
    if (this.#running === null) {
      return 'chain is not started';
    }
    return this.#obstacle?.kind === 'failure' ? this.#obstacle.reason : null;
  }

  get unavailable(): string | null {
    return this.#isGraceOver ? (this.#obstacle?.reason ?? null) : null;
  }

  get status(): ConsenterStatus {
    return { relation: 'consenter', status: this.#isStopped ? 'inactive' : 'active' };
  }

  order(envelope: EnvelopeView, sequence: number): Promise<void> {
    this.#context.metrics.normalProposals.inc();
    return this.#accept('normal', envelope, sequence);
  }

  configure(envelope: EnvelopeView, sequence: number): Promise<void> {
    this.#context.metrics.configProposals.inc();
    return this.#accept('config', envelope, sequence);
  }

  async waitReady(): Promise<void> {
    while (this.#refusal === null && (this.#producer === null || this.#isBusy)) {
      await this.#change.promise;
    }
    if (this.#refusal !== null) {
      await this.#refuse(new OrdererError('unavailable', this.#refusal));
    }
  }

  start(): void {
    if (this.#running === null && this.#halting === null) {
      const { tracer, support, metrics } = this.#context;
      this.#events = new ConsenterEvents(tracer, support.channelId, 0);
      metrics.isConnected.set(0);
      this.#running = this.#run();
    }
  }

  /**
   * Kafka already has all accepted messages, so this only answers waiting clients. It never cuts a batch, because the other orderers would
   * not cut it.
   */
  async handOver(): Promise<void> {
    this.#leaving ??= STOPPED;
    this.#changed();
    const drained = new AbortController();
    void this.#context.carrier
      .drained()
      .then(() => this.#queue)
      .then(() => this.#producer?.drained())
      .then(() => drained.abort());
    await sleep(HAND_OVER_MS, drained.signal, this.#context.clock);
  }

  halt(): Promise<void> {
    this.#halting ??= this.#halt();
    return this.#halting;
  }

  get #refusal(): string | null {
    return this.failure ?? this.#leaving ?? this.unavailable;
  }

  #accept(kind: 'normal' | 'config', envelope: EnvelopeView, sequence: number): Promise<void> {
    if (this.#refusal !== null) {
      return this.#refuse(new OrdererError('unavailable', this.#refusal));
    }
    const { carrier } = this.#context;
    const produce = (reference: Uint8Array | null): Promise<void> =>
      this.#post(reference === null ? kind : 'reference', reference ?? envelope.bytes, sequence);
    return carrier.post(envelope, kind, sequence, produce).catch(this.#refuse);
  }

  /** Messages keep their order also while they wait for a session. */
  #post(kind: RegularMessage['kind'], body: Uint8Array, sequence: number): Promise<void> {
    const turn = this.#queue.then(async () => {
      while (this.#producer === null) {
        if (this.#refusal !== null) {
          throw new OrdererError('unavailable', this.#refusal);
        }
        await this.#change.promise;
      }
      const value = encodeMessage({ kind, origin: this.#context.origin, sequence, originalOffset: 0, body });
      const tooLarge = this.#producer.sizeError(value.length + REPOST_BYTES);
      if (tooLarge !== null) {
        throw tooLarge;
      }
      return { acknowledged: this.#producer.post(value) };
    });
    this.#queue = turn.catch(nothing);
    return turn.then(({ acknowledged }) => acknowledged);
  }

  readonly #refuse = (error: Error): Promise<never> => {
    this.#context.metrics.proposalFailures.inc();
    return Promise.reject(error);
  };

  async #run(): Promise<void> {
    const { clock, retryMs } = this.#context;
    const { signal } = this.#stop;
    while (!signal.aborted) {
      this.#session = new Session(this.#context, {
        memory: this.#memory,
        onReady: (producer, isBusy) => this.#ready(producer, isBusy),
        onWaiting: (reason) => this.#blocked({ kind: 'waiting', reason }),
        onCatchingUp: () => this.#catchingUp(),
      });
      try {
        if ((await this.#session.run()) === 'left') {
          this.#leave();
          return;
        }
      } catch (error) {
        // After other errors, the next session checks each record in the topic again.
        if (!(error instanceof PartitionError && error.code === 'unreachable')) {
          this.#memory.progress.clear();
        }
        this.#blocked({ kind: isTransient(error) ? 'outage' : 'failure', reason: textOfError(error) });
        await sleep(backoffDelay(this.#retries++, { firstMs: MIN_PAUSE_MS, maxMs: retryMs }), signal, clock);
      }
    }
  }

  #ready(producer: Producer, isBusy: boolean): void {
    if (this.#producer !== producer || this.#isBusy !== isBusy) {
      this.#producer = producer;
      this.#isBusy = isBusy;
      this.#retries = 0;
      this.#unblocked();
    }
  }

  /** Keeps an earlier obstacle until a new block shows that it is gone, because each session reads up to the same error again. */
  #catchingUp(): void {
    const { channelId, height } = this.#context.support;
    if (this.#obstacle === null || height > this.#obstacleHeight) {
      this.#blocked({ kind: 'waiting', reason: `this orderer is catching up with Kafka topic ${channelId}` });
    }
  }

  #unblocked(): void {
    this.#obstacle = null;
    this.#grace?.cancel();
    this.#grace = null;
    this.#isGraceOver = false;
    this.#changed();
  }

  #blocked(obstacle: Obstacle): void {
    const { clock, retryMs, support } = this.#context;
    this.#producer = null;
    this.#obstacle = obstacle;
    this.#obstacleHeight = support.height;
    if (!this.#stop.signal.aborted) {
      this.#grace ??= clock.after(GRACE_RETRIES * retryMs, () => {
        this.#isGraceOver = true;
        this.#changed();
      });
    }
    this.#changed();
  }

  #leave(): void {
    const { support, log } = this.#context;
    const type = support.bundle.orderer?.consensusType;
    this.#producer = null;
    this.#leaving = `this orderer no longer orders channel ${support.channelId} on Kafka`;
    this.#unblocked();
    if (type === KAFKA) {
      log.warn(`Detected our own eviction from the channel at block [${support.height - 1}]`);
      this.#events?.evicted();
    } else {
      log.info(`The channel has migrated from Kafka to ${type}`);
    }
    support.evicted();
  }

  #changed(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
    if (!this.#stop.signal.aborted) {
      this.#context.metrics.isConnected.set(this.#producer === null ? 0 : 1);
      this.#report(this.#isGraceOver || this.#obstacle?.kind === 'failure' ? this.#obstacle : null);
    }
  }

  /** Errors of the network differ from attempt to attempt, so an outage is reported once. */
  #report(obstacle: Obstacle | null): void {
    const { support, log } = this.#context;
    const before = this.#reported;
    if (obstacle?.kind === before?.kind && (obstacle?.kind === 'outage' || obstacle?.reason === before?.reason)) {
      return;
    }
    this.#reported = obstacle;
    this.#events?.resumed();
    if (obstacle === null) {
      log.info('Ordering on Kafka resumes');
    } else if (obstacle.kind !== 'failure') {
      log.warn(`Broadcast refuses messages: ${obstacle.reason}`);
    }
    if (obstacle !== null && obstacle.kind !== 'waiting') {
      this.#events?.stopped(obstacle.reason);
    }
    support.statusChanged();
  }

  async #halt(): Promise<void> {
    this.#stop.abort();
    this.#session?.abort(new OrdererError('unavailable', STOPPED));
    this.#producer = null;
    this.#leaving = STOPPED;
    this.#changed();
    await Promise.all([this.#context.carrier.close(), this.#running]);
    this.#producer = null;
    this.#unblocked();
    this.#events?.close();
    this.#context.metrics.close();
    this.#isStopped = true;
  }
}

/** A lost topic or an offset out of range also counts as transient, because the next session finds out the cause. */
function isTransient(error: unknown): boolean {
  return error instanceof PartitionError
    ? error.code !== 'refused' && error.code !== 'unsafe_topic'
    : error instanceof OrdererError && error.code === 'unavailable';
}
