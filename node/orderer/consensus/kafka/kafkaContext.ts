import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import type { Clock } from '#base/clock.ts';
import type { ConsenterSupport } from '../consenter.ts';
import type { PayloadMetrics } from '../payloads/payloadMetrics.ts';
import type { ChainLog } from '../chainLog.ts';
import type { KafkaMetrics } from './kafkaMetrics.ts';
import type { OpenPartition } from './partition.ts';
import type { PayloadCarrier } from './payloadCarrier.ts';

export const KAFKA = 'kafka';

/** What all parts of one channel's consenter share. The channel's ID is also the name of its topic. */
export interface KafkaContext {
  readonly support: ConsenterSupport;
  readonly genesisHash: Uint8Array;
  /** This orderer's tag in its messages. */
  readonly origin: number;
  /** This orderer's position among the consenters; -1 if it is not a consenter, or the configuration is of another consensus type. */
  readonly seatIn: (bundle: ChannelBundle) => number;
  readonly openPartition: OpenPartition;
  /** IDs of topics on which the operator lets a channel continue, although its ledger names another one. */
  readonly adoptedTopicIds: readonly string[];
  readonly carrier: PayloadCarrier;
  /** The longest pause between two sessions, in milliseconds. */
  readonly retryMs: number;
  readonly clock: Clock;
  readonly log: ChainLog;
  readonly tracer: Tracer;
  readonly metrics: KafkaMetrics & PayloadMetrics;
}
