import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { consenterChange } from '#localnet/growth/ordererConfig.ts';
import { BftOrderers, QUICK_BFT } from './bftOrderers.ts';
import { bftReleases } from './bftReleases.ts';
import { goEnvironment, GoTools } from './goTools.ts';
import { CHANNEL, ordererHosts } from './interopLayout.ts';
import type { InteropNetwork } from './interopNetwork.ts';
import type { LoadedOrderers } from './loadedOrderers.ts';
import { RaftOrderers } from './raftOrderers.ts';
import { QUICK_RAFT, replaceOrderer, startGoOrderers } from './replaceOrderer.ts';
import { until } from './until.ts';

const BIN = fileURLToPath(new URL('../../bin/ftl.js', import.meta.url));

async function joinAll(network: InteropNetwork, orderers: LoadedOrderers): Promise<void> {
  for (const { host } of network.ordering.orderers) {
    await orderers.join(host, readFileSync(network.folder.genesisBlock(CHANNEL)));
  }
}

/** Waits until all transactions that these orderers have accepted since `from` are in blocks. */
async function ordersAccepted(orderers: LoadedOrderers, from: ReadonlyMap<string, number>): Promise<void> {
  await until('all accepted transactions are in blocks', async () => {
    const ordered = new Set(await orderers.ordered(orderers.members[0] as string));
    const accepted = [...from].flatMap(([host, count]) => orderers.accepted.get(host)?.slice(count) ?? []);
    expect(accepted.filter((txId) => !ordered.has(txId))).toEqual([]);
    return accepted.length > 0;
  });
}

/** Checks that Go's orderer refuses the folders that FTL has taken over, after a kill and after a graceful stop, and that FTL restarts. */
async function expectGoLockedOut(network: InteropNetwork, host: string, inLog: RegExp): Promise<void> {
  await expect(network.replaceNode(host, 'go', 'SIGKILL')).rejects.toThrow('Error opening leveldb');
  await replaceOrderer(network, host);
  await expect(network.replaceNode(host, 'go')).rejects.toThrow(/ended with/u);
  expect(network.log(host)).toMatch(inLog);
  await replaceOrderer(network, host);
}

const releases = (await GoTools.all()).map((tools) => [tools.release, tools] as const);

describe.each(releases)("replacing Go's Raft orderers (%s)", { timeout: 900_000 }, (_, tools) => {
  it('replaces the leader, a consenter and a follower under load, and loses no accepted transaction', async () => {
    const hosts = ordererHosts(4);
    const follower = hosts[3] as string;
    await using network = await startGoOrderers(tools, 4, { raft: { consenters: 3, options: QUICK_RAFT } });
    await using orderers = new RaftOrderers(network, hosts.slice(0, 3));
    // Go drops what it accepts during the first election.
    await orderers.withoutLoad(async () => {
      await joinAll(network, orderers);
      await orderers.leader();
    });
    await orderers.ordersForAll(20);
    const promised = new Map(orderers.members.map((host) => [host, orderers.accepted.get(host)?.length ?? 0]));
    await orderers.ordersForAll(3);

    const { folder } = network.folder.node(follower);
    const env = goEnvironment({ FABRIC_CFG_PATH: folder });
    const early = spawnSync(process.execPath, [BIN, 'orderer', 'start'], { env, encoding: 'utf8', timeout: 60_000 });
    expect([early.status, early.stdout + early.stderr]).toEqual([1, expect.stringContaining('in use by a Go orderer')]);
    await replaceOrderer(network, follower);
    expect(await orderers.channel(follower)).toMatchObject({ consensusRelation: 'follower', status: 'active' });

    const leader = await orderers.leader();
    for (const host of [leader, ...orderers.members.filter((one) => one !== leader)]) {
      // Pause the load, because transactions that Go's orderer holds only in memory are lost when it stops.
      await orderers.withoutLoad(async () => {
        await ordersAccepted(orderers, promised);
        await network.stopNode(host);
        await orderers.leader(orderers.members.filter((one) => one !== host));
      });
      await replaceOrderer(network, host);
      await orderers.ordersForAll(3);
    }
    await expectGoLockedOut(network, leader, /failed to open WAL/u);
    await orderers.update(leader, consenterChange(orderers.consenter(follower), true));
    orderers.members = hosts;
    await orderers.ordersForAll(3);
    await orderers.stopLoad();
    await ordersAccepted(orderers, promised);
    await expect(orderers.compareLedgers()).resolves.toBeUndefined();
  });

  it("replaces each leader after kill -9 under load, and commits a block that is only in the first leader's log", async () => {
    await using network = await startGoOrderers(tools, 3, {
      raft: { consenters: 3, options: { ...QUICK_RAFT, ElectionTick: 40 } },
    });
    await using orderers = new RaftOrderers(network, ordererHosts(3));
    await joinAll(network, orderers);
    await orderers.ordersForAll(20);
    const first = await orderers.leader();
    const [second, third] = orderers.members.filter((host) => host !== first) as [string, string];
    await orderers.withoutLoad(async () => {
      await Promise.all([second, third].map((host) => network.stopNode(host, 'SIGKILL')));
      const txId = await orderers.submit([first]);
      const wal = join(network.folder.node(first).data, 'etcdraft', 'wal', CHANNEL);
      await until('the leader has saved the block', async () =>
        readFileSync(join(wal, '0000000000000000-0000000000000000.wal')).includes(txId),
      );
      await network.replaceNode(first, 'ours', 'SIGKILL');
      // Our orderer has the longer log, so only it can win the election.
      await network.startNode(second);
      await until('the block is committed', async () => (await orderers.ordered(second)).includes(txId));
      await network.startNode(third);
    });
    const promised = new Map([[first, orderers.accepted.get(first)?.length ?? 0]]);
    await orderers.ordersForAll(3);
    await orderers.elect(second);
    for (const host of [second, third]) {
      await network.stopNode(host, 'SIGKILL');
      promised.set(host, orderers.accepted.get(host)?.length ?? 0);
      await replaceOrderer(network, host);
      await orderers.ordersForAll(3);
    }
    await orderers.stopLoad();
    await ordersAccepted(orderers, promised);
    await expect(orderers.compareLedgers()).resolves.toBeUndefined();
  });
});

const bft = await bftReleases();

describe.each(bft.cases)("replacing Go's BFT orderers (%s)", { ...bft.options, timeout: 900_000 }, (_, tools) => {
  it('replaces four BFT orderers in turn under load, the leader after kill -9, and loses no accepted transaction', async () => {
    const hosts = ordererHosts(4);
    const [leader] = hosts as [string];
    await using network = await startGoOrderers(tools, 4, { bft: QUICK_BFT });
    await using orderers = new BftOrderers(network, hosts);
    await orderers.withoutLoad(() => joinAll(network, orderers));
    await orderers.grows(leader, 3);
    for (const [index, host] of hosts.entries()) {
      await replaceOrderer(network, host, index % 2 === 0 ? 'SIGKILL' : 'SIGTERM');
      await orderers.stepUntil(`${host} signs blocks`, async () =>
        orderers.signersOf((await orderers.ledger(host)).at(-1)!).includes(host),
      );
      await orderers.grows(host, 2);
    }
    await expectGoLockedOut(network, leader, /Write-Ahead-Log/u);
    await orderers.grows(leader, 2);
    await orderers.ordersAllAccepted(leader, 3);
    await expect(orderers.compareLedgers()).resolves.toBeUndefined();
  });
});
