import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { common } from '@hyperledger/fabric-protos';
import { Registry } from 'prom-client';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { chainLines } from '#test/kit/orderer/chainLines.ts';
import { blockOf, broadcast, chainOf, openOrderer, txIdsOf } from '#test/kit/orderer/openOrderer.ts';
import { OrdererNetwork, type TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { until } from '#test/kit/until.ts';
import type { Orderer, OrdererModules } from '../../orderer.ts';
import { BftLedger } from './bftLedger.ts';
import { BftLog } from './bftLog.ts';

const network = new OrdererNetwork();
const CHANNEL = { bft: {}, endpoints: ['orderer.invalid:7050'] };
const SUCCESS = { status: 'SUCCESS', info: '' };
const refused = (reason: string) => ({ status: 'SERVICE_UNAVAILABLE', info: `failed to submit request: ${reason}` });

describe('a BFT consenter', () => {
  let folder: ReturnType<typeof temporaryFolder>;
  let orderer: Orderer;

  async function start(channel: TestChannelOptions, modules: Partial<OrdererModules> = {}): Promise<void> {
    orderer = await openOrderer(folder.path, network, {}, modules);
    await orderer.registrar.join('mychannel', network.genesis({ ...CHANNEL, ...channel }));
  }
  const answer = async (envelope: Uint8Array) => (await broadcast(orderer, [envelope]))[0];

  beforeEach(() => {
    folder = temporaryFolder();
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    await orderer.close();
    folder.remove();
  });

  it("refuses a pending, already ordered or oversized request with Go's messages, and exports Fabric's metrics", async () => {
    const registry = new Registry();
    await start({ maxMessageCount: 2, bft: { requestBatchMaxInterval: '1h', requestMaxBytes: 5000 } }, { registry });
    const [first, large] = [network.transaction(), network.transaction({ bytes: 5000 })];
    expect(await answer(first)).toEqual(SUCCESS);
    expect(await answer(first)).toEqual(refused('request already exists'));
    expect(await answer(large)).toEqual(
      refused(`submitted request (${large.length}) is bigger than request max bytes (5000)`),
    );
    await answer(network.transaction());
    await until(async () => (await answer(first))?.info === refused('request already processed').info);
    const metrics = await registry.metrics();
    for (const name of ['cluster_size', 'committed_block_number', 'is_leader', 'leader_id']) {
      expect(metrics).toContain(`consensus_BFT_${name}{channel="mychannel"} 1`);
    }
    const smartBft = Array.from(metrics.matchAll(/^consensus_smartbft_(\S+?),?channel="mychannel"\} (\S+)$/gmu));
    expect(Object.fromEntries(smartBft.map(([, name, value]) => [name, Number(value)]))).toMatchObject({
      'pool_count_of_elements{': 0,
      'pool_count_of_elements_all{': 2,
      'pool_count_of_fail_add_request{reason="MAX_BYTES"': 1,
      'pool_count_of_fail_add_request{reason="SEMAPHORE_ACQUIRE_FAIL"': 0,
      'pool_latency_of_elements_count{': 3,
      'node_id_in_blacklist{blackid="1"': 0,
      'view_count_batch_all{': 1,
      'view_count_txs_all{': 2,
      'view_count_txs_in_batch{': 2,
      'view_decisions{': 1,
      'view_latency_batch_processing_count{': 2,
      'view_latency_batch_save_count{': 2,
      'view_leader_id{': 1,
      'view_proposal_sequence{': 2,
      'wal_count_of_files{': 1,
    });
  });

  it('logs its view at info level, and the steps of a block only at debug level', async () => {
    const bftLog = { ...chainLines(), isDebug: false };
    await start({ maxMessageCount: 1 }, { bftLog });
    await answer(network.transaction());
    await answer(network.transaction());
    await blockOf(orderer, 2);
    expect(bftLog.lines).toEqual([
      'Changing to leader role, current view: 0, current leader: 1 channel=mychannel node=1',
      'Starting view with number 0, sequence 1, and decisions 0 channel=mychannel node=1',
    ]);
    bftLog.isDebug = true;
    await answer(network.transaction());
    await until(() => bftLog.lines.some((line) => line.includes('writing block 3')));
    expect(bftLog.lines.slice(-3)).toEqual([
      'Proposing proposal sequence 3 in view 0 channel=mychannel node=1',
      'Deciding on seq 3 channel=mychannel node=1',
      expect.stringContaining('writing block 3 with 1 transactions'),
    ]);
  });

  it('accepts, as Go does, a message of a type that no block may hold, warns once, and orders later messages', async () => {
    const bftLog = chainLines();
    await start({ maxMessageCount: 1 }, { bftLog });
    const { payload } = EnvelopeView.fromBytes(network.transaction());
    const channelHeader = new WireWriter().number(1, common.HeaderType.MESSAGE).bytes(4, Buffer.from('mychannel'));
    const signed = new WireWriter()
      .message(1, (header) => header.bytes(1, channelHeader.finish()).bytes(2, payload.header!.signatureHeader))
      .finish();
    const message = new WireWriter()
      .bytes(1, signed)
      .bytes(2, await network.org1.client.sign(signed))
      .finish();
    const next = network.transaction();
    expect(await broadcast(orderer, [message, message, next])).toEqual([SUCCESS, SUCCESS, SUCCESS]);
    expect(txIdsOf([await blockOf(orderer, 1)])).toEqual([EnvelopeView.fromBytes(next).channelHeader.txId]);
    expect(bftLog.lines.filter((line) => line.includes('type MESSAGE is not allowed'))).toHaveLength(1);
  });

  it('reports each refusal of Broadcast with its reason', async () => {
    const onRefused = vi.fn<NonNullable<OrdererModules['onRefused']>>();
    await start({}, { onRefused });
    await broadcast(orderer, [network.transaction(), network.transaction({ channelId: 'other' })]);
    expect(onRefused.mock.calls).toEqual([[expect.any(String), 'other', 'channel does not exist']]);
  });

  it('refuses a request that it has ordered before a restart', async () => {
    await start({ maxMessageCount: 1 });
    const sent = [network.transaction(), network.transaction()];
    await broadcast(orderer, sent);
    await blockOf(orderer, 2);
    await orderer.close();
    const recall = vi.spyOn(BftLedger.prototype, 'recall');
    orderer = await openOrderer(folder.path, network);
    await until(() => recall.mock.results.length > 0);
    await recall.mock.results[0]?.value;
    expect(await Promise.all(sent.map(answer))).toEqual(sent.map(() => refused('request already processed')));
  });

  it('warns of the write-ahead log of a Go orderer, and continues as the only consenter', async () => {
    await start({});
    await orderer.close();
    writeFileSync(join(folder.path, 'pending', 'mychannel', '0000000000000001.wal'), 'Go');
    const bftLog = { ...chainLines(), warn: vi.fn<(message: string) => void>() };
    orderer = await openOrderer(folder.path, network, {}, { bftLog });
    expect(bftLog.warn).toHaveBeenCalledWith(expect.stringContaining('the write-ahead log of a Go BFT orderer'));
    expect(await answer(network.transaction())).toEqual(SUCCESS);
    await blockOf(orderer, 1);
  });

  it('queues requests in order while the pool is full, and refuses them after 5 seconds', async () => {
    const timers = new VirtualClock();
    await start({ maxMessageCount: 1, bft: { requestPoolSize: 1 } }, { timers });
    const { consenter } = chainOf(orderer);
    const sent = Array.from({ length: 5 }, () => EnvelopeView.fromBytes(network.transaction()));
    await Promise.all(sent.slice(0, 3).map((envelope) => consenter.order(envelope, 0)));
    const blocks = await Promise.all([1, 2, 3].map((number) => blockOf(orderer, number)));
    expect(txIdsOf(blocks)).toEqual(sent.slice(0, 3).map(({ channelHeader }) => channelHeader.txId));

    const disk = Promise.withResolvers<void>();
    vi.spyOn(BftLog.prototype, 'save').mockReturnValue(disk.promise);
    await consenter.order(sent[3]!, 0);
    const late = consenter.order(sent[4]!, 0).catch((error: Error) => error.message);
    await timers.run(5000);
    expect(await late).toBe(refused('timeout submitting to request pool').info);
    disk.resolve();
    await consenter.halt();
  });

  it('is unhealthy and writes no block while its log cannot be written, and resumes by itself', async () => {
    await start({});
    const save = vi.spyOn(BftLog.prototype, 'save').mockRejectedValue(new Error('ENOSPC: no space left on device'));
    expect(await answer(network.transaction())).toEqual(SUCCESS);
    await until(() => orderer.registrar.failures().length > 0);
    expect(await answer(network.transaction())).toEqual({
      status: 'SERVICE_UNAVAILABLE',
      info: 'failed to save to the write-ahead log: ENOSPC: no space left on device',
    });
    expect(orderer.registrar.info('mychannel')).toMatchObject({ status: 'failed', height: 1 });
    save.mockRestore();
    await blockOf(orderer, 1);
    expect(orderer.registrar.failures()).toEqual([]);
  });

  it("refuses updates that Go's orderers refuse or cannot run with, and a migration to Raft", async () => {
    await start({});
    const update = async (channel: TestChannelOptions, parts = {}) =>
      answer(await network.update(chainOf(orderer).bundle, channel, { creator: network.ordererOrg.client, ...parts }));
    const twice = { consenters: [network.server, network.server] };
    for (const [given, reason] of [
      [await update({ bft: { decisionsPerLeader: 3 } }), 'leader rotation must be turned off'],
      [await update({ bft: { collectTimeout: 'soon' } }), 'bad config metadata option CollectTimeout'],
      [await update({ bft: { requestPoolSize: 0 } }), 'RequestPoolSize should be greater than zero'],
      [await update({ bft: { requestForwardTimeout: '1h' } }), 'is bigger than RequestComplainTimeout'],
      [await update({ bft: {}, orderById: true }), 'cannot order by ID'],
      [await update({ bft: {} }, twice), 'consenter ID 1 is used twice'],
    ] as const) {
      expect(given).toEqual({ status: 'BAD_REQUEST', info: expect.stringContaining(reason) });
    }
    expect(await update({ bft: {}, maintenance: true })).toEqual(SUCCESS);
    await blockOf(orderer, 1);
    expect((await update({ maintenance: true }))?.info).toContain('from BFT to etcdraft, transition not supported');
  });
});
