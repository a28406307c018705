import { rmSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import { failsWith, isReady, KafkaChannel, type KafkaChannelSetup, restart } from '#test/kit/kafka/kafkaChannel.ts';
import { MemoryKafka, type MemoryTopic } from '#test/kit/kafka/memoryKafka.ts';
import type { ClusterNode } from '#test/kit/orderer/clusterNode.ts';
import { broadcast } from '#test/kit/orderer/openOrderer.ts';
import type { TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { until } from '#test/kit/until.ts';
import { ChannelLedger } from '../../channelLedger.ts';
import { encodeMessage } from './kafkaMessage.ts';
import { PartitionError } from './partition.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

async function onKafka(size: number, setup: Partial<KafkaChannelSetup> = {}) {
  const kafka = new MemoryKafka();
  const channel = await KafkaChannel.joined({ size, partitions: () => kafka.partitions(), ...setup });
  const [first, second] = channel.cluster.nodes as [ClusterNode, ClusterNode];
  return Object.assign(channel, { kafka, topic: kafka.topic as MemoryTopic, first, second });
}

const answerOf = async ({ cluster }: KafkaChannel, node: ClusterNode, bytes = 10) =>
  (await broadcast(node.orderer, [cluster.network.transaction({ bytes })]))[0];

describe('a topic that does not continue the ledger', () => {
  it('accepts no transactions for a new channel until all consenters have connected, and names the missing consenter', async () => {
    const kafka = new MemoryKafka();
    await using channel = await KafkaChannel.start({ size: 2, partitions: () => kafka.partitions() });
    const [first, second] = channel.cluster.nodes as [ClusterNode, ClusterNode];
    const genesis = channel.cluster.genesis();
    await first.orderer.registrar.join('mychannel', genesis);
    expect(await answerOf(channel, first)).toEqual({
      status: 'SERVICE_UNAVAILABLE',
      info: expect.stringContaining(`at block 0: ${second.address}. Join them`),
    });
    expect(first.role).toBe('consenter active');
    await second.orderer.registrar.join('mychannel', genesis);
    expect(await channel.agreed()).toEqual([]);
  });

  it('does not cut a second block 1 from a new topic while the orderer that has the original block 1 is down', async () => {
    await using channel = await onKafka(2);
    const { kafka, first, second } = channel;
    await second.stop();
    await channel.agreed([first]);
    await first.stop();
    kafka.create();
    await second.start();
    expect(await answerOf(channel, second)).toMatchObject({ status: 'SERVICE_UNAVAILABLE' });
    await first.start();
    await failsWith(first, 'was created again: its ID is topic-2, but the channel was ordered on topic-1');
    await failsWith(second, 'was created again');
    expect((await second.chain.block(1))?.hash).toEqual((await first.chain.block(1))?.hash);
  });

  it('does not recreate a deleted topic, and continues the longest chain on a new topic that every consenter adopts', async () => {
    await using channel = await onKafka(2);
    const { kafka, first, second } = channel;
    await channel.agreed();
    await second.stop();
    const sent = await channel.cluster.send(first, 3);
    await channel.agreed([first]);
    kafka.topic = null;
    await failsWith(first, 'topic mychannel no longer exists');
    expect([kafka.topic, first.role]).toEqual([null, 'consenter failed']);
    channel.adopted.push(kafka.create().topicId);
    await restart(first);
    await until(() => first.chain.unavailable?.includes(`${second.address}. Start them`) === true);
    await second.start();
    expect(await channel.agreed()).toEqual(expect.arrayContaining(sent));
    channel.adopted.length = 0;
    await restart(second);
    await channel.agreed([second, first]);
  });

  it('does not cut a second block 1 on an adopted topic when the only founding consenter rejoins with the genesis block', async () => {
    const kafka = new MemoryKafka();
    await using channel = await KafkaChannel.start({ size: 1, partitions: () => kafka.partitions() });
    const node = channel.cluster.node(0);
    const genesis = await channel.cluster.joinAll();
    await channel.agreed();
    await node.stop();
    channel.adopted.push(kafka.create().topicId);
    await node.start();
    await channel.agreed();
    await node.stop();
    rmSync(node.folder, { recursive: true });
    await node.start();
    await node.orderer.registrar.join('mychannel', genesis);
    await failsWith(node, 'continues the chain after block 1');
    expect(node.chain.height).toBe(1);
  });

  it('cuts no second block 1 if the only founder rejoins with the genesis block after a migration emptied the topic', async () => {
    const kafka = new MemoryKafka();
    await using channel = await KafkaChannel.start({ size: 1, partitions: () => kafka.partitions() });
    const node = channel.cluster.node(0);
    const genesis = await channel.cluster.joinAll();
    await channel.cluster.reconfigure([node], { maintenance: true });
    await channel.cluster.reconfigure([node], { maintenance: true, consensusType: 'etcdraft' });
    const topic = kafka.topic as MemoryTopic;
    topic.firstOffset = topic.values.length;
    await node.stop();
    rmSync(node.folder, { recursive: true });
    await node.start();
    await node.orderer.registrar.join('mychannel', genesis);
    await failsWith(node, 'join it with the latest configuration block');
    expect(node.chain.height).toBe(1);
  });

  it('refuses the topic of a channel with the same name and another genesis block, and leaves that channel alone', async () => {
    await using channel = await onKafka(1);
    await using other = await KafkaChannel.start({ size: 1, partitions: () => channel.kafka.partitions() });
    await other.cluster.joinAll();
    await failsWith(other.cluster.node(0), 'belongs to a channel with another genesis block');
    expect(await channel.agreed()).toEqual([]);
  });

  it('fails on expired offsets until another orderer can serve the missing blocks', async () => {
    await using channel = await onKafka(2);
    const { topic, first, second } = channel;
    await channel.agreed();
    await second.stop();
    const sent = await channel.cluster.send(first, 12);
    await channel.agreed([first]);
    await first.stop();
    topic.firstOffset = topic.values.length - 1;
    await second.start();
    await failsWith(second, 'has expired, and no orderer that answers has the blocks after it');
    await first.start();
    expect(await channel.agreed([second, first])).toEqual(expect.arrayContaining(sent));
    expect(second.role).toBe('consenter active');
  });

  it.each(['is shorter', 'has grown again'])("stops if the topic's log has lost records and %s", async (how) => {
    await using channel = await onKafka(1);
    const { topic, first } = channel;
    await channel.agreed();
    await first.stop();
    const lost = topic.values.splice(1);
    topic.values.push(...(how === 'is shorter' ? [] : [...lost, ...lost].map(() => Buffer.from('other'))));
    await first.start();
    await failsWith(first, 'has lost acknowledged records: offset 2 is not the record that block 1 was cut at');
    expect(first.chain.height).toBe(2);
  });

  it.each([
    ['a time-to-cut of another chain', 3, 'another orderer cuts a block 1 that this one cannot cut'],
    ['a message of an unknown kind', 99, 'holds a message of a later release'],
  ])('stops when it reads %s', async (_, kind, words) => {
    await using channel = await onKafka(1, { channel: { batchTimeout: '1h' } });
    await channel.cluster.send(channel.first, 1);
    const other = Buffer.from('other');
    const value = encodeMessage({ kind: 'timeToCut', blockNumber: 1, previousHash: other, nonce: other });
    channel.kafka.append(value.with(2, kind));
    await failsWith(channel.first, words);
    expect(channel.first.chain.height).toBe(1);
  });
});

describe('errors', () => {
  it("refuses a message above the topic's limit, and accepts it once the limit is raised", async () => {
    const kafka = new MemoryKafka();
    const topic = kafka.create(50_000);
    await using channel = await onKafka(1, { partitions: () => kafka.partitions(), retryMs: 5 });
    await until(async () => (await answerOf(channel, channel.first, 60_000))?.status === 'BAD_REQUEST');
    expect((await answerOf(channel, channel.first, 60_000))?.info).toMatch(
      /max.message.bytes of topic mychannel is 50000/,
    );
    topic.maxMessageBytes = 100_000;
    await until(async () => (await answerOf(channel, channel.first, 60_000))?.status === 'SUCCESS');
    expect(await channel.agreed()).toHaveLength(1);
  });

  it.each([
    ['unreachable', 'consenter active'],
    ['refused', 'consenter failed'],
    ['unsafe_topic', 'consenter failed'],
  ] as const)('reports a partition that is %s as %s, records that once, and resumes', async (code, role) => {
    const kafka = new MemoryKafka();
    const events: string[] = [];
    const tracer: Tracer = {
      ...NO_TRACER,
      nodeEvent: ({ event }, stage, error) => events.push(`${event} ${stage} ${error}`),
    };
    let isBroken = false;
    const before = (): void => {
      if (isBroken) {
        throw new PartitionError(code, 'the cause');
      }
    };
    await using channel = await onKafka(1, {
      partitions: () => kafka.partitions({ before }),
      modules: () => ({ tracer }),
    });
    const { first } = channel;
    const connected = () => first.registry.getSingleMetricAsString('ftl_kafka_connected');
    isBroken = true;
    await until(() => first.chain.unavailable !== null);
    expect(await answerOf(channel, first)).toEqual({ status: 'SERVICE_UNAVAILABLE', info: 'the cause' });
    expect([first.role, await connected()]).toEqual([role, expect.stringMatching(/ 0$/)]);
    isBroken = false;
    await isReady(first);
    expect([first.role, await connected()]).toEqual(['consenter active', expect.stringMatching(/ 1$/)]);
    expect(events).toEqual(['channel_stopped began the cause', 'channel_stopped ended undefined']);
  });

  it('stays unavailable while it can read the topic but not write to it', async () => {
    const kafka = new MemoryKafka();
    let isBroken = false;
    const before = (call: string): void => {
      if (isBroken && call === 'produce') {
        throw new PartitionError('unreachable', 'too few replicas');
      }
    };
    await using channel = await onKafka(1, { partitions: () => kafka.partitions({ before }) });
    isBroken = true;
    expect((await answerOf(channel, channel.first))?.info).toContain('may still be ordered: too few replicas');
    await until(() => channel.first.chain.unavailable === 'too few replicas');
    isBroken = false;
    expect(await channel.agreed()).toEqual([]);
  });

  it('fails while a block cannot be written, and loses nothing', async () => {
    await using channel = await onKafka(1);
    const append = vi.spyOn(ChannelLedger.prototype, 'append').mockRejectedValue(new Error('ENOSPC'));
    const sent = await channel.cluster.send(channel.first, 1);
    await failsWith(channel.first, 'failed to write block 1: ENOSPC');
    append.mockRestore();
    expect(await channel.agreed()).toEqual(sent);
  });

  it.each<[TestChannelOptions, string]>([
    [{ kafkaBrokers: ['other.invalid:9092'] }, 'KafkaBrokers must keep one of kafka.invalid:9092'],
    [{ kafkaBrokers: ['kafka.invalid:9092', 'no port'] }, 'Invalid broker entry: no port'],
    [{ kafkaBrokers: [] }, 'needs the addresses of its brokers'],
    [{ consensusType: 'etcdraft' }, 'not in maintenance mode'],
  ])('rejects an update to %j', async (options, words) => {
    await using channel = await onKafka(1);
    await expect(channel.cluster.reconfigure([channel.first], options)).rejects.toThrow(words);
  });
});

describe('migration', () => {
  const RAFT = { consensusType: 'etcdraft' } as const;

  it.each([1, 3])('moves %i orderers from Kafka to Raft without a restart, and never back', async (size) => {
    await using channel = await onKafka(size);
    const { cluster, kafka, first } = channel;
    const update = (options: TestChannelOptions) => cluster.reconfigure(cluster.nodes, options);
    const before = await cluster.send(first, 3);
    await channel.agreed();
    const late = cluster.nodes.slice(2);
    await Promise.all(late.map((node) => node.stop()));
    await update({ maintenance: true });
    expect((await answerOf(channel, first))?.info).toContain('maintenance mode');
    await update({ ...RAFT, maintenance: true });
    kafka.topic = null;
    await expect(update({ maintenance: true })).rejects.toThrow('from etcdraft to kafka, transition not supported');
    await restart(first);
    await update(RAFT);
    await Promise.all(late.map((node) => node.start()));
    await until(() => cluster.nodes.every(({ chain }) => chain.bundle.sequence === 3));
    const after = await cluster.send(cluster.node(size - 1), 3);
    expect(await channel.agreed(cluster.nodes.toReversed())).toEqual(expect.arrayContaining([...before, ...after]));
    expect(cluster.nodes.map(({ role }) => role)).toEqual(cluster.nodes.map(() => 'consenter active'));
  });
});
