import { expect, it } from 'vitest';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import { SeededRandom } from '#test/kit/gossip/seededRandom.ts';
import { KafkaChannel, restart } from '#test/kit/kafka/kafkaChannel.ts';
import { MemoryKafka, unreachable } from '#test/kit/kafka/memoryKafka.ts';
import type { ClusterNode } from '#test/kit/orderer/clusterNode.ts';
import { allBlocks, blockOf, broadcast } from '#test/kit/orderer/openOrderer.ts';
import type { OrdererCluster } from '#test/kit/orderer/ordererCluster.ts';
import type { TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { simulationSeeds } from '#test/kit/simulation/seeds.ts';
import { until } from '#test/kit/until.ts';
import { consenterMetadataOf } from '../../blockWriter.ts';
import { decodeOffsets } from './blockOffsets.ts';
import { encodeMessage } from './kafkaMessage.ts';

/** Without endpoints no orderer can pull, so each cuts every block itself. */
const ALONE = { endpoints: [], kafkaBrokers: ['kafka.invalid:9092'] } as const;
const idOf = (bytes: Uint8Array): string => EnvelopeView.fromBytes(bytes).channelHeader.txId;
const posted = (kind: 'normal' | 'config', body: Uint8Array, sequence: number): Uint8Array =>
  encodeMessage({ kind, origin: 0, sequence, originalOffset: 0, body });

async function configOf(cluster: OrdererCluster, options: TestChannelOptions): Promise<Uint8Array> {
  const { bundle, processor } = cluster.node(0).chain;
  const consenters = cluster.nodes.map(({ tls }) => tls);
  const update = await cluster.network.update(bundle, { ...ALONE, tickInterval: '20ms', ...options }, { consenters });
  return posted(
    'config',
    (await processor.processConfigUpdate(EnvelopeView.fromBytes(update))).envelope.bytes,
    bundle.sequence,
  );
}

it('stores the offset before a message that starts the next batch, and reads that message again after a restart', async () => {
  const kafka = new MemoryKafka();
  const options = { ...ALONE, preferredMaxBytes: 30_000, batchTimeout: '1h' };
  await using channel = await KafkaChannel.joined({ size: 1, partitions: () => kafka.partitions(), channel: options });
  const { network } = channel.cluster;
  const node = channel.cluster.node(0);
  const [first, second, large] = [20_000, 20_000, 40_000].map((bytes) => network.transaction({ bytes })) as [
    Uint8Array,
    Uint8Array,
    Uint8Array,
  ];
  await broadcast(node.orderer, [first, second]);
  await blockOf(node.orderer, 1);
  await restart(node);
  expect(node.chain.height).toBe(2);
  kafka.append(Buffer.from('typed into a console producer'), posted('normal', large, 0));
  await blockOf(node.orderer, 3);
  const blocks = (await allBlocks(node.orderer)).slice(1);
  expect(blocks.map(({ data }) => data.map(idOf))).toEqual([[idOf(first)], [idOf(second)], [idOf(large)]]);
  expect(blocks.map((block) => decodeOffsets(consenterMetadataOf(block))?.lastOffsetPersisted)).toEqual([1, 3, 4]);
});

it('orders stale messages exactly once on every orderer, although the orderers validate and sign them differently', async () => {
  const kafka = new MemoryKafka();
  let isLate = false;
  await using channel = await KafkaChannel.joined({
    size: 3,
    partitions: () => kafka.partitions(),
    channel: ALONE,
    // For this orderer, all certificates have expired.
    modules: ({ name }) => (name === 'orderer2' ? { now: () => (isLate ? new Date(8e15) : new Date()) } : {}),
  });
  const { cluster } = channel;
  const stale = [cluster.network.transaction(), cluster.network.transaction()];
  const configs = [await configOf(cluster, { maxMessageCount: 3 }), await configOf(cluster, { batchTimeout: '21ms' })];
  isLate = true;
  kafka.append(...configs, ...stale.map((body) => posted('normal', body, 0)));
  await until(() => cluster.node(0).chain.height >= 4);
  expect(await channel.agreed()).toEqual(stale.map(idOf));
  expect(cluster.nodes.map(({ chain }) => chain.bundle.sequence)).toEqual([2, 2, 2]);
  const offsets = decodeOffsets(consenterMetadataOf(await blockOf(cluster.node(0).orderer, 2)));
  expect(offsets).toMatchObject({ lastOriginalOffsetProcessed: 4, lastResubmittedConfigOffset: 4 });
});

it('orders a message only once even if its reposted copies are stale again', async () => {
  const kafka = new MemoryKafka();
  await using channel = await KafkaChannel.joined({ size: 3, partitions: () => kafka.partitions(), channel: ALONE });
  const { cluster } = channel;
  await cluster.reconfigure(cluster.nodes, { maxMessageCount: 3 });
  const stale = cluster.network.transaction();
  kafka.append(posted('normal', stale, 0), await configOf(cluster, { maxMessageCount: 4 }));
  await until(() => cluster.nodes.every(({ chain }) => chain.height >= 4));
  expect(await channel.agreed()).toEqual([idOf(stale)]);
});

it('records the drop of a message that a new configuration forbids on every orderer', async () => {
  const kafka = new MemoryKafka();
  const drops: string[] = [];
  const tracerOf = ({ name }: ClusterNode): Tracer => ({
    ...NO_TRACER,
    orderDrop: (_, txId, error) => drops.push(`${name} ${txId} ${error}`),
  });
  await using channel = await KafkaChannel.joined({
    size: 2,
    partitions: () => kafka.partitions(),
    modules: (node) => ({ tracer: tracerOf(node) }),
  });
  const { cluster } = channel;
  await cluster.reconfigure(cluster.nodes, { absoluteMaxBytes: 100_000, preferredMaxBytes: 100_000 });
  const large = cluster.network.transaction({ bytes: 200_000 });
  await cluster.node(0).chain.consenter.order(EnvelopeView.fromBytes(large), 0);
  expect(await channel.agreed()).toEqual([]);
  expect(drops.toSorted()).toEqual(
    cluster.nodes.map(({ name }) => expect.stringMatching(`^${name} ${idOf(large)} .*exceeds maximum allowed 100000`)),
  );
});

it.each([null, ...simulationSeeds(1)])(
  'cuts equal chains and orders each accepted message once while calls keep failing, answers are lost and configurations change (seed %s)',
  async (seed) => {
    const kafka = new MemoryKafka();
    // Without a seed the faults are periodic, so that no session is ever lucky enough to last long.
    const random = seed === null ? null : new SeededRandom(seed);
    let [calls, isFaulty] = [0, false];
    const below = (limit: number): number => (random === null ? calls % limit : Math.floor(limit * random.number()));
    const failOneOf = (period: number): void => {
      calls++;
      if (isFaulty && below(period) === 0) {
        throw unreachable();
      }
    };
    await using channel = await KafkaChannel.joined({
      size: 3,
      retryMs: 10,
      channel: { ...ALONE, preferredMaxBytes: 12_000 },
      partitions: () =>
        kafka.partitions({
          before: () => failOneOf(23),
          afterProduce: () => failOneOf(5),
          fetchLimit: () => 1 + below(7),
        }),
    });
    const { cluster } = channel;
    const accepted: string[] = [];
    isFaulty = true;
    for (let round = 0; round < 4; round++) {
      const { sequence } = cluster.node(0).chain.bundle;
      kafka.append(await configOf(cluster, { maxMessageCount: 3 + round, preferredMaxBytes: 12_000 }));
      await Promise.all(
        cluster.nodes.map(async (node) => {
          for (const bytes of [10, 4000, 10, 13_000, 10, 6000]) {
            const envelope = EnvelopeView.fromBytes(cluster.network.transaction({ bytes }));
            const { txId } = envelope.channelHeader;
            await node.chain.consenter.order(envelope, Math.min(sequence, node.chain.bundle.sequence)).then(
              () => accepted.push(txId),
              () => until(() => node.chain.unavailable === null),
            );
          }
        }),
      );
      await until(() => cluster.node(0).chain.bundle.sequence > sequence);
    }
    isFaulty = false;
    // A stale message is ordered after the messages that were posted before its reposted copy.
    await channel.agreed();
    const ordered = await channel.agreed();
    expect(accepted.length).toBeGreaterThan(0);
    expect(accepted.filter((txId) => !ordered.includes(txId))).toEqual([]);
    expect(new Set(ordered).size).toBe(ordered.length);
  },
);
