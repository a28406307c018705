import { randomBytes } from 'node:crypto';
import { Admin } from '@platformatic/kafka';
import type { KafkaSettings } from '#node/settings/kafkaSettings.ts';

/** Client settings with long timeouts, because the test machine may be busy. */
export function brokerSettings(more: Partial<KafkaSettings> = {}): KafkaSettings {
  const timeouts = { dialTimeoutMs: 30_000, requestTimeoutMs: 30_000 };
  const topics = { createsTopics: true, replicationFactor: 1, adoptedTopicIds: [] };
  return { ...timeouts, ...topics, extraBrokers: [], tls: null, sasl: null, ...more };
}

/** A name for a channel, and so for its topic, that no other test has. */
export function uniqueTopic(): string {
  return `channel-${randomBytes(6).toString('hex')}`;
}

/** Runs administrative requests, as Kafka's own tools do. Brokers apply the changes a moment later. */
export async function administer<T>(broker: string, work: (admin: Admin) => Promise<T>): Promise<T> {
  const admin = new Admin({ clientId: 'test', bootstrapBrokers: [broker], connectTimeout: 30_000, timeout: 30_000 });
  try {
    return await work(admin);
  } finally {
    await admin.close();
  }
}

export async function setTopicConfig(broker: string, topic: string, name: string, value: string): Promise<void> {
  const resource = { resourceType: 2, resourceName: topic, configs: [{ name, value, configOperation: 0 }] } as const;
  await administer(broker, (admin) =>
    admin.incrementalAlterConfigs({ resources: [{ ...resource, configs: [...resource.configs] }] }),
  );
}

export async function deleteTopic(broker: string, topic: string): Promise<void> {
  await administer(broker, (admin) => admin.deleteTopics({ topics: [topic] }));
}

/** Deletes old records, as a limited retention period would. */
export async function deleteRecordsBefore(broker: string, topic: string, offset: number): Promise<void> {
  const topics = [{ name: topic, partitions: [{ partition: 0, offset: BigInt(offset) }] }];
  await administer(broker, (admin) => admin.deleteRecords({ topics }));
}
