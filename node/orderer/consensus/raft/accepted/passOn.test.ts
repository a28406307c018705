import { afterEach, describe, expect, it, vi } from 'vitest';
import type { ClusterNode } from '#test/kit/orderer/clusterNode.ts';
import { TickedCluster } from '#test/kit/orderer/tickedCluster.ts';
import { broadcast } from '#test/kit/orderer/openOrderer.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { until } from '#test/kit/until.ts';
import { MessageRouter } from '../messageRouter.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

describe('an orderer that is removed from the consenters', () => {
  it('broadcasts its accepted messages to another orderer, except one that is ordered after the removal', async () => {
    await using ticked = await TickedCluster.start(3);
    const { cluster } = ticked;
    const [a, b, c] = cluster.nodes as [ClusterNode, ClusterNode, ClusterNode];
    await cluster.joinAll();
    await ticked.elect(a);
    // The leader drops the forwarded messages, as a Go leader does with messages that are queued behind the configuration.
    const submitted = vi.spyOn(MessageRouter.prototype, 'submitted').mockReturnValue(undefined);
    const late = cluster.network.transaction();
    expect(await broadcast(c.orderer, [late])).toMatchObject([{ status: 'SUCCESS' }]);
    const lost = await cluster.send(c, 2);
    await until(() => submitted.mock.calls.length === 3);
    await cluster.reconfigure([a, b]);
    await ticked.tick([a], () => ticked.log.some((line) => line.startsWith('Detected our own eviction')));
    await broadcast(a.orderer, [late]);
    const all = [EnvelopeView.fromBytes(late).channelHeader.txId];
    await ticked.ordered(a, [c], all);
    expect(c.role).toBe('consenter active');
    await ticked.tick([c], () => c.role === 'follower active');
    all.push(...lost);
    expect(await ticked.ordered(a, [a, b, c], all)).toEqual([all, all, all]);
  });
});
