import type { KafkaSettings } from '#node/settings/kafkaSettings.ts';
import type { OpenPartition } from '../partition.ts';

/** Opens partitions on real brokers. The client library is loaded on first use, so that orderers without Kafka never load it. */
export function kafkaPartitions(settings: KafkaSettings): OpenPartition {
  return async (address) => {
    const { KafkaPartition } = await import('./kafkaPartition.ts');
    return new KafkaPartition({ ...address, brokers: [...address.brokers, ...settings.extraBrokers] }, settings);
  };
}
