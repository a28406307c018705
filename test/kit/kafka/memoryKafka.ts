import { setImmediate as nextTurn } from 'node:timers/promises';
import {
  BATCH_OVERHEAD_BYTES,
  type Fetched,
  type OpenPartition,
  type Partition,
  type PartitionAddress,
  PartitionError,
  type PartitionState,
  RECORD_OVERHEAD_BYTES,
} from '#node/orderer/consensus/kafka/partition.ts';
import { Waiters } from '#base/waiters.ts';

export interface MemoryTopic {
  readonly topicId: string;
  /** The records by offset, including expired records. */
  readonly values: Uint8Array[];
  firstOffset: number;
  maxMessageBytes: number;
}

/** Hooks with which a test disturbs one orderer's calls. Each may throw a `PartitionError`, or delay the call. */
export interface PartitionFaults {
  readonly before?: (call: 'describe' | 'produce' | 'fetch') => void | Promise<void>;
  /** Called after the values are written. */
  readonly afterProduce?: () => void;
  /** The maximum number of records that one fetch returns. */
  readonly fetchLimit?: () => number;
}

const FETCH_WAIT_MS = 50;

const WRITE_TAGS = new WeakMap<Uint8Array, number>();
let writes = 0;

/** Each write stores a copy of its value. */
function writeTagOf(value: Uint8Array): number {
  const tag = WRITE_TAGS.get(value) ?? ++writes;
  WRITE_TAGS.set(value, tag);
  return tag;
}

export const unreachable = (): PartitionError => new PartitionError('unreachable', 'cannot reach Kafka');

/** A Kafka cluster in memory, with one topic. */
export class MemoryKafka {
  topic: MemoryTopic | null = null;
  readonly changes = new Waiters();
  #created = 0;

  /** Replaces the topic. */
  create(maxMessageBytes = 2 * 1024 * 1024): MemoryTopic {
    this.topic = { topicId: `topic-${++this.#created}`, values: [], firstOffset: 0, maxMessageBytes };
    return this.topic;
  }

  append(...values: readonly Uint8Array[]): void {
    (this.topic as MemoryTopic).values.push(...values.map((value) => Uint8Array.from(value)));
    this.changes.wake();
  }

  partitions(faults: PartitionFaults = {}): OpenPartition {
    return (address) => Promise.resolve(new MemoryPartition(this, address, faults));
  }
}

class MemoryPartition implements Partition {
  readonly #kafka: MemoryKafka;
  readonly #address: PartitionAddress;
  readonly #faults: PartitionFaults;
  #described: MemoryTopic | null = null;
  #isClosed = false;

  constructor(kafka: MemoryKafka, address: PartitionAddress, faults: PartitionFaults) {
    this.#kafka = kafka;
    this.#address = address;
    this.#faults = faults;
  }

  async describe(create: boolean): Promise<PartitionState> {
    await this.#call('describe');
    this.#described = this.#kafka.topic ?? (create ? this.#kafka.create(this.#address.absoluteMaxBytes + 1024) : null);
    const { values, ...state } = this.#topic;
    return { ...state, endOffset: values.length };
  }

  async produce(values: readonly Uint8Array[]): Promise<void> {
    await this.#call('produce');
    const bytes = values.reduce((sum, { length }) => sum + length + RECORD_OVERHEAD_BYTES, BATCH_OVERHEAD_BYTES);
    if (bytes > this.#topic.maxMessageBytes) {
      throw new PartitionError('too_large', 'the batch is too large');
    }
    this.#kafka.append(...values);
    this.#faults.afterProduce?.();
  }

  async fetch(offset: number): Promise<Fetched> {
    if (!this.#isClosed && offset === this.#topic.values.length) {
      await this.#kafka.changes.wait(AbortSignal.timeout(FETCH_WAIT_MS));
    }
    await this.#call('fetch');
    const { values, firstOffset } = this.#topic;
    if (offset < firstOffset || offset > values.length) {
      throw new PartitionError('out_of_range', `the partition has no offset ${offset}`);
    }
    const fetched = values.slice(offset, offset + (this.#faults.fetchLimit?.() ?? Infinity));
    return {
      records: fetched.map((value, index) => ({ offset: offset + index, value, writeTag: writeTagOf(value) })),
      endOffset: values.length,
    };
  }

  close(): Promise<void> {
    this.#isClosed = true;
    this.#kafka.changes.wake();
    return Promise.resolve();
  }

  get #topic(): MemoryTopic {
    if (this.#described === null || this.#described !== this.#kafka.topic) {
      throw new PartitionError('no_topic', `topic ${this.#address.topic} does not exist`);
    }
    return this.#described;
  }

  async #call(call: 'describe' | 'produce' | 'fetch'): Promise<void> {
    await nextTurn();
    await this.#faults.before?.(call);
    if (this.#isClosed) {
      throw unreachable();
    }
  }
}
