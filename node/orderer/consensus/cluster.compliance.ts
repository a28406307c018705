import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { verifyBlockSignatures } from '#fabric/validation/verifyBlock.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { ClusterNode } from '#test/kit/orderer/clusterNode.ts';
import { allBlocks, blockOf, txIdsOf } from '#test/kit/orderer/openOrderer.ts';
import { type ClusterSetup, OrdererCluster } from '#test/kit/orderer/ordererCluster.ts';
import { until } from '#test/kit/until.ts';

const becomes = (node: ClusterNode, role: string): Promise<void> => until(() => node.role === role);

/** Orderers are compared by block hash, because each orderer adds its own signature to a block. */
async function hashesOf({ orderer }: ClusterNode): Promise<string[]> {
  return (await allBlocks(orderer)).map(({ hash }) => Buffer.from(hash).toString('hex'));
}

/**
 * The tests that every consensus type with several orderers must pass. They assume nothing about leaders or batching.
 * @param setup its `size` must tolerate the loss of one orderer
 */
export function clusterCompliance(name: string, setup: ClusterSetup): void {
  const isBft = setup.channel?.bft !== undefined;
  describe(`${name}: a cluster of consenters`, () => {
    let cluster: OrdererCluster;
    let founders: readonly ClusterNode[];
    let first: ClusterNode;
    let last: ClusterNode;
    let accepted: string[];

    async function send(through: ClusterNode, count = 3): Promise<void> {
      accepted.push(...(await cluster.send(through, count)));
    }

    /** Waits until these orderers have all accepted transactions, and the same valid blocks. @returns the IDs in the blocks */
    async function agreed(nodes: readonly ClusterNode[] = cluster.nodes): Promise<string[]> {
      const [one] = nodes as [ClusterNode];
      for (let height = 0, found = new Set<string>(); !accepted.every((txId) => found.has(txId)); height++) {
        for (const txId of txIdsOf([await blockOf(one.orderer, height)])) {
          found.add(txId);
        }
      }
      const expected = await hashesOf(one);
      for (const node of nodes) {
        await until(() => node.orderer.registrar.info('mychannel').height >= expected.length);
        expect((await hashesOf(node)).slice(0, expected.length)).toEqual(expected);
        await verifyBlockSignatures((await node.chain.block(expected.length - 1)) as BlockView, one.chain.bundle);
        expect(node.orderer.registrar.failures()).toEqual([]);
      }
      return txIdsOf(await allBlocks(one.orderer));
    }

    const without = (node: ClusterNode) => founders.filter((one) => one !== node);

    beforeEach(async () => {
      cluster = await OrdererCluster.start(setup);
      founders = [...cluster.nodes];
      [first, last] = [cluster.node(0), cluster.node(setup.size - 1)];
      accepted = [];
      await cluster.joinAll();
    });
    afterEach(() => cluster.close());

    it('orders each message once and into the same blocks on all orderers, and applies a configuration on all', async () => {
      await Promise.all(founders.map((node) => send(node, 12)));
      await cluster.reconfigure(founders, { maxMessageCount: 3 }, last);
      await send(first);
      expect((await agreed()).toSorted()).toEqual(accepted.toSorted());
      expect(founders.map(({ chain, role }) => [chain.bundle.orderer?.batchSize.maxMessageCount, role])).toEqual(
        founders.map(() => [3, 'consenter active']),
      );
    });

    it('loses no accepted message while each orderer in turn fails and restarts', async () => {
      for (const node of founders) {
        const others = without(node);
        await Promise.all(founders.map((one) => send(one)));
        await node.kill();
        const own = accepted;
        // Messages that only the failed orderer holds cannot be ordered until it restarts.
        accepted = [];
        await send(others[0] as ClusterNode);
        await agreed(others);
        accepted.push(...own);
        await node.start();
      }
      expect(new Set(await agreed())).toEqual(new Set(accepted));
    });

    it(`${isBft ? 'keeps' : 'ends'} Deliver and stays healthy while an orderer is cut off, and lets it catch up`, async () => {
      await send(first);
      await agreed();
      last.cut();
      await until(() => (last.chain.unavailable === null) === isBft);
      await send(first, 25);
      await agreed(without(last));
      expect([last.orderer.registrar.failures(), last.role]).toEqual([[], 'consenter active']);
      last.heal();
      await agreed();
      await until(() => last.chain.unavailable === null);
    });

    it('adds an orderer that joins with the configuration block that names it', async () => {
      await send(first);
      const added = await cluster.add();
      const block = await cluster.reconfigure(cluster.nodes);
      expect(await added.orderer.registrar.join('mychannel', block)).toMatchObject({
        consensusRelation: 'consenter',
        status: 'onboarding',
      });
      await becomes(added, 'consenter active');
      await send(added);
      expect(new Set(await agreed())).toEqual(new Set(accepted));
    });

    it('turns a removed orderer into a follower, and back into a consenter when it is added again', async () => {
      await send(last);
      await agreed();
      await cluster.reconfigure(without(last));
      await becomes(last, 'follower active');
      await send(first);
      await agreed();
      await cluster.reconfigure(founders);
      await becomes(last, 'consenter active');
      await send(last);
      expect(new Set(await agreed())).toEqual(new Set(accepted));
    });

    it('turns an orderer that was removed while it was down into a follower, also after a restart', async () => {
      await send(first);
      await agreed();
      await last.kill();
      await cluster.reconfigure(without(last));
      await send(first);
      await agreed(without(last));
      await last.start();
      await becomes(last, 'follower active');
      await last.stop();
      await last.start();
      expect(last.role).toBe('follower active');
      expect(new Set(await agreed())).toEqual(new Set(accepted));
    });

    it(`reports an orderer with a new ${isBft ? 'signing' : 'TLS'} key as failed until the configuration has that key`, async () => {
      await send(first);
      await agreed();
      await last.stop();
      if (isBft) {
        last.signer = last.newSigner();
      } else {
        last.tls = last.newCertificate();
      }
      await last.start();
      expect(last.role).toBe('follower failed');
      await send(first);
      await cluster.reconfigure(founders);
      await becomes(last, 'consenter active');
      await send(last);
      expect(new Set(await agreed())).toEqual(new Set(accepted));
    });
  });
}
