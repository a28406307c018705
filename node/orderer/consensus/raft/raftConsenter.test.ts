import { cpSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Clock } from '#base/clock.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { allBlocks, blockOf, chainOf, openOrderer, orderedUpTo, txIdsOf } from '#test/kit/orderer/openOrderer.ts';
import { OrdererNetwork, type TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { until } from '#test/kit/until.ts';
import { ChannelLedger } from '../../channelLedger.ts';
import type { Orderer, OrdererModules, OrdererOptions } from '../../orderer.ts';
import { PendingLog } from './accepted/pendingLog.ts';
import { RaftNode } from './core/raftNode.ts';
import { RaftStorage } from './storage/raftStorage.ts';

const network = new OrdererNetwork();
let folder: ReturnType<typeof temporaryFolder>;
let orderer: Orderer;

beforeEach(() => {
  folder = temporaryFolder();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await orderer.close();
  folder.remove();
});

async function start(
  channel: TestChannelOptions,
  modules: Partial<OrdererModules> = {},
  options: Partial<OrdererOptions> = {},
): Promise<void> {
  orderer = await openOrderer(folder.path, network, options, modules);
  await orderer.registrar.join('mychannel', network.genesis({ maxMessageCount: 1, ...channel }));
}

/** @returns the IDs of new transactions, once they are accepted */
async function order(count: number): Promise<string[]> {
  const envelopes = Array.from({ length: count }, () => EnvelopeView.fromBytes(network.transaction()));
  await Promise.all(envelopes.map((envelope) => chainOf(orderer).consenter.order(envelope, 0)));
  return envelopes.map(({ channelHeader }) => channelHeader.txId);
}

describe('the only Raft consenter of a channel', () => {
  it('leads without TLS and without a tick, and reports a cluster of one', async () => {
    const registry = new Registry();
    await start({}, { registry, timers: new VirtualClock() }, { serverCertificate: null });
    await order(1);
    await blockOf(orderer, 1);
    const text = await registry.metrics();
    for (const name of ['cluster_size', 'is_leader', 'active_nodes', 'leader_changes', 'normal_proposals_received']) {
      expect(text).toContain(`consensus_etcdraft_${name}{channel="mychannel"} 1\n`);
    }
  });

  it('creates at most MaxInflightBlocks blocks ahead of the ledger', async () => {
    const ahead: number[] = [];
    const orderBlock: (typeof NO_TRACER)['orderBlock'] = (_, { number }, stage) => {
      if (stage === 'created') {
        ahead.push(number + 1 - chainOf(orderer).height);
      }
    };
    await start({ maxInflightBlocks: 3 }, { tracer: { ...NO_TRACER, orderBlock } });
    await order(12);
    await blockOf(orderer, 12);
    expect(Math.max(...ahead)).toBe(3);
  });

  it('writes no block twice when it replays its log, with or without a snapshot', async () => {
    const sent: string[] = [];
    await start({ snapshotIntervalSize: 5000 });
    const append = vi.spyOn(ChannelLedger.prototype, 'append');
    const saveSnapshot = vi.spyOn(RaftStorage.prototype, 'saveSnapshot');
    for (const count of [1, 8, 1]) {
      sent.push(...(await order(count)));
      await orderer.close();
      orderer = await openOrderer(folder.path, network);
    }
    expect(txIdsOf(await allBlocks(orderer))).toEqual(sent);
    expect(append).toHaveBeenCalledTimes(10);
    expect(saveSnapshot).toHaveBeenCalled();
  });

  it('stops with the cause if its ledger is older than its snapshot', async () => {
    const [ledger, backup] = [join(folder.path, 'ledger'), join(folder.path, 'backup')];
    await start({ snapshotIntervalSize: 1 });
    await orderer.close();
    cpSync(ledger, backup, { recursive: true });
    orderer = await openOrderer(folder.path, network);
    await order(5);
    await blockOf(orderer, 5);
    await orderer.close();
    rmSync(ledger, { recursive: true });
    renameSync(backup, ledger);
    orderer = await openOrderer(folder.path, network);
    await until(() => chainOf(orderer).failure !== null);
    expect(chainOf(orderer).failure).toContain('does not match the ledger, whose height is 1');
  });

  it('counts only one tick after the process was frozen for an hour', async () => {
    const due = new Set<() => void>();
    let now = 0;
    const timers: Clock = {
      now: () => now,
      after: (_, run) => {
        due.add(run);
        return { cancel: () => due.delete(run) };
      },
    };
    await start({}, { timers });
    const tick = vi.spyOn(RaftNode.prototype, 'tick');
    now += 3_600_000;
    const overdue = [...due];
    due.clear();
    overdue.forEach((run) => run());
    expect([tick.mock.calls.length, due.size]).toEqual([1, 1]);
  });

  it('refuses messages while its Raft log cannot be written, and then orders those that it had accepted', async () => {
    await start({});
    const sent = await order(1);
    await blockOf(orderer, 1);
    const save = vi.spyOn(RaftStorage.prototype, 'save').mockRejectedValue(new Error('no space left'));
    sent.push(...(await order(2)));
    await until(() => chainOf(orderer).failure !== null);
    await expect(order(1)).rejects.toThrow('failed to write the Raft log: no space left');
    save.mockRestore();
    expect(await orderedUpTo(orderer, sent[2] as string)).toEqual(sent);
    expect(chainOf(orderer).failure).toBeNull();
  });

  it('refuses a message that cannot be stored, and orders the next one', async () => {
    await start({});
    vi.spyOn(PendingLog.prototype, 'append').mockRejectedValueOnce(new Error('no space left'));
    await expect(order(1)).rejects.toThrow('failed to store the message: no space left');
    const sent = await order(1);
    expect(await orderedUpTo(orderer, sent[0] as string)).toEqual(sent);
  });

  it('stops and reports an unexpected error, and orders the message after a restart', async () => {
    await start({});
    vi.spyOn(RaftNode.prototype, 'propose').mockImplementation(() => {
      throw new TypeError('a bug');
    });
    const sent = await order(1);
    await until(() => chainOf(orderer).failure !== null);
    await expect(order(1)).rejects.toThrow('the chain stopped: a bug');
    await orderer.close();
    vi.restoreAllMocks();
    orderer = await openOrderer(folder.path, network);
    expect(await orderedUpTo(orderer, sent[0] as string)).toEqual(sent);
  });
});
