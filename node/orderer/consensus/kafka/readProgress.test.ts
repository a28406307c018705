import { expect, it } from 'vitest';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { KafkaChannel } from '#test/kit/kafka/kafkaChannel.ts';
import { MemoryKafka, type MemoryTopic, unreachable } from '#test/kit/kafka/memoryKafka.ts';
import { blockOf, txIdsOf } from '#test/kit/orderer/openOrderer.ts';
import type { TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { until } from '#test/kit/until.ts';
import { encodeMessage } from './kafkaMessage.ts';

/** One orderer, which gets two records with a fetch. A session fails after as many calls as `limits` allows. */
async function onFlakyKafka(options: TestChannelOptions) {
  const kafka = new MemoryKafka();
  const limits = { fetch: Infinity, produce: Infinity, describe: Infinity };
  const seen = { sessions: 0 };
  const channel = await KafkaChannel.joined({
    size: 1,
    retryMs: 10,
    channel: options,
    partitions: () => (address) => {
      const calls = { fetch: 0, produce: 0, describe: 0 };
      const before = (call: keyof typeof calls): void => {
        if (++calls[call] > limits[call]) {
          throw unreachable();
        }
      };
      seen.sessions++;
      return kafka.partitions({ before, fetchLimit: () => 2 })(address);
    },
  });
  const node = channel.cluster.node(0);
  return Object.assign(channel, {
    node,
    limits,
    topic: kafka.topic as MemoryTopic,
    /** Appends transactions that were checked under the first configuration. @returns their IDs */
    append: (count: number): string[] =>
      Array.from({ length: count }, () => {
        const body = channel.cluster.network.transaction();
        kafka.append(encodeMessage({ kind: 'normal', origin: 0, sequence: 0, originalOffset: 0, body }));
        return EnvelopeView.fromBytes(body).channelHeader.txId;
      }),
    idsIn: async (block: number) => txIdsOf([await blockOf(node.orderer, block)]),
    afterSessions: (count: number): Promise<void> => {
      const last = seen.sessions + count;
      return until(() => seen.sessions > last);
    },
  });
}

it('cuts a block that has more records than Kafka delivers between two failures', async () => {
  await using channel = await onFlakyKafka({ maxMessageCount: 12, batchTimeout: '1h' });
  channel.limits.fetch = 1;
  const sent = channel.append(24);
  expect([...(await channel.idsIn(1)), ...(await channel.idsIn(2))]).toEqual(sent);
});

it('cuts a batch by its timeout although Kafka fails at shorter intervals than that timeout', async () => {
  await using channel = await onFlakyKafka({ batchTimeout: '500ms' });
  channel.limits.fetch = 2;
  const sent = channel.append(1);
  expect(await channel.idsIn(1)).toEqual(sent);
});

it('reposts each stale message once, although Kafka fails before all of them can be written', async () => {
  const options = { maxMessageCount: 12, batchTimeout: '1h' };
  await using channel = await onFlakyKafka({ ...options, maxMessageCount: 5 });
  await channel.cluster.reconfigure([channel.node], options);
  channel.limits.produce = 2;
  const sent = channel.append(12);
  expect(await channel.idsIn(2)).toEqual(sent);
  const copiesOf = (txId: string) => channel.topic.values.filter((value) => Buffer.from(value).includes(txId));
  expect(sent.map((txId) => copiesOf(txId).length)).toEqual(sent.map(() => 2));
});

it.each(['is shorter', 'has the same last record again'])(
  'cuts no block from records that Kafka lost during a failure, if its log %s',
  async (how) => {
    await using channel = await onFlakyKafka({ maxMessageCount: 3, batchTimeout: '1h' });
    const { limits, topic } = channel;
    const [, second] = channel.append(2);
    limits.fetch = 2;
    await channel.afterSessions(2);
    limits.fetch = 0;
    await channel.afterSessions(1);
    const [, last] = topic.values.splice(-2);
    const kept = channel.append(1);
    if (how !== 'is shorter') {
      topic.values.push(Uint8Array.from(last as Uint8Array));
      kept.push(second as string);
    }
    limits.fetch = 2;
    await channel.afterSessions(2);
    kept.push(...channel.append(3 - kept.length));
    expect(await channel.idsIn(1)).toEqual(kept);
  },
);
