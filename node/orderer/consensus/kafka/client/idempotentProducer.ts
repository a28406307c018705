import { setTimeout as delay } from 'node:timers/promises';
import { initProducerIdV4, NumericMap, produceV11 } from '@platformatic/kafka';
import { sameBytes } from '#base/bytes.ts';
import type { BrokerConnection } from './brokerConnection.ts';
import { protocolError } from './brokerFailure.ts';

const ALL_REPLICAS = -1;
const NEW_ID_PAUSE_MS = 50;
/** These limits are well below the maximum values of the protocol. */
const MAX_EPOCH = 30_000;
const MAX_SEQUENCE = 2 ** 30;
/** The broker's record of this producer differs from ours, and it has written nothing. */
const STATE_LOST = new Set(['OUT_OF_ORDER_SEQUENCE_NUMBER', 'UNKNOWN_PRODUCER_ID', 'INVALID_PRODUCER_EPOCH']);

/** Numbers batches, so that a broker recognises a batch that is resent after an error. The producer outlives connections. */
export class IdempotentProducer {
  readonly #topic: string;
  readonly #timeoutMs: number;
  #id: bigint | null = null;
  #epoch = 0;
  #sequence = 0;
  /** The last batch, if it may or may not have been written. */
  #inDoubt: readonly Uint8Array[] | null = null;

  constructor(topic: string, timeoutMs: number) {
    this.#topic = topic;
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Resolves when all in-sync replicas have the batch. One call at a time.
   * @param confirm sends a request right behind the batch, which the broker serves after it. If it throws, the batch stays in doubt
   * @throws PartitionError
   */
  async send(leader: BrokerConnection, values: readonly Uint8Array[], confirm: () => Promise<void>): Promise<void> {
    const startsEpoch = this.#inDoubt === null ? this.#sequence > MAX_SEQUENCE : !isSame(this.#inDoubt, values);
    if (startsEpoch) {
      // With a new epoch, the broker refuses the in-doubt batch if it arrives after the current batch.
      [this.#epoch, this.#sequence, this.#inDoubt] = [this.#epoch + 1, 0, null];
    }
    if (this.#id === null || this.#epoch > MAX_EPOCH) {
      const given = await this.#newId(leader);
      [this.#id, this.#epoch, this.#sequence] = [given.producerId, given.producerEpoch, 0];
    }
    const topic = this.#topic;
    const records = values.map((value) => ({
      topic,
      partition: 0,
      value: Buffer.from(value.buffer, value.byteOffset, value.byteLength),
    }));
    const sequences = new NumericMap([[`${topic}:0`, this.#sequence]]);
    const producer = { producerId: this.#id, producerEpoch: this.#epoch, sequences };
    this.#inDoubt = [...values];
    // Only a request with acks=0 has no response.
    const written = leader.call(
      (one) =>
        produceV11.api.async(
          one,
          ALL_REPLICAS,
          this.#timeoutMs,
          records,
          producer,
        ) as Promise<produceV11.ProduceResponse>,
    );
    const confirmed = confirm();
    // If the write fails too, report its error, which is more informative than the confirmation's.
    confirmed.catch(() => {});
    try {
      await written;
    } catch (error) {
      if (STATE_LOST.has(protocolError(error) ?? '')) {
        this.#id = null;
      }
      throw error;
    }
    await confirmed;
    this.#inDoubt = null;
    this.#sequence += values.length;
  }

  /** Gets a producer ID, with retries, because a broker cannot assign any until the controller has given it a block of IDs. */
  async #newId(broker: BrokerConnection): Promise<initProducerIdV4.InitProducerIdResponse> {
    const deadline = performance.now() + this.#timeoutMs;
    for (;;) {
      try {
        return await broker.call((one) => initProducerIdV4.api.async(one, null, this.#timeoutMs, -1n, -1));
      } catch (error) {
        if (protocolError(error) !== 'COORDINATOR_LOAD_IN_PROGRESS' || performance.now() > deadline) {
          throw error;
        }
      }
      await delay(NEW_ID_PAUSE_MS);
    }
  }
}

function isSame(first: readonly Uint8Array[], second: readonly Uint8Array[]): boolean {
  return first.length === second.length && first.every((value, index) => sameBytes(value, second[index]!));
}
