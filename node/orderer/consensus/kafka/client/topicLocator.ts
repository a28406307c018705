import { createTopicsV7, metadataV12 } from '@platformatic/kafka';
import type { KafkaSettings } from '#node/settings/kafkaSettings.ts';
import { joinHostPort } from '#base/address.ts';
import { type PartitionAddress, PartitionError } from '../partition.ts';
import { BrokerConnection } from './brokerConnection.ts';
import { protocolError } from './brokerFailure.ts';
import { newTopicConfigs } from './topicSettings.ts';

export interface TopicMetadata {
  /** The topic's ID in the form of the library. */
  readonly uuid: string;
  readonly partitions: number;
  readonly replicas: number;
  /** `host:port` of the leader of partition 0. */
  readonly leader: string;
  readonly leaderEpoch: number;
}

/** A connection to the leader of partition 0. */
export interface Leader extends TopicMetadata {
  readonly connection: BrokerConnection;
}

/** Finds a topic's leader through the channel's brokers, and owns all connections. All methods throw only `PartitionError`. */
export class TopicLocator {
  readonly #address: PartitionAddress;
  readonly #settings: KafkaSettings;
  readonly #connections = new Set<BrokerConnection>();
  /** The index of the broker that is asked first. */
  #first = 0;
  #closed: PartitionError | null = null;

  constructor(address: PartitionAddress, settings: KafkaSettings) {
    this.#address = address;
    this.#settings = settings;
  }

  /** Returns a new connection, which the caller releases. */
  async leader(): Promise<Leader> {
    const asked = await this.#anyBroker();
    try {
      const metadata = await this.metadata(asked);
      if (metadata.leader === asked.address) {
        return { ...metadata, connection: asked };
      }
      this.release(asked);
      return { ...metadata, connection: await this.#connect(metadata.leader) };
    } catch (error) {
      this.discard(asked);
      throw error;
    }
  }

  async metadata(broker: BrokerConnection): Promise<TopicMetadata> {
    const { topic } = this.#address;
    const { brokers, topics } = await broker.call((one) => metadataV12.api.async(one, [topic], false, false));
    const { topicId = '', partitions = [] } = topics[0] ?? {};
    const partition = partitions.find(({ partitionIndex }) => partitionIndex === 0);
    const leader = brokers.find(({ nodeId }) => nodeId === partition?.leaderId);
    if (partition === undefined || leader === undefined) {
      throw new PartitionError('unreachable', `Kafka topic ${topic} has no leader. Start the brokers that are down`);
    }
    return {
      uuid: topicId,
      partitions: partitions.length,
      replicas: partition.replicaNodes.length,
      leader: joinHostPort(leader.host, leader.port),
      leaderEpoch: partition.leaderEpoch,
    };
  }

  /** It is not an error if another orderer has created the topic first. */
  async createTopic(): Promise<void> {
    const { topic: name, absoluteMaxBytes } = this.#address;
    const { createsTopics, replicationFactor, requestTimeoutMs } = this.#settings;
    if (!createsTopics) {
      throw new PartitionError(
        'refused',
        `Kafka topic ${name} does not exist, and Kafka.Topic.Create is false. Create it only if the channel is new. Otherwise remove the channel from this orderer, and join it with the latest configuration block`,
      );
    }
    const configs = Object.entries(newTopicConfigs(replicationFactor, absoluteMaxBytes)).map(([key, value]) => ({
      name: key,
      value,
    }));
    const topic = { name, numPartitions: 1, replicationFactor, assignments: [], configs };
    const broker = await this.#anyBroker();
    try {
      await broker.call((one) => createTopicsV7.api.async(one, [topic], requestTimeoutMs, false));
    } catch (error) {
      if (protocolError(error) !== 'TOPIC_ALREADY_EXISTS') {
        throw error;
      }
    } finally {
      this.release(broker);
    }
  }

  release(connection: BrokerConnection): void {
    this.#connections.delete(connection);
    connection.close();
  }

  /** Releases a connection after an error. The next request goes to another broker, because this broker's metadata may be outdated. */
  discard(connection: BrokerConnection): void {
    this.#first++;
    this.release(connection);
  }

  close(): void {
    this.#closed ??= new PartitionError('unreachable', `the client of Kafka topic ${this.#address.topic} is closed`);
    for (const connection of this.#connections) {
      connection.close(this.#closed);
    }
    this.#connections.clear();
  }

  async #anyBroker(): Promise<BrokerConnection> {
    const { brokers } = this.#address;
    const first = this.#first;
    const failures: PartitionError[] = [];
    for (let step = 0; step < brokers.length; step++) {
      const index = (first + step) % brokers.length;
      try {
        const connection = await this.#connect(brokers[index] as string);
        this.#first = index;
        return connection;
      } catch (error) {
        failures.push(error as PartitionError);
      }
    }
    // The reasons always have the same order, so that a lasting failure always has the same message.
    const reasons = failures.map(({ message }) => message).toSorted();
    const code = failures.some((failure) => failure.code === 'refused') ? 'refused' : 'unreachable';
    throw this.#closed ?? new PartitionError(code, reasons.join('; ') || 'the channel names no Kafka brokers');
  }

  async #connect(address: string): Promise<BrokerConnection> {
    if (this.#closed !== null) {
      throw this.#closed;
    }
    const connection = new BrokerConnection(address, this.#address.topic, this.#settings, this.#address.onThrottle);
    this.#connections.add(connection);
    try {
      await connection.connect();
      return connection;
    } catch (error) {
      this.release(connection);
      throw error;
    }
  }
}
