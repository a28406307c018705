import { afterEach, describe, expect, it, vi } from 'vitest';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { ClusterNode } from '#test/kit/orderer/clusterNode.ts';
import { consensusTraffic } from '#test/kit/orderer/consensusTraffic.ts';
import { allBlocks, broadcast } from '#test/kit/orderer/openOrderer.ts';
import type { TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { TickedCluster } from '#test/kit/orderer/tickedCluster.ts';
import { until } from '#test/kit/until.ts';
import { MemberChannel } from '../../cluster/memberChannel.ts';
import { ORDERER_DEFAULTS, type OrdererOptions } from '../../orderer.ts';
import { Payloads } from '../payloads/payloads.ts';
import { PayloadStore } from '../payloads/payloadStore.ts';
import { payloadOf } from '../payloads/reference.ts';
import { HandOverTracker, SILENT_LOSS_MS, type Trackable } from './accepted/handOverTracker.ts';
import { BlockProposer } from './blockProposer.ts';

type Three = readonly [ClusterNode, ClusterNode, ClusterNode];

afterEach(() => {
  vi.restoreAllMocks();
});

/** Three consenters of a channel that orders by ID, of which the first leads. */
async function three(channel: TestChannelOptions = {}, options: Partial<OrdererOptions> = {}) {
  const opened = vi.spyOn(PayloadStore, 'open');
  const ticked = await TickedCluster.start(3, { orderById: true, ...channel }, options);
  await ticked.cluster.joinAll();
  const nodes = [...ticked.cluster.nodes] as unknown as Three;
  await ticked.elect(nodes[0]);
  const storeOf = ({ folder }: ClusterNode): Promise<PayloadStore> =>
    opened.mock.results[opened.mock.calls.findLastIndex(([path]) => path.startsWith(folder))]?.value;
  return Object.assign(ticked, { nodes, storeOf });
}

const hashesOf = async (node: ClusterNode) => (await allBlocks(node.orderer)).map(({ hash }) => Buffer.from(hash));
const txIdOf = (envelope: Uint8Array): string => EnvelopeView.fromBytes(envelope).channelHeader.txId;

describe('a Raft cluster that orders by ID', () => {
  it('uses less than 100 bytes of the Raft log for a transaction of any size, even if it is alone in its block', async () => {
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const [a, b] = nodes;
    const envelopes = [10, 3000, 400_000].map((bytes) => cluster.network.transaction({ bytes }));
    await broadcast(b.orderer, envelopes);
    const ids = envelopes.map(txIdOf);
    await ticked.ordered(a, [a], ids);
    ids.push(...(await cluster.send(a, 1)));
    expect(await ticked.ordered(a, nodes, ids)).toEqual([ids, ids, ids]);
    for (const node of nodes) {
      await until(async () => (await consensusTraffic(node)).byId === 4);
      expect((await consensusTraffic(node)).bytes).toBeLessThan(4 * 100);
      expect(await hashesOf(node)).toEqual(await hashesOf(a));
    }
  });

  it('orders a transaction whose orderer is killed, and the orderer that lacks the payload fetches it', async () => {
    await using ticked = await three({ maxMessageCount: 2, batchTimeout: '1h' });
    const [a, b, c] = ticked.nodes;
    const pushed = vi.spyOn(BlockProposer.prototype, 'push');
    c.cut();
    const ids = await ticked.cluster.send(b, 1);
    await until(() => pushed.mock.calls.length === 1);
    await ticked.kill(b);
    c.heal();
    ids.push(...(await ticked.cluster.send(a, 1)));
    expect(await ticked.ordered(a, [a, c], ids)).toEqual([ids, ids]);
    expect((await consensusTraffic(c)).fetched).toBeGreaterThan(0);
    await b.start();
    expect(await ticked.ordered(a, [b], ids)).toEqual([ids]);
  });

  it('deletes payloads even if they were never ordered, and serves payloads from blocks to an orderer that was down', async () => {
    const blocks = { ...ORDERER_DEFAULTS.blocks, durability: 'each' } as const;
    await using ticked = await three({}, { blocks, payloads: { maxBytes: 1e9, segmentBytes: 1 } });
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    const stores = await Promise.all([a, b].map(ticked.storeOf));
    const [ordered, orphan] = [payloadOf(cluster.network.transaction()), payloadOf(cluster.network.transaction())];
    await Promise.all(stores.map((store) => store.put([orphan], 5)));
    await ticked.kill(c);
    const sending = vi.spyOn(MemberChannel.prototype, 'sendPayloads');
    await broadcast(a.orderer, [ordered.bytes]);
    const ids = [txIdOf(ordered.bytes)];
    while (stores.some((store) => store.get(ordered.hash) !== null)) {
      ids.push(...(await cluster.send(a, 1)));
      await until(() => b.chain.height > ids.length);
    }
    expect(ids.length).toBeGreaterThan(32);
    expect(stores.map((store) => store.get(orphan.hash))).toEqual([null, null]);
    // Otherwise payloads that are queued for the next connection attempt would reach the orderer without a fetch.
    await Promise.allSettled(sending.mock.results.map(({ value }) => value));
    await c.start();
    expect(await ticked.ordered(a, [c], ids)).toEqual([ids]);
    expect((await consensusTraffic(c)).fetched).toBeGreaterThan(32);
  });

  it('orders the whole envelope if no majority stores it, or if the lease or the consenters of its reference no longer apply', async () => {
    await using ticked = await three({ maxMessageCount: 3, batchTimeout: '1h' });
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    const replicate = Reflect.get(Payloads.prototype, 'replicate');
    const changes = [{ until: 1 }, { sequence: 7 }, {}];
    const changing = vi.spyOn(Payloads.prototype, 'replicate').mockImplementation(async function (this: Payloads, one) {
      const change = changes.shift();
      const reference = await replicate.call(this, one);
      return reference && { ...reference, ...change };
    });
    const ids = await cluster.send(b, 3);
    await ticked.ordered(a, nodes, ids);
    changing.mockRestore();
    for (const node of [b, c]) {
      vi.spyOn(await ticked.storeOf(node), 'put').mockRejectedValue(new Error('no space left'));
    }
    ids.push(...(await cluster.send(a, 3)));
    expect(await ticked.ordered(a, nodes, ids)).toEqual([ids, ids, ids]);
    await until(async () => (await consensusTraffic(c)).inFull === 5);
    expect((await consensusTraffic(c)).byId).toBe(1);
    expect(ticked.log.join('\n')).toMatch(/Failed to store payloads: no space left/u);
    expect(ticked.log.join('\n')).toMatch(/Fewer than 2 consenters store payloads/u);
  });

  it('repeats a message in full if the leader has lost its payload', async () => {
    await using ticked = await three();
    const [a, b] = ticked.nodes;
    const lost = vi.spyOn(Payloads.prototype, 'stored').mockReturnValue(null);
    const tick = Reflect.get(HandOverTracker.prototype, 'tick');
    const ids = await ticked.cluster.send(b, 1);
    await until(() => lost.mock.calls.length === 1);
    // Speed up the tracker, so that its wait ends in fewer ticks than an election takes.
    vi.spyOn(HandOverTracker.prototype, 'tick').mockImplementation(function (this: HandOverTracker<Trackable>) {
      tick.call(this, SILENT_LOSS_MS, 0);
    });
    await ticked.skip(b, 2);
    expect(await ticked.ordered(a, [a, b], ids)).toEqual([ids, ids]);
    expect(lost).toHaveBeenCalledOnce();
  });

  it('pulls the block from another orderer if no consenter can supply one of its payloads', async () => {
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    const first = await cluster.send(a, 1);
    await ticked.ordered(a, nodes, first);
    const resolve = Reflect.get(Payloads.prototype, 'resolve');
    vi.spyOn(Payloads.prototype, 'resolve').mockImplementation(function (this: Payloads, ids, signal) {
      return resolve.call(this, [{ hash: '00'.repeat(32), size: 1 }, ...ids], signal);
    });
    const ids = [...first, ...(await cluster.send(a, 1))];
    expect(await ticked.ordered(a, [b, c], ids)).toEqual([ids, ids]);
    expect(ticked.log.join('\n')).toMatch(/block 2 waits: no reachable consenter has 1 of the ordered payloads/u);
    await until(() => b.chain.unavailable === null);
  });

  it('starts and stops ordering by ID with a configuration update, which is itself ordered as a whole envelope', async () => {
    await using ticked = await three({ orderById: false });
    const { cluster, nodes } = ticked;
    const [a, b] = nodes;
    const ids = await cluster.send(b, 1);
    for (const orderById of [true, false]) {
      await cluster.reconfigure(nodes, { orderById }, b);
      ids.push(...(await cluster.send(b, 2)));
      await ticked.ordered(a, nodes, ids);
    }
    await until(async () => (await consensusTraffic(a)).inFull === 3);
    expect((await consensusTraffic(a)).byId).toBe(2);
  });
});
