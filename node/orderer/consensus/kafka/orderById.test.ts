import { rmSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { type Clock, FOREGROUND_CLOCK } from '#base/clock.ts';
import { cuttable, KafkaChannel } from '#test/kit/kafka/kafkaChannel.ts';
import { MemoryKafka } from '#test/kit/kafka/memoryKafka.ts';
import type { ClusterNode } from '#test/kit/orderer/clusterNode.ts';
import { consensusTraffic } from '#test/kit/orderer/consensusTraffic.ts';
import { allBlocks, broadcast, txIdsOf } from '#test/kit/orderer/openOrderer.ts';
import { OrdererCluster } from '#test/kit/orderer/ordererCluster.ts';
import type { TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { until } from '#test/kit/until.ts';
import { ANSWER_MS } from '../payloads/payloadMessage.ts';
import { Payloads } from '../payloads/payloads.ts';
import type { Reference } from '../payloads/reference.ts';
import { decodeMessage } from './kafkaMessage.ts';

type Three = readonly [ClusterNode, ClusterNode, ClusterNode];

/** A clock with long timeouts. Otherwise a slow machine would order an envelope in full, not by ID, when answers come late. */
const PATIENT_CLOCK: Clock = {
  now: () => Date.now(),
  after: (ms, run) => FOREGROUND_CLOCK.after(ms === ANSWER_MS ? 25_000 : ms, run),
};

afterEach(() => {
  vi.restoreAllMocks();
});

async function three(channel: TestChannelOptions = {}) {
  const kafka = new MemoryKafka();
  /** Orderers that reach Kafka, but get no records. */
  const stalled = new Map<ClusterNode, PromiseWithResolvers<void>>();
  const cluster = await OrdererCluster.start({
    size: 3,
    channel: { kafkaBrokers: ['kafka.invalid:9092'], orderById: true, ...channel },
    options: { retryMs: 4000 },
    modules: (node) => {
      const before = (call: string) => (call === 'fetch' ? stalled.get(node)?.promise : undefined);
      return { timers: PATIENT_CLOCK, openPartition: cuttable(node, kafka.partitions({ before })) };
    },
  });
  await cluster.joinAll();
  await Promise.all(cluster.nodes.map(({ chain }) => chain.consenter.waitReady()));
  return Object.assign(cluster, { kafka, stalled, trio: cluster.nodes as unknown as Three });
}

/** Waits until each orderer has exactly these transactions, in equal blocks. */
async function expectOrdered(nodes: readonly ClusterNode[], ids: readonly string[]): Promise<void> {
  const chains = new Set<string>();
  for (const { orderer } of nodes) {
    await until(async () => txIdsOf(await allBlocks(orderer)).length >= ids.length);
    const blocks = await allBlocks(orderer);
    expect(txIdsOf(blocks)).toEqual(ids);
    chains.add(blocks.map(({ hash }) => Buffer.from(hash).toString('hex')).join(' '));
  }
  expect(chains.size).toBe(1);
}

/** Changes the references that the next messages get. */
function changeReferences(...changes: Partial<Reference>[]): void {
  const spy = vi.spyOn(Payloads.prototype, 'replicate');
  for (const change of changes) {
    spy.mockImplementationOnce(async function (this: Payloads, envelope) {
      const reference = await REPLICATE.call(this, envelope);
      return reference && { ...reference, ...change };
    });
  }
}

const REPLICATE = Reflect.get(Payloads.prototype, 'replicate');
const txIdOf = (envelope: Uint8Array): string => EnvelopeView.fromBytes(envelope).channelHeader.txId;

describe('three orderers that order by ID on Kafka', () => {
  it('posts less than 100 bytes to Kafka for a transaction of any size, and keeps the order of a stream', async () => {
    await using cluster = await three({ maxMessageCount: 3, batchTimeout: '1h' });
    const [a, , c] = cluster.trio;
    const envelopes = [400_000, 10, 3000].map((bytes) => cluster.network.transaction({ bytes }));
    await broadcast(a.orderer, envelopes);
    await expectOrdered(cluster.nodes, envelopes.map(txIdOf));
    expect(Math.max(...(cluster.kafka.topic?.values ?? []).map(({ length }) => length))).toBeLessThan(100);
    await until(async () => (await consensusTraffic(c)).byId === 3);
  });

  it('orders a transaction whose orderer is killed, using the payload that another orderer holds', async () => {
    await using cluster = await three({ maxMessageCount: 2, batchTimeout: '1h' });
    const [a, b, c] = cluster.trio;
    await c.kill();
    const ids = await cluster.send(b, 1);
    await b.kill();
    await c.start();
    ids.push(...(await cluster.send(c, 1)));
    await expectOrdered([a, c], ids);
    expect((await consensusTraffic(c)).fetched).toBeGreaterThan(0);
  });

  it('waits while all holders of a payload are down, and orders whole envelopes while no majority is running', async () => {
    await using cluster = await three({ maxMessageCount: 2, batchTimeout: '1h' });
    const [a, b, c] = cluster.trio;
    await c.kill();
    const ids = await cluster.send(a, 1);
    await Promise.all([a.kill(), b.kill()]);
    const resolving = vi.spyOn(Payloads.prototype, 'resolve');
    await c.start();
    await until(() => resolving.mock.settledResults.some(({ type }) => type === 'rejected'));
    await b.start();
    ids.push(...(await cluster.send(c, 1)));
    await expectOrdered([b, c], ids);
    await b.kill();
    ids.push(...(await cluster.send(c, 2)));
    await expectOrdered([c], ids);
    await expect.poll(async () => (await consensusTraffic(c)).inFull, { timeout: 30_000 }).toBeGreaterThanOrEqual(2);
  });

  it('skips a reference on all orderers if its lease ends with the previous batch, even after a restart, and orders its envelope once', async () => {
    await using cluster = await three({ preferredMaxBytes: 30_000, batchTimeout: '1h' });
    const [a, b] = cluster.trio;
    const envelopes = [1, 2, 3].map(() => cluster.network.transaction({ bytes: 20_000 }));
    // Each starts a block. The second is read at height 1 for block 2, and the third at height 2 for block 3.
    changeReferences({}, { until: 2 }, { until: 4 });
    for (const envelope of envelopes) {
      expect(await broadcast(a.orderer, [envelope])).toMatchObject([{ status: 'SUCCESS' }]);
    }
    await until(() => b.chain.height === 3);
    await b.stop();
    await b.start();
    const last = cluster.network.transaction({ bytes: 40_000 });
    await broadcast(a.orderer, [last]);
    await expectOrdered(cluster.nodes, [...envelopes, last].map(txIdOf));
    await until(async () => (await consensusTraffic(a)).byId === 3);
    expect((await consensusTraffic(a)).inFull).toBe(1);
  });

  it('orders a transaction once if its reference follows a configuration that its orderer had not read yet', async () => {
    await using cluster = await three();
    const [a, b] = cluster.trio;
    const stall = Promise.withResolvers<void>();
    cluster.stalled.set(b, stall);
    // A fetch that is already in flight may still deliver this transaction.
    const ids = await cluster.send(a, 1);
    await expectOrdered([a], ids);
    await cluster.reconfigure(cluster.nodes, { maxMessageCount: 5 }, a);
    const before = cluster.kafka.topic?.values.length ?? 0;
    const sending = cluster.send(b, 1);
    // Waiting for just any record is not enough, because the third orderer's time-to-cut can come late.
    const posted = () => (cluster.kafka.topic?.values ?? []).slice(before).map(decodeMessage);
    await until(() => posted().some((one) => one !== 'unknown' && one?.kind !== 'timeToCut'));
    stall.resolve();
    await expectOrdered(cluster.nodes, [...ids, ...(await sending)]);
    await expect.poll(() => consensusTraffic(a), { timeout: 30_000 }).toMatchObject({ inFull: 1 });
  });

  it('continues to order by ID after a migration to Raft', async () => {
    await using cluster = await three();
    const [a, , c] = cluster.trio;
    const ids = await cluster.send(c, 2);
    await expectOrdered(cluster.nodes, ids);
    for (const step of [
      { maintenance: true },
      { maintenance: true, consensusType: 'etcdraft' },
      { consensusType: 'etcdraft' },
    ]) {
      await cluster.reconfigure(cluster.nodes, step, a);
      await until(() => cluster.nodes.every(({ chain }) => chain.height === a.chain.height));
    }
    // An election can repeat a transaction, or send it in full.
    await until(async () => {
      await cluster.send(c, 1);
      return (await consensusTraffic(a)).byId > 2;
    });
    expect(txIdsOf(await allBlocks(a.orderer)).slice(0, 2)).toEqual(ids);
  });
});

it('pulls the blocks of lost payloads from a consenter that was added later, when the only founding consenter rejoins with the genesis block', async () => {
  const kafka = new MemoryKafka();
  const setup = { size: 1, partitions: () => kafka.partitions(), channel: { orderById: true } };
  await using channel = await KafkaChannel.start(setup);
  const { cluster } = channel;
  const founder = cluster.node(0);
  const genesis = await cluster.joinAll();
  await until(async () => {
    await channel.agreed();
    return (await consensusTraffic(founder)).byId > 0;
  });
  const added = await cluster.add();
  await added.orderer.registrar.join('mychannel', await cluster.reconfigure([founder, added]));
  await until(() => added.role === 'consenter active');
  const before = await channel.agreed();
  await founder.stop();
  rmSync(founder.folder, { recursive: true });
  await founder.start();
  await founder.orderer.registrar.join('mychannel', genesis);
  expect(await channel.agreed()).toEqual(expect.arrayContaining(before));
});
