import { cpSync, rmSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { ClusterNode } from '#test/kit/orderer/clusterNode.ts';
import { allBlocks, blockOf } from '#test/kit/orderer/openOrderer.ts';
import { unpackSingleOrderer } from '#test/kit/orderer/singleOrdererVector.ts';
import { TickedCluster } from '#test/kit/orderer/tickedCluster.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { until } from '#test/kit/until.ts';
import { consenterMetadataOf } from '../../blockWriter.ts';
import { consentersOf, readBlockMetadata } from '#fabric/ordering/membership.ts';

const hashesOf = async (node: ClusterNode) => (await allBlocks(node.orderer)).map(({ hash }) => Buffer.from(hash));

describe('a channel that an orderer without Raft wrote', () => {
  it('orders its pending messages once, and grows to three orderers that continue without the first', async () => {
    using old = temporaryFolder();
    const { network, server, ordered, pending } = await unpackSingleOrderer(old.path);
    await using ticked = await TickedCluster.start(3, {}, { tickIntervalOverrideMs: 20 }, network);
    const { cluster } = ticked;
    const [a, b, c] = cluster.nodes as [ClusterNode, ClusterNode, ClusterNode];
    await a.stop();
    rmSync(a.folder, { recursive: true });
    cpSync(old.path, a.folder, { recursive: true });
    a.tls = { ...server, address: a.address };
    await a.start();

    const all = [...ordered, ...pending, ...(await cluster.send(a, 2))];
    const metadata = consenterMetadataOf(await blockOf(a.orderer, 5));
    // The old blocks count 18 messages, and entry 19 starts the first leader's term.
    expect(readBlockMetadata(metadata, consentersOf(a.chain.bundle) ?? []).raftIndex).toBe(20);
    await a.stop();
    await a.start();

    for (const members of [
      [a, b],
      [a, b, c],
    ]) {
      const added = members.at(-1) as ClusterNode;
      await added.orderer.registrar.join('mychannel', await cluster.reconfigure(members));
      await until(() => added.role === 'consenter active');
      await ticked.elect(a, members);
      all.push(...(await cluster.send(added, 1)));
      await ticked.ordered(a, members, all);
    }
    await ticked.kill(a);
    await ticked.tick([c], () => c.chain.unavailable !== null);
    await ticked.elect(b, [b, c]);
    all.push(...(await cluster.send(c, 1)));
    expect(await ticked.ordered(b, [b, c], all)).toEqual([all, all]);
    expect(await hashesOf(b)).toEqual(await hashesOf(c));
  });
});
