import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { verifyBlockSignatures } from '#fabric/validation/verifyBlock.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import { deliveringOrderer, plainClient } from '#test/kit/orderer/deliveringOrderer.ts';
import { chainOf, openOrderer } from '#test/kit/orderer/openOrderer.ts';
import { OrdererNetwork, type TestChannelOptions } from '#test/kit/orderer/ordererNetwork.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { BlockWriter, consenterMetadataOf } from './blockWriter.ts';
import type { ConsensusType, Consenter, ConsenterSupport } from './consensus/consenter.ts';
import type { Orderer } from './orderer.ts';

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

const network = new OrdererNetwork();
const RAFT = Buffer.from('raft');
const done = (): Promise<void> => Promise.resolve();
let folder: ReturnType<typeof temporaryFolder>;
let orderer: Orderer;
let warnings: string[];
/** The support of `mychannel`. The test plays the role of its consenter. */
let support: ConsenterSupport;
let consenter: Mutable<Consenter>;
let events: string[];
let unreadable: string | null;

function scripted(name: string): ConsensusType {
  const open = async (given: ConsenterSupport): Promise<Consenter> => {
    if (given.channelId === unreadable) {
      throw new Error('the log is unreadable');
    }
    const opened: Consenter = {
      order: done,
      configure: done,
      waitReady: done,
      handOver: done,
      halt: done,
      start: () => {},
      validateTransition: () => {},
      unavailable: null,
      failure: null,
      status: { relation: 'consenter', status: 'active' },
    };
    if (given.channelId === 'mychannel') {
      [support, consenter] = [given, opened];
    }
    return opened;
  };
  return { name, isMember: () => true, open, remove: done };
}

async function start(): Promise<void> {
  const consensusTypes = [scripted('etcdraft'), scripted('kafka')];
  const tracer: Tracer = {
    ...NO_TRACER,
    nodeEvent: ({ channelId, event }, stage) => events.push(`${channelId} ${event} ${stage}`),
  };
  orderer = await openOrderer(
    folder.path,
    network,
    {},
    { consensusTypes, tracer, warn: (text) => warnings.push(text) },
  );
}

beforeEach(async () => {
  [folder, warnings, events, unreadable] = [temporaryFolder(), [], [], null];
  await start();
  await orderer.registrar.join('mychannel', network.genesis());
});
afterEach(async () => {
  await orderer.close();
  folder.remove();
});

const transaction = () => [EnvelopeView.fromBytes(network.transaction())];

async function configOf(options: TestChannelOptions, channelId = 'mychannel'): Promise<EnvelopeView> {
  const { bundle, processor } = chainOf(orderer, channelId);
  const update = await network.update(bundle, options, { creator: network.ordererOrg.client });
  return (await processor.processConfigUpdate(EnvelopeView.fromBytes(update))).envelope;
}

it('creates blocks ahead of the ledger, and continues from the ledger after a reset', async () => {
  const [first, second] = [support.createBlock(transaction()), support.createBlock(transaction())];
  // Go's orderers write into these slots of a proposed block.
  expect(BlockView.fromBytes(second.bytes).metadata).toHaveLength(5);
  await support.writeBlock(first, RAFT);
  expect(support.createBlock(transaction())).toMatchObject({ number: 3, previousHash: second.hash });
  support.resetTip();
  expect(support.createBlock(transaction())).toMatchObject({ number: 2, previousHash: first.hash });
});

it('signs a configuration block that another node created, applies it, and continues after it', async () => {
  const leader = new BlockWriter(support.lastBlock, network.signer);
  const block = BlockView.fromBytes(leader.create([await configOf({ maxMessageCount: 3 })]).bytes);
  expect([support.bundleOf(block)?.sequence, support.bundle.sequence]).toEqual([1, 0]);
  await support.writeBlock(block, RAFT);
  await support.writeBlock(support.createBlock(transaction()), RAFT);
  expect([support.bundle.sequence, support.lastBlock.lastConfig, support.height]).toEqual([1, 1, 3]);
  expect(Buffer.from(support.consenterMetadata)).toEqual(RAFT);
  expect((await verifyBlockSignatures((await support.block(1)) as BlockView, support.bundle)).satisfied).toBe(true);
});

it('keeps the signatures of a block that is signed already', async () => {
  const other = new BlockWriter(support.lastBlock, network.ordererOrg.client);
  const signed = await other.finish(other.create(transaction()), RAFT, false);
  await support.writeBlock(signed, Buffer.from('ignored'));
  expect(support.lastBlock.metadata[0]).toEqual(signed.metadata[0]);
  expect(Buffer.from(consenterMetadataOf(support.lastBlock))).toEqual(RAFT);
});

it('permits a migration to etcdraft in maintenance mode', async () => {
  await orderer.registrar.join('old', network.genesis({ channelId: 'old', consensusType: 'kafka', maintenance: true }));
  expect((await configOf({ maintenance: true }, 'old')).channelHeader.typeName).toBe('CONFIG');
});

it('ends a Deliver stream and stays healthy when the consenter loses its leader', async () => {
  await using server = await deliveringOrderer(chainOf(orderer));
  const client = plainClient({ address: server.address, tlsRoots: '' });
  const request = { client, signer: network.signer, service: 'orderer', channelId: 'mychannel', from: 0 } as const;
  const blocks = deliverBlocks(request);
  await blocks.next();
  consenter.unavailable = 'no leader';
  await expect(blocks.next()).rejects.toMatchObject({ status: 'SERVICE_UNAVAILABLE' });
  expect(await Array.fromAsync(deliverBlocks({ ...request, to: 0, bestEffort: true }))).toHaveLength(1);
  client.close();
  expect([orderer.registrar.failures(), orderer.registrar.info('mychannel').status]).toEqual([[], 'active']);
});

it("reports a consenter's failure once in the log, and in the health and the status until it ends", () => {
  consenter.failure = 'the disk is full';
  support.statusChanged();
  support.statusChanged();
  expect(warnings).toEqual(['channel mychannel failed: the disk is full']);
  expect(orderer.registrar.failures()).toEqual([{ component: 'channel mychannel', reason: 'the disk is full' }]);
  expect(orderer.registrar.info('mychannel')).toMatchObject({ status: 'failed', reason: 'the disk is full' });
  consenter.failure = null;
  expect([orderer.registrar.failures(), orderer.registrar.info('mychannel').status]).toEqual([[], 'active']);
});

it.each<[string, () => void, RegExp]>([
  ['consenter', () => (unreadable = 'broken'), /^cannot start the consenter: the log is unreadable\. .* restarted$/],
  [
    'ledger',
    () => {
      const file = join(folder.path, 'ledger/chains/broken/blockfile_000000');
      writeFileSync(file, readFileSync(file).fill(0xff, 10, 200));
    },
    /^cannot open the ledger: .*Restore its files/,
  ],
])(
  'starts the other channels if the %s of one channel cannot be opened, and can remove that channel',
  async (_, damage, text) => {
    const genesis = network.genesis({ channelId: 'broken' });
    await orderer.registrar.join('broken', genesis);
    await orderer.close();
    damage();
    await start();
    const { registrar } = orderer;
    const reason = expect.stringMatching(text);
    expect(registrar.failures()).toEqual([{ component: 'channel broken', reason }]);
    expect(registrar.info('broken')).toMatchObject({ status: 'failed', reason });
    expect(warnings).toEqual([`channel broken failed: ${registrar.info('broken').reason}`]);
    expect([events, registrar.info('mychannel').status]).toEqual([['broken channel_stopped began'], 'active']);
    unreadable = null;
    await registrar.remove('broken');
    await expect.poll(() => registrar.list()).toEqual(['mychannel']);
    expect(await registrar.join('broken', genesis)).toMatchObject({ status: 'active' });
  },
);
