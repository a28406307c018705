import { cpSync, readdirSync, renameSync, rmSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { orderer } from '@hyperledger/fabric-protos';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { ClusterNode } from '#test/kit/orderer/clusterNode.ts';
import { allBlocks, broadcast, txIdsOf } from '#test/kit/orderer/openOrderer.ts';
import { OrdererCluster } from '#test/kit/orderer/ordererCluster.ts';
import { raftMetric, TickedCluster } from '#test/kit/orderer/tickedCluster.ts';
import { until } from '#test/kit/until.ts';
import { consenterMetadataOf } from '../../blockWriter.ts';
import { ChannelLedger } from '../../channelLedger.ts';
import { RaftNode } from './core/raftNode.ts';
import { GrpcCluster } from '../../cluster/grpcCluster.ts';

type Three = readonly [ClusterNode, ClusterNode, ClusterNode];

afterEach(() => {
  vi.restoreAllMocks();
});

/** Three consenters with the IDs 1 to 3, of which the first leads. */
async function three(...setup: Parameters<typeof TickedCluster.start> extends [number, ...infer Rest] ? Rest : never) {
  const ticked = await TickedCluster.start(3, ...setup);
  await ticked.cluster.joinAll();
  const nodes = [...ticked.cluster.nodes] as unknown as Three;
  await ticked.elect(nodes[0]);
  return Object.assign(ticked, { nodes });
}

async function lastMetadata({ chain }: ClusterNode) {
  const block = (await chain.block(chain.height - 1)) as BlockView;
  return orderer.etcdraft.BlockMetadata.deserializeBinary(consenterMetadataOf(block)).toObject();
}

async function leaderOf(nodes: readonly ClusterNode[]): Promise<ClusterNode | undefined> {
  const leads = await Promise.all(nodes.map((node) => raftMetric(node, 'is_leader')));
  return nodes[leads.indexOf(1)];
}

async function elected(nodes: readonly ClusterNode[]): Promise<ClusterNode> {
  await until(async () => (await leaderOf(nodes)) !== undefined);
  return (await leaderOf(nodes)) as ClusterNode;
}

const hashesOf = async (node: ClusterNode) => (await allBlocks(node.orderer)).map(({ hash }) => Buffer.from(hash));

describe('a Raft cluster of three', () => {
  it('orders through a follower, numbers consenters and entries as Go does, and transfers leadership at once when the leader stops', async () => {
    await using ticked = await three({ maxMessageCount: 2, batchTimeout: '1h' });
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    const first = await cluster.send(b, 2);
    expect(await ticked.ordered(a, nodes, first)).toEqual([first, first, first]);
    // Three entries add the founders, and one starts the term.
    expect(await lastMetadata(c)).toEqual({ consenterIdsList: [1, 2, 3], nextConsenterId: 4, raftIndex: 5 });
    expect(ticked.log).toEqual(
      expect.arrayContaining([
        'Raft leader changed: 0 -> 1 channel=mychannel node=2',
        'Start accepting requests as Raft leader at block [0] channel=mychannel node=1',
        'Current active nodes in cluster are: [1 2 3] channel=mychannel node=1',
        'Current active nodes in cluster are: [1 2 3] channel=mychannel node=3',
      ]),
    );
    const pending = await cluster.send(a, 1);
    await a.stop();
    const successor = await elected([b, c]);
    const last = await cluster.send(c, 2);
    const all = [...first, ...pending, ...last];
    expect(await ticked.ordered(successor, [b, c], last)).toEqual([all, all]);
    expect(await hashesOf(b)).toEqual(await hashesOf(c));
  });

  it('transfers leadership on stop to the follower that has not just restarted, although both followers have equal logs', async () => {
    await using ticked = await three();
    const [a, b, c] = ticked.nodes;
    await ticked.kill(b);
    await ticked.elect(a, [a, c]);
    await b.start();
    await ticked.elect(a);
    await a.stop();
    expect((await elected([b, c])).name).toBe(c.name);
  });

  it("orders the leader's pending messages when the channel is removed from the leader, and starts no election", async () => {
    await using ticked = await three({ maxMessageCount: 2, batchTimeout: '1h' });
    const [a, b, c] = ticked.nodes;
    const pending = await ticked.cluster.send(a, 1);
    await a.orderer.registrar.remove('mychannel');
    await until(() => a.orderer.registrar.list().length === 0);
    expect(await leaderOf([b, c])).toBeUndefined();
    await until(() => b.chain.height === 2 && c.chain.height === 2);
    expect(txIdsOf(await allBlocks(b.orderer))).toEqual(expect.arrayContaining(pending));
    expect(ticked.log.filter((line) => line.startsWith('Transferring leadership'))).toEqual([]);
  });

  it('forwards an envelope that a Go orderer submits to a follower, and drops an envelope whose sender keeps a copy', async () => {
    const open = vi.spyOn(GrpcCluster.prototype, 'open');
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const ids: string[] = [];
    // Each orderer gets one envelope of each kind, and the leader orders both that it gets.
    for (const isLastCopy of [false, true]) {
      for (const [, handler] of open.mock.calls) {
        const envelope = cluster.network.transaction();
        await handler.onSubmit(3, envelope, 0, isLastCopy);
        ids.push(EnvelopeView.fromBytes(envelope).channelHeader.txId);
      }
    }
    const [ordered] = await ticked.ordered(nodes[0], nodes, ids.slice(3));
    expect(ordered).toHaveLength(4);
  });

  it('lets a partitioned leader accept messages until it steps down, keeps it healthy, and later orders each message once', async () => {
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    const before = await cluster.send(a, 1);
    await ticked.ordered(a, nodes, before);
    a.cut();
    const waiting = await cluster.send(a, 2);
    await ticked.skip(a, 20);
    // Sooner than the three election timeouts after which a follower refuses.
    expect(ticked.log).toContain('1 stepped down to follower since quorum is not active channel=mychannel node=1');
    expect(await broadcast(a.orderer, [cluster.network.transaction()])).toEqual([
      { status: 'SERVICE_UNAVAILABLE', info: 'no Raft leader' },
    ]);
    expect([a.chain.failure, a.chain.unavailable]).toEqual([null, 'no Raft leader']);
    await ticked.tick([c], () => c.chain.unavailable !== null);
    await ticked.elect(b, [b, c]);
    const meanwhile = await cluster.send(b, 1);
    a.heal();
    const all = [...before, ...meanwhile, ...waiting];
    expect(await ticked.ordered(b, nodes, all)).toEqual([all, all, all]);
  });

  it('sends a snapshot to a consenter that has missed blocks and a configuration, and the consenter restarts from that snapshot', async () => {
    await using ticked = await three({ snapshotIntervalSize: 1 });
    const { cluster, nodes } = ticked;
    const [a, , c] = nodes;
    await ticked.kill(c);
    const missed = await cluster.send(a, 3);
    await cluster.reconfigure(nodes, { batchTimeout: '7s' });
    missed.push(...(await cluster.send(a, 8)));
    await until(async () => (await raftMetric(a, 'snapshot_block_number')) === 12);
    await c.start();
    await ticked.ordered(a, [c], missed);
    expect(ticked.log).toContainEqual(expect.stringMatching(/^Catching up from block \[1\] .* node=3$/u));
    expect(c.chain.bundle.sequence).toBe(1);
    await c.stop();
    await c.start();
    const all = [...missed, ...(await cluster.send(c, 1))];
    expect(await ticked.ordered(a, nodes, all)).toEqual([all, all, all]);
    expect(await lastMetadata(c)).toEqual(await lastMetadata(a));
  });

  it('replaces a leader that cannot write its ledger, and that orderer resumes once it can write again', async () => {
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    const append = vi.spyOn(ChannelLedger.prototype, 'append');
    const first = await cluster.send(a, 1);
    await ticked.ordered(a, nodes, first);
    const ledgerOfLeader = append.mock.contexts.find((ledger) => (ledger as ChannelLedger).bundle === a.chain.bundle);
    append.mockRestore();
    vi.spyOn(ledgerOfLeader as ChannelLedger, 'append').mockRejectedValue(new Error('no space left'));
    const all = [...first, ...(await cluster.send(a, 1))];
    await ticked.tick([a], async () => (await leaderOf([b, c])) !== undefined);
    expect(a.chain.failure).toBe('failed to write block 2: no space left');
    const successor = await elected([b, c]);
    all.push(...(await cluster.send(successor, 1)));
    await ticked.ordered(successor, [b, c], all);
    vi.restoreAllMocks();
    await ticked.tick([a, successor], () => a.chain.height === 4);
    expect(await ticked.ordered(successor, nodes, all)).toEqual([all, all, all]);
    expect(a.chain.failure).toBeNull();
  });
});

describe('a Raft consenter with a problem of its own', () => {
  it('stops with the cause and the remedy if it restarts without entries that it has acknowledged', async () => {
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    await c.stop();
    cpSync(c.folder, `${c.folder}.backup`, { recursive: true });
    await c.start();
    await ticked.ordered(a, nodes, await cluster.send(a, 3));
    await c.stop();
    rmSync(c.folder, { recursive: true });
    renameSync(`${c.folder}.backup`, c.folder);
    await c.start();
    await ticked.tick([a], () => c.chain.failure !== null);
    expect(c.chain.failure).toMatch(/^the chain stopped: .* was lost, damaged or replaced: remove this orderer/u);
    expect(c.role).toBe('consenter failed');
    await ticked.ordered(a, [a, b], await cluster.send(b, 1));
  });

  it('fails the consenter if its Raft log ends before the entry of its last block', async () => {
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const [a, , c] = nodes;
    const sent = await cluster.send(a, 1);
    await ticked.ordered(a, nodes, sent);
    const wal = join(c.folder, 'pending', 'mychannel');
    const log = join(wal, readdirSync(wal).find((name) => name.endsWith('.raftlog')) as string);
    const { size } = statSync(log);
    await ticked.ordered(a, nodes, [...sent, ...(await cluster.send(a, 1))]);
    await c.stop();
    truncateSync(log, size);
    await c.start();
    expect(c.role).toBe('consenter failed');
    expect(c.chain.failure).toMatch(/ends at entry \d+, but this orderer wrote block 2 from entry/u);
  });

  it('orders the messages that a replaced consenter had accepted, if its pending log is restored', async () => {
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    const before = await cluster.send(c, 2);
    await ticked.ordered(a, nodes, before);
    c.cut();
    const held = await cluster.send(c, 3);
    await c.stop();
    const [wal, copy] = [join(c.folder, 'pending', 'mychannel'), `${c.folder}.copy`];
    cpSync(wal, copy, { recursive: true, filter: (path) => path === wal || path.endsWith('.log') });
    await ticked.elect(a, [a, b]);
    await cluster.reconfigure([a, b], {}, a);
    rmSync(c.folder, { recursive: true });
    cpSync(copy, wal, { recursive: true });
    c.heal();
    await c.start();
    await c.orderer.registrar.join('mychannel', await cluster.reconfigure(nodes, {}, a));
    await ticked.tick([a], () => c.role === 'consenter active');
    const all = [...before, ...held];
    expect(await ticked.ordered(a, nodes, all)).toEqual([all, all, all]);
  });

  it('names a client certificate that the channel does not list, and refuses messages', async () => {
    await using cluster = await OrdererCluster.start({
      size: 2,
      modules: (node, real) => ({ cluster: { ...real, clientCertificate: node.newCertificate().pem } }),
    });
    await cluster.joinAll({}, cluster.nodes.slice(0, 1));
    await cluster.reconfigure(cluster.nodes);
    await until(() => cluster.node(0).chain.failure !== null);
    expect(await broadcast(cluster.node(0).orderer, [cluster.network.transaction()])).toEqual([
      {
        status: 'SERVICE_UNAVAILABLE',
        info: expect.stringMatching(
          /^General.Cluster.ClientCertificate does not have the public key .* Restart it with/u,
        ),
      },
    ]);
  });
});

describe('the consenters of a Raft channel', () => {
  it('grows from one to three consenters and shrinks to one by removing the leader each time, and never reuses an ID', async () => {
    await using ticked = await TickedCluster.start(3);
    const { cluster } = ticked;
    const [a, b, c] = cluster.nodes as unknown as Three;
    await cluster.joinAll({}, [a]);
    const all = await cluster.send(a, 1);
    for (const members of [
      [a, b],
      [a, b, c],
    ]) {
      const config = await cluster.reconfigure(members);
      await members.at(-1)?.orderer.registrar.join('mychannel', config);
      await until(() => members.every(({ role }) => role === 'consenter active'));
      await ticked.elect(a, members);
      all.push(...(await cluster.send(members.at(-1) as ClusterNode, 1)));
      await ticked.ordered(a, members, all);
    }
    await cluster.reconfigure([b, c], {}, a);
    await ticked.tick([a], () => a.role === 'follower active');
    const leader = await elected([b, c]);
    const last = leader === b ? c : b;
    await ticked.elect(leader, [b, c]);
    await cluster.reconfigure([last]);
    await ticked.tick([leader], () => leader.role === 'follower active');
    all.push(...(await cluster.send(last, 1)));
    expect(await ticked.ordered(last, [a, b, c], all)).toEqual([all, all, all]);
    expect(await lastMetadata(last)).toMatchObject({ consenterIdsList: [last === b ? 2 : 3], nextConsenterId: 4 });
    expect(await raftMetric(last, 'cluster_size')).toBe(1);
  });

  it("keeps the leader's Raft ID when it gets a new key, and elects another leader meanwhile", async () => {
    await using ticked = await three();
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    a.tls = a.newCertificate();
    await cluster.reconfigure(nodes, {}, b);
    const leader = await elected([b, c]);
    await ticked.tick([leader], () => a.chain.bundle.sequence === 1 || c.chain.bundle.sequence === 1);
    await a.stop();
    await a.start();
    await ticked.tick([leader], () => a.role === 'consenter active');
    const all = await cluster.send(a, 1);
    expect(await ticked.ordered(leader, nodes, all)).toEqual([all, all, all]);
    expect(await lastMetadata(a)).toMatchObject({ consenterIdsList: [1, 2, 3], nextConsenterId: 4 });
  });

  it('refuses an update that would lose the quorum, and informs a consenter that was removed while it was down', async () => {
    await using ticked = await three({}, { evictionSuspicionMs: 200 });
    const { cluster, nodes } = ticked;
    const [a, b, c] = nodes;
    await ticked.kill(c);
    await ticked.elect(a, [a, b]);
    const withoutB = await cluster.network.update(b.chain.bundle, {}, { consenters: [a.tls, c.tls] });
    expect(await broadcast(b.orderer, [withoutB])).toEqual([
      {
        status: 'BAD_REQUEST',
        info: expect.stringContaining('2 out of 3 nodes are alive, configuration will result in quorum loss'),
      },
    ]);
    await cluster.reconfigure([a, b]);
    await until(async () => (await raftMetric(a, 'cluster_size')) === 2);
    await c.start();
    await ticked.tick([c], () => c.role === 'follower active');
    expect(ticked.log.filter((line) => line.endsWith(' node=3')).slice(-2)).toEqual([
      'Detected our own eviction from the channel in block [1] channel=mychannel node=3',
      'Raft node stopped channel=mychannel node=3',
    ]);
    const all = await cluster.send(b, 1);
    expect(await ticked.ordered(a, nodes, all)).toEqual([all, all, all]);
  });

  it('asks the client to resend an update of the consenters while there is no leader', async () => {
    await using ticked = await TickedCluster.start(3);
    await ticked.cluster.joinAll();
    const [a, b] = ticked.cluster.nodes as unknown as Three;
    const update = await ticked.cluster.network.update(b.chain.bundle, {}, { consenters: [a.tls, b.tls] });
    expect(await broadcast(b.orderer, [update])).toEqual([
      { status: 'SERVICE_UNAVAILABLE', info: expect.stringContaining('no Raft leader has said yet') },
    ]);
  });

  it('finishes a removal in a cluster of two although the removed consenter left between the two steps', async () => {
    await using ticked = await TickedCluster.start(2);
    const { cluster } = ticked;
    const [a, b] = cluster.nodes as unknown as Three;
    await cluster.joinAll();
    await ticked.elect(a);
    // The leader tries the second step again, and by then the other consenter is gone.
    vi.spyOn(RaftNode.prototype, 'proposeConfChange').mockImplementationOnce(() => {
      b.cut();
      return null;
    });
    await cluster.reconfigure([a]);
    const all = await cluster.send(a, 1);
    expect(await ticked.ordered(a, [a], all)).toEqual([all]);
  });
});
