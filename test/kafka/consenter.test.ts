import { describe, expect, inject, it } from 'vitest';
import { kafkaPartitions } from '#node/orderer/consensus/kafka/client/kafkaPartitions.ts';
import type { OpenPartition, PartitionState } from '#node/orderer/consensus/kafka/partition.ts';
import { failsWith, KafkaChannel, restart } from '../kit/kafka/kafkaChannel.ts';
import { brokerSettings, deleteRecordsBefore, deleteTopic, uniqueTopic } from '../kit/kafka/kafkaClient.ts';
import { kafkaCompliance } from '../kit/kafka/kafkaCompliance.ts';
import type { ClusterNode } from '../kit/orderer/clusterNode.ts';
import { until } from '../kit/until.ts';

const broker = inject('kafkaBroker');

/** The tests share a broker, and all name their channel `mychannel`. */
function onTopic(topic: string): OpenPartition {
  const open = kafkaPartitions(brokerSettings());
  return (address) => open({ ...address, topic });
}

async function describeTopic(topic: string): Promise<PartitionState> {
  const partition = await onTopic(topic)({ brokers: [broker], topic, absoluteMaxBytes: 1024 * 1024 });
  try {
    return await partition.describe(true);
  } finally {
    await partition.close();
  }
}

kafkaCompliance('a real broker', [broker], () => onTopic(uniqueTopic()));
kafkaCompliance('a real broker, by ID', [broker], () => onTopic(uniqueTopic()), true);

describe('orderers on a real broker', () => {
  it('orderers catch up past deleted Kafka records, stop when their topic is replaced, and resume after adopting the new topic', async () => {
    const topic = uniqueTopic();
    await using channel = await KafkaChannel.joined({
      size: 2,
      retryMs: 100,
      partitions: () => onTopic(topic),
      channel: { kafkaBrokers: [broker] },
    });
    const { cluster } = channel;
    const [first, second] = cluster.nodes as [ClusterNode, ClusterNode];
    await channel.agreed();
    await second.stop();
    const sent = await cluster.send(first, 12);
    const { endOffset } = await describeTopic(topic);
    await channel.agreed([first]);
    await first.stop();
    await deleteRecordsBefore(broker, topic, endOffset);
    await second.start();
    await failsWith(second, 'has expired');
    await first.start();
    await channel.agreed([second, first]);

    await deleteTopic(broker, topic);
    await Promise.all(cluster.nodes.map((node) => failsWith(node, 'no longer exists')));
    let topicId = '';
    // Retry, because Kafka refuses the topic's name until it has finished the deletion.
    await until(async () => ({ topicId } = await describeTopic(topic).catch(() => ({ topicId: '' }))).topicId !== '');
    await Promise.all(cluster.nodes.map((node) => failsWith(node, `was created again: its ID is ${topicId}`)));
    channel.adopted.push(topicId);
    await restart(first);
    await restart(second);
    expect(await channel.agreed()).toEqual(expect.arrayContaining(sent));
  });
});
