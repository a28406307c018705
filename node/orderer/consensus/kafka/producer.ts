import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { KafkaContext } from './kafkaContext.ts';
import { BATCH_OVERHEAD_BYTES, type Partition, RECORD_OVERHEAD_BYTES } from './partition.ts';

interface Batch {
  readonly values: Uint8Array[];
  bytes: number;
  readonly acknowledged: PromiseWithResolvers<void>;
}

/** Limits a batch, because a larger batch gains nothing and delays its first message. */
const MAX_BATCH_BYTES = 1024 * 1024;

/**
 * Writes messages to the partition in their order, one batch at a time. It writes nothing after a failure, so the partition never has a
 * message without those that were posted before it.
 */
export class Producer {
  /** The limit of the topic, which an operator may change. */
  maxMessageBytes: number;
  readonly #context: KafkaContext;
  readonly #partition: Partition;
  readonly #onFailure: (error: unknown) => void;
  readonly #batches: Batch[] = [];
  #sending: Promise<void> | null = null;
  #refusal: OrdererError | null = null;

  constructor(
    context: KafkaContext,
    partition: Partition,
    maxMessageBytes: number,
    onFailure: (error: unknown) => void,
  ) {
    this.#context = context;
    this.#partition = partition;
    this.maxMessageBytes = maxMessageBytes;
    this.#onFailure = onFailure;
  }

  /** Why the topic refuses a message of this size; null if it accepts the size. */
  sizeError(bytes: number): OrdererError | null {
    const needed = bytes + RECORD_OVERHEAD_BYTES + BATCH_OVERHEAD_BYTES;
    return needed <= this.maxMessageBytes
      ? null
      : new OrdererError(
          'too_large',
          `the message needs ${needed} bytes in Kafka, but max.message.bytes of topic ${this.#context.support.channelId} is ${this.maxMessageBytes}. Raise it above the channel's AbsoluteMaxBytes`,
        );
  }

  /** Resolves when all in-sync replicas have the message. Check `sizeError` first. @throws OrdererError `unavailable` */
  post(value: Uint8Array): Promise<void> {
    if (this.#refusal !== null) {
      return Promise.reject(this.#refusal);
    }
    const bytes = value.length + RECORD_OVERHEAD_BYTES;
    let batch = this.#batches.at(-1);
    if (batch === undefined || batch.bytes + bytes > Math.min(this.maxMessageBytes, MAX_BATCH_BYTES)) {
      batch = { values: [], bytes: BATCH_OVERHEAD_BYTES, acknowledged: Promise.withResolvers() };
      this.#batches.push(batch);
    }
    batch.values.push(value);
    batch.bytes += bytes;
    this.#sending ??= this.#send();
    return batch.acknowledged.promise;
  }

  /** Resolves when each message so far is acknowledged or refused. */
  async drained(): Promise<void> {
    await this.#sending;
  }

  async #send(): Promise<void> {
    const { metrics } = this.#context;
    // The messages of one read from the network share a batch.
    await new Promise(setImmediate);
    for (let batch = this.#batches.shift(); batch !== undefined; batch = this.#batches.shift()) {
      const started = performance.now();
      try {
        await this.#partition.produce(batch.values);
        metrics.produce.observe((performance.now() - started) / 1000);
        metrics.producedBytes.inc(batch.values.reduce((sum, { length }) => sum + length, 0));
        batch.acknowledged.resolve();
      } catch (cause) {
        this.#fail(batch, cause);
      }
    }
    this.#sending = null;
  }

  #fail(batch: Batch, cause: unknown): void {
    const reason = textOfError(cause);
    this.#refusal = new OrdererError('unavailable', reason, { cause });
    this.#onFailure(cause);
    const doubt = `Kafka did not acknowledge the message, which may still be ordered: ${reason}`;
    batch.acknowledged.reject(new OrdererError('unavailable', doubt, { cause }));
    for (const { acknowledged } of this.#batches.splice(0)) {
      acknowledged.reject(this.#refusal);
    }
  }
}
