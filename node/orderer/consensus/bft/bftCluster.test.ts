import { describe, expect, it } from 'vitest';
import { hex } from '#base/bytes.ts';
import { verifyBlockSignatures } from '#fabric/validation/verifyBlock.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { chainLines } from '#test/kit/orderer/chainLines.ts';
import { blockOf, broadcast, orderedUpTo } from '#test/kit/orderer/openOrderer.ts';
import { OrdererCluster } from '#test/kit/orderer/ordererCluster.ts';
import { until } from '#test/kit/until.ts';

const idOf = (envelope: Uint8Array): string => EnvelopeView.fromBytes(envelope).channelHeader.txId;

describe('four BFT orderers', () => {
  it('orders an update sent to all orderers exactly once, a censored request, and a request that only a stopping follower has', async () => {
    const censored = new Set<string>();
    await using cluster = await OrdererCluster.start({
      size: 4,
      channel: { bft: { requestComplainTimeout: '500ms' } },
      modules: ({ name }) => ({
        bftIntake: (_, { computedTxId }) => name !== 'orderer0' || !censored.has(computedTxId),
      }),
    });
    await cluster.joinAll();
    const { network, nodes } = cluster;
    const [{ orderer, chain }, follower] = [cluster.node(1), cluster.node(3)];
    const toAll = (envelope: Uint8Array) => Promise.all(nodes.map((node) => broadcast(node.orderer, [envelope])));

    await toAll(
      await network.update(
        chain.bundle,
        { bft: { requestComplainTimeout: '400ms' } },
        { consenters: nodes.map(({ consenter }) => consenter) },
      ),
    );
    const unwanted = network.transaction();
    censored.add(idOf(unwanted));
    await toAll(unwanted);
    await orderedUpTo(orderer, idOf(unwanted));
    expect([chain.height, chain.bundle.sequence]).toEqual([3, 1]);
    expect((await blockOf(orderer, 2)).viewMetadata?.view).toBeGreaterThan(0);

    const lonely = network.transaction();
    await broadcast(follower.orderer, [lonely]);
    await follower.stop();
    expect(await orderedUpTo(orderer, idOf(lonely))).toEqual([idOf(unwanted), idOf(lonely)]);
  });

  it('lets an orderer catch up with the replication policy `simple`, and serves the block that removes that orderer', async () => {
    const bftLog = chainLines();
    await using cluster = await OrdererCluster.start({
      size: 4,
      channel: { bft: {} },
      options: { replicationPolicy: 'simple' },
      modules: ({ name }) => (name === 'orderer3' ? { bftLog } : {}),
    });
    await cluster.joinAll();
    const [first, late] = [cluster.node(0), cluster.node(3)];
    await late.stop();
    for (let blocks = 0; blocks < 2; blocks++) {
      await orderedUpTo(first.orderer, (await cluster.send(first, 1))[0]!);
    }
    await late.start();
    await until(() => late.chain.height === 3);
    expect(bftLog.lines).toContain('Simple Sync initiated channel=mychannel node=4');
    expect(bftLog.lines).toContainEqual(expect.stringMatching(/^Message from 1: \w+ channel=mychannel node=4$/));
    await cluster.reconfigure(cluster.nodes.slice(0, 3));
    await until(() => late.role === 'follower active');
    expect(bftLog.lines).toContain('Detected our own eviction from the channel in block [3] channel=mychannel node=4');
    expect((await late.orderer.registrar.fetchBlock('mychannel', 'config')).number).toBe(3);
  });

  it('migrates from Raft without a restart, even if an orderer is down, and only with the same consenters', async () => {
    await using cluster = await OrdererCluster.start({ size: 4, channel: { v3: true } });
    await cluster.joinAll();
    const { nodes } = cluster;
    const [first, late] = [cluster.node(0), cluster.node(3)];
    const sent = await cluster.send(first, 1);
    await orderedUpTo(first.orderer, sent[0]!);
    await cluster.reconfigure(nodes, { maintenance: true });
    await until(() => late.chain.bundle.sequence === 1);
    await late.stop();
    const bft = { bft: {}, maintenance: true };
    await expect(cluster.reconfigure(nodes.slice(0, 3), bft)).rejects.toThrow(
      /maintenance checks: config transaction inspection failed: invalid BFT consenter mapping .* not equal to the number of raft/,
    );
    await expect(cluster.reconfigure(nodes, { ...bft, bft: { requestPoolSize: 0 } })).rejects.toThrow(
      'config transaction inspection failed: invalid BFT metadata configuration',
    );
    await expect(cluster.reconfigure(nodes, { bft: { requestPoolSize: 0 } })).rejects.toThrow(
      'config transaction inspection failed: config update contains changes to groups within the Orderer group',
    );
    await cluster.reconfigure(nodes, bft);
    await cluster.reconfigure(nodes, { bft: {} });
    await late.start();
    await until(() => late.chain.bundle.sequence === 3);
    // The three remaining orderers need the signature of the orderer that migrated late.
    await cluster.node(2).kill();
    sent.push(...(await cluster.send(late, 1)));
    expect(await orderedUpTo(late.orderer, sent[1]!)).toEqual(sent);
    const last = await blockOf(late.orderer, 5);
    await verifyBlockSignatures(last, first.chain.bundle);
    expect(last.signatures.map(({ consenterId }) => consenterId)).toContain(4);
    expect(hex(last.hash)).toBe(hex((await blockOf(first.orderer, 5)).hash));
  });
});
