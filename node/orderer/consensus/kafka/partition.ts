import { CodedError } from '#base/codedError.ts';

/**
 * `unreachable`: no broker, no leader, too few replicas in sync, or a timeout. It passes by itself.
 * `refused`: TLS, SASL or an ACL. `unsafe_topic`: its settings could lose or reorder acknowledged records. `no_topic`: it does not exist.
 * `too_large`: the topic takes no batch of this size, and nothing was written. `out_of_range`: the partition does not have the offset.
 */
export type PartitionErrorCode = 'unreachable' | 'refused' | 'unsafe_topic' | 'no_topic' | 'too_large' | 'out_of_range';

/** Its message names the brokers or the topic, the cause and the remedy. Clients and operators see it. */
export class PartitionError extends CodedError<PartitionErrorCode> {
  override readonly name = 'PartitionError';
}

export interface PartitionState {
  /** Kafka's ID of the topic, as its tools print it. A topic that is deleted and created again has another one. */
  readonly topicId: string;
  /** The oldest offset that has not expired. */
  readonly firstOffset: number;
  /** The high watermark: the offset after the last committed record. */
  readonly endOffset: number;
  /** `max.message.bytes`, which limits a whole batch of records. */
  readonly maxMessageBytes: number;
}

export interface PartitionRecord {
  readonly offset: number;
  readonly value: Uint8Array;
  /** Distinguishes this write from another write of the same value, which a log that has lost records may have at the same offset. */
  readonly writeTag: number;
}

export interface Fetched {
  /** Committed records from the requested offset on, none before it. Empty if none came within the wait. */
  readonly records: readonly PartitionRecord[];
  readonly endOffset: number;
}

/**
 * Partition 0 of a channel's topic. Each call connects if it has to, ends within a bounded time, and throws only `PartitionError`. The
 * consenter retries, with at most one `produce` and one `fetch` at a time. Both concern the topic of the last `describe`: once that is
 * deleted they throw `no_topic`, even if another one has its name.
 */
export interface Partition {
  /**
   * Asks the brokers, not a cache, and checks the topic's settings.
   * @param create whether a missing topic is created
   */
  describe(create: boolean): Promise<PartitionState>;
  /**
   * Appends the values as one batch, all or none, with `acks=all`. After `unreachable` they may be written or not, but never twice.
   */
  produce(values: readonly Uint8Array[]): Promise<void>;
  /** Waits a few seconds at most for records, unless it is throttled. It throws if the connection broke, because the log may have changed meanwhile. */
  fetch(offset: number): Promise<Fetched>;
  /** Running and later calls throw `unreachable` at once. Never rejects. */
  close(): Promise<void>;
}

export interface PartitionAddress {
  /** `host:port`, from the channel's configuration. */
  readonly brokers: readonly string[];
  readonly topic: string;
  /** The channel's `AbsoluteMaxBytes`. A topic that is created takes messages of this size plus 1 KiB. */
  readonly absoluteMaxBytes: number;
  /** A broker asks for a pause, because the orderer exceeds a quota. Calls then take that much longer. */
  readonly onThrottle?: (ms: number) => void;
}

/** Does no I/O except loading the client. */
export type OpenPartition = (address: PartitionAddress) => Promise<Partition>;

/** Upper bounds of what Kafka adds to a batch, and to each record in it. */
export const BATCH_OVERHEAD_BYTES = 128;
export const RECORD_OVERHEAD_BYTES = 32;
