import type { Registry } from 'prom-client';
import { ByLabels } from '#fabric/operations/heldSeries.ts';
import { labelledMetrics, seriesOf } from '#fabric/operations/labelledMetrics.ts';
import { blockFillHistogram } from '../../ordererMetrics.ts';

/** The series of one channel. */
export type KafkaMetrics = ReturnType<ReturnType<typeof kafkaMetrics>>;

/** Registers the metrics of ordering on Kafka. @returns a function that gives the series of a channel */
export function kafkaMetrics(registry: Registry) {
  const { gauge, counter, heldHistogram } = labelledMetrics(registry, ['channel'], 'ftl_kafka_');
  const gauges = {
    lastOffset: gauge('last_offset_persisted', 'The last offset of the topic that the orderer’s ledger accounts for.'),
    isConnected: gauge(
      'connected',
      '1 while the orderer reads the channel’s topic and accepts messages for it, else 0.',
    ),
    lag: gauge('lag_records', 'Records of the topic that the orderer had not read at its last fetch.'),
  };
  const byType = labelledMetrics(registry, ['channel', 'type'], 'ftl_kafka_');
  const proposals = byType.heldCounter('proposals_total', 'Messages that the orderer got for the topic.');
  const others = {
    proposalFailures: counter(
      'proposal_failures_total',
      'Messages of this orderer that it refused, or dropped under a new configuration.',
    ),
    reposts: counter('reposts_total', 'Messages of an older configuration that the orderer posted again.'),
    producedBytes: counter('produced_bytes_total', 'Bytes of the messages that the orderer wrote to the topic.'),
    throttled: counter(
      'throttled_seconds_total',
      'Pauses that brokers asked for because the orderer exceeded a quota.',
    ),
    produce: heldHistogram('produce_duration_seconds', 'Time until Kafka acknowledged a batch of messages.'),
    blockFill: blockFillHistogram(registry),
  };
  const channels = new ByLabels((channel) => ({
    ...seriesOf({ ...gauges, ...others }, channel),
    normalProposals: proposals.held({ channel, type: 'normal' }),
    configProposals: proposals.held({ channel, type: 'config' }),
    /** Removes the gauges. A channel that has migrated must not look disconnected. */
    close: () => Object.values(gauges).forEach((one) => one.remove(channel)),
  }));
  return (channel: string) => channels.of(channel);
}
