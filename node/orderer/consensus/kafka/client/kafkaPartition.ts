import { ConfigResourceTypes, describeConfigsV4, ListOffsetTimestamps, listOffsetsV7 } from '@platformatic/kafka';
import type { KafkaSettings } from '#node/settings/kafkaSettings.ts';
import { sleep } from '#base/clock.ts';
import {
  type Fetched,
  type Partition,
  type PartitionAddress,
  PartitionError,
  type PartitionState,
} from '../partition.ts';
import { protocolError } from './brokerFailure.ts';
import { fetchRecords } from './fetchRecords.ts';
import { IdempotentProducer } from './idempotentProducer.ts';
import { type Leader, TopicLocator } from './topicLocator.ts';
import { unsafeSettings } from './topicSettings.ts';

const FETCH_WAIT_MS = 2000;
const NEW_TOPIC_LOOK_MS = 50;
/** The errors that brokers return until they learn of a new topic. */
const NOT_READY = new Set([
  'UNKNOWN_TOPIC_OR_PARTITION',
  'LEADER_NOT_AVAILABLE',
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_LEADER_EPOCH',
]);
const CONSUMER = -1;

/** A broker serves one request per connection at a time, so a waiting fetch needs its own connection. */
type Purpose = 'produce' | 'fetch';

/**
 * A channel's partition on real brokers. It uses the library's connections and requests, but not its consumer and producer: they retry and
 * follow a topic's name silently, and the consenter must see each break and each new topic.
 */
export class KafkaPartition implements Partition {
  readonly #topic: string;
  readonly #timeoutMs: number;
  readonly #locator: TopicLocator;
  readonly #leaders = new Map<Purpose, Leader>();
  readonly #closing = new AbortController();
  /** The topic of the last `describe`. */
  #described: { readonly uuid: string; readonly producer: IdempotentProducer } | null = null;

  constructor(address: PartitionAddress, settings: KafkaSettings) {
    this.#topic = address.topic;
    this.#timeoutMs = settings.requestTimeoutMs;
    this.#locator = new TopicLocator(address, settings);
  }

  async describe(create: boolean): Promise<PartitionState> {
    const deadline = performance.now() + this.#timeoutMs;
    for (let isCreated = false; ; isCreated = true) {
      try {
        return await this.#describe();
      } catch (error) {
        if (!create || !NOT_READY.has(protocolError(error) ?? '') || performance.now() > deadline) {
          throw error;
        }
      }
      await (isCreated ? sleep(NEW_TOPIC_LOOK_MS, this.#closing.signal) : this.#locator.createTopic());
    }
  }

  async produce(values: readonly Uint8Array[]): Promise<void> {
    if (values.length === 0) {
      return;
    }
    // Reconnect if necessary, because brokers close idle connections.
    if (this.#leaders.get('produce')?.connection.isOpen === false) {
      this.#disconnect('produce');
    }
    await this.#withLeader('produce', ({ connection, uuid }, producer) =>
      // The request names the topic, not its ID. If the name still has the same ID afterwards, the records are in the right topic.
      producer.send(connection, values, async () => this.#requireTopic(uuid, await this.#locator.metadata(connection))),
    );
  }

  fetch(offset: number): Promise<Fetched> {
    const waitMs = Math.floor(Math.min(FETCH_WAIT_MS, this.#timeoutMs / 4));
    return this.#withLeader('fetch', async (leader) => {
      try {
        return await fetchRecords(leader, this.#topic, offset, waitMs);
      } catch (error) {
        throw protocolError(error) === 'OFFSET_OUT_OF_RANGE' ? await this.#outOfRange(leader, offset) : error;
      }
    });
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.#leaders.clear();
    this.#locator.close();
  }

  async #describe(): Promise<PartitionState> {
    const leader = await this.#locator.leader();
    const { connection, uuid } = leader;
    try {
      const configs = await this.#configs(leader);
      const problems = unsafeSettings({ ...leader, configs });
      if (problems.length > 0) {
        throw new PartitionError('unsafe_topic', `Kafka topic ${this.#topic} is not safe: ${problems.join('; ')}`);
      }
      const offsets = await this.#offsets(leader);
      this.#requireTopic(uuid, await this.#locator.metadata(connection));
      if (this.#described?.uuid !== uuid) {
        this.#described = { uuid, producer: new IdempotentProducer(this.#topic, this.#timeoutMs) };
        this.#disconnect('produce');
        this.#disconnect('fetch');
      }
      this.#locator.release(connection);
      return { topicId: printedId(uuid), ...offsets, maxMessageBytes: Number(configs['max.message.bytes']) };
    } catch (error) {
      this.#locator.discard(connection);
      throw error;
    }
  }

  async #configs({ connection }: Leader): Promise<Record<string, string>> {
    const resource = { resourceType: ConfigResourceTypes.TOPIC, resourceName: this.#topic, configurationKeys: null };
    const { results } = await connection.call((one) => describeConfigsV4.api.async(one, [resource], false, false));
    return Object.fromEntries((results[0]?.configs ?? []).map(({ name, value }) => [name, value ?? '']));
  }

  async #offsets({ connection, leaderEpoch }: Leader): Promise<Pick<PartitionState, 'firstOffset' | 'endOffset'>> {
    const offsetAt = async (timestamp: bigint): Promise<number> => {
      const partitions = [{ partitionIndex: 0, currentLeaderEpoch: leaderEpoch, timestamp }];
      const request = [{ name: this.#topic, partitions }];
      const { topics } = await connection.call((one) => listOffsetsV7.api.async(one, CONSUMER, 0, request));
      return Number(topics[0]?.partitions[0]?.offset);
    };
    return {
      firstOffset: await offsetAt(ListOffsetTimestamps.EARLIEST),
      endOffset: await offsetAt(ListOffsetTimestamps.LATEST),
    };
  }

  async #outOfRange(leader: Leader, offset: number): Promise<PartitionError> {
    const { firstOffset, endOffset } = await this.#offsets(leader);
    const reason =
      offset < firstOffset
        ? `the records before offset ${firstOffset} have expired or were deleted`
        : `it ends before offset ${endOffset}, so it has lost records`;
    return new PartitionError('out_of_range', `Kafka topic ${this.#topic} does not have offset ${offset}: ${reason}`);
  }

  /** Connects if it has to. After an error, the next call looks for the leader again. */
  async #withLeader<T>(
    purpose: Purpose,
    use: (leader: Leader, producer: IdempotentProducer) => Promise<T>,
  ): Promise<T> {
    const leader = this.#leaders.get(purpose) ?? (await this.#locator.leader());
    this.#leaders.set(purpose, leader);
    try {
      if (this.#described === null) {
        throw new PartitionError('unreachable', `the settings of Kafka topic ${this.#topic} are not checked yet`);
      }
      this.#requireTopic(this.#described.uuid, leader);
      return await use(leader, this.#described.producer);
    } catch (error) {
      this.#disconnect(purpose);
      throw error;
    }
  }

  #disconnect(purpose: Purpose): void {
    const leader = this.#leaders.get(purpose);
    if (leader !== undefined) {
      this.#leaders.delete(purpose);
      this.#locator.discard(leader.connection);
    }
  }

  #requireTopic(uuid: string, found: Pick<Leader, 'uuid'>): void {
    if (found.uuid !== uuid) {
      throw new PartitionError(
        'no_topic',
        `Kafka topic ${this.#topic} was deleted and created again: its ID is ${printedId(found.uuid)} instead of ${printedId(uuid)}`,
      );
    }
  }
}

/** The form in which Kafka's tools print the ID of a topic. */
function printedId(uuid: string): string {
  return Buffer.from(uuid.replaceAll('-', ''), 'hex').toString('base64url');
}
