import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { allBlocks, broadcast, chainOf, openOrderer } from '#test/kit/orderer/openOrderer.ts';
import { OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { RaftConsensus } from './consensus/raft/raftConsensus.ts';
import type { Orderer } from './orderer.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';

const network = new OrdererNetwork();
let folder: ReturnType<typeof temporaryFolder>;
let orderer: Orderer;
beforeEach(async () => {
  folder = temporaryFolder();
  orderer = await openOrderer(folder.path, network);
  await orderer.registrar.join('mychannel', network.genesis());
});
afterEach(async () => {
  vi.restoreAllMocks();
  await orderer.close();
  folder.remove();
});

const codeOf = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => 'none',
    (error: unknown) => (error as { code: string }).code,
  );
/** The results of the requests that clients can make for the channel. */
const answers = () =>
  Promise.all([
    codeOf(orderer.registrar.join('mychannel', network.genesis())),
    codeOf(orderer.registrar.fetchBlock('mychannel', 'newest')),
  ]);

// Fabric, orderer/common/multichannel/registrar.go.
it('reports a channel as pending removal until its files are gone, and as failed if they cannot be deleted', async () => {
  const { registrar } = orderer;
  const removed = Promise.withResolvers<void>();
  removed.promise.catch(() => {});
  const remove = vi.spyOn(RaftConsensus.prototype, 'remove').mockReturnValueOnce(removed.promise);
  await registrar.remove('mychannel');
  expect([registrar.list(), registrar.info('mychannel')]).toEqual([
    ['mychannel'],
    { name: 'mychannel', consensusRelation: 'consenter', status: 'active', height: 0 },
  ]);
  expect([await codeOf(registrar.remove('mychannel')), ...(await answers())]).toEqual(Array(3).fill('pending_removal'));
  expect(registrar.failures()).toEqual([]);

  removed.reject(new Error('the disk is away'));
  await expect.poll(() => registrar.info('mychannel').status).toBe('failed');
  expect(registrar.failures()).toEqual([{ component: 'channel mychannel', reason: 'channel removal failure' }]);
  expect(await answers()).toEqual(['removal_failed', 'removal_failed']);

  remove.mockRestore();
  await registrar.remove('mychannel');
  await expect.poll(() => registrar.list()).toEqual([]);
  expect(await codeOf(registrar.remove('mychannel'))).toBe('channel_not_found');
  expect(await registrar.join('mychannel', network.genesis())).toMatchObject({ status: 'active', height: 1 });
});

// Fabric, orderer/consensus/etcdraft/chain.go, after a halt: an inactive config-tracker.
it('a stopped channel counts as a failure, but a channel that is ordered only by other orderers does not', async () => {
  expect(orderer.registrar.failures()).toEqual([]);
  await chainOf(orderer).consenter.halt();
  expect(orderer.registrar.failures()).toEqual([{ component: 'channel mychannel', reason: 'chain is stopped' }]);
  await orderer.close();
  orderer = await openOrderer(folder.path, network, {}, { consensusTypes: [] });
  const reason = 'channel mychannel is not serviced by me: failed to find a consenter for consensus type: etcdraft';
  expect([orderer.registrar.failures(), chainOf(orderer).unavailable]).toEqual([[], reason]);
  expect(orderer.registrar.info('mychannel')).toMatchObject({
    consensusRelation: 'config-tracker',
    status: 'inactive',
    height: 1,
  });
  expect(await broadcast(orderer, [network.transaction()])).toEqual([{ status: 'SERVICE_UNAVAILABLE', info: reason }]);
  expect(await allBlocks(orderer)).toHaveLength(1);
});

it('a join that cannot be finished leaves nothing behind', async () => {
  vi.spyOn(RaftConsensus.prototype, 'open').mockRejectedValueOnce(new Error('no room'));
  const other = network.genesis({ channelId: 'other' });
  await expect(orderer.registrar.join('other', other)).rejects.toThrow('no room');
  expect(orderer.registrar.list()).toEqual(['mychannel']);
  expect(await orderer.registrar.join('other', other)).toMatchObject({ height: 1, status: 'active' });
});

it.each([
  ['oldest', 0],
  ['newest', 0],
  ['config', 0],
  ['0', 0],
  ['+0', 0],
  ['1', null],
  ['-1', null],
  ['9007199254740993', null],
])('resolves the block ID %s to %s in a channel with a single block', async (id, number) => {
  const found = orderer.registrar.fetchBlock('mychannel', id);
  expect(
    await found.then(
      (block) => block.number,
      () => null,
    ),
  ).toBe(number);
});

it('refuses an envelope without a payload', async () => {
  const { processor } = chainOf(orderer);
  const empty = EnvelopeView.fromBytes(Uint8Array.of(0x12, 1, 1));
  await expect(processor.processNormal(empty)).rejects.toMatchObject({ code: 'empty_message' });
});

it('an update waits for room in the chain', async () => {
  const chain = chainOf(orderer);
  vi.spyOn(chain.consenter, 'waitReady').mockRejectedValueOnce(new OrdererError('unavailable', 'no room'));
  const update = EnvelopeView.fromBytes(await network.update(chain.bundle, { maxMessageCount: 3 }));
  await expect(orderer.registrar.update('mychannel', update)).rejects.toThrow(
    'failed update config of channel mychannel with SERVICE_UNAVAILABLE: rejected by Consenter: no room',
  );
});
