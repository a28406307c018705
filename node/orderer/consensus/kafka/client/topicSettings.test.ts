import { expect, it } from 'vitest';
import { newTopicConfigs, unsafeSettings } from './topicSettings.ts';

it.each([1, 2, 3, 5])('creates a topic with %i replicas that passes its own checks', (replicas) => {
  expect(unsafeSettings({ partitions: 1, replicas, configs: newTopicConfigs(replicas, 1000) })).toEqual([]);
});

it('refuses a replicated topic that acknowledges records which only its leader has', () => {
  const configs = { ...newTopicConfigs(3, 1000), 'min.insync.replicas': '1', 'flush.messages': '1' };
  expect(unsafeSettings({ partitions: 1, replicas: 3, configs })).toEqual([
    'min.insync.replicas is 1, so the failure of one broker could lose records: set it to 2',
  ]);
});

it('does not assume that a setting is safe if the broker does not report it', () => {
  expect(unsafeSettings({ partitions: 1, replicas: 3, configs: {} })).toHaveLength(5);
});

it("keeps the message limit within Kafka's 32 bits", () => {
  expect(newTopicConfigs(3, 2 ** 32 - 1)['max.message.bytes']).toBe('2147483647');
});
