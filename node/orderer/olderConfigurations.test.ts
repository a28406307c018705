import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Config } from '#fabric/channel/configGroup.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import { configTransaction } from '#test/kit/blocks/configTransaction.ts';
import { BlockMaker } from '#test/kit/blocks/signedBlocks.ts';
import { genesisEnvelope } from '#test/kit/channel/signedChannel.ts';
import { blockOf, broadcast, chainOf, openOrderer } from '#test/kit/orderer/openOrderer.ts';
import { genesisBlock, OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { ORG1_PEER, outOf, withNegativeThreshold, withPolicies } from '#test/kit/policies/craftedPolicies.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { ChannelLedger } from './channelLedger.ts';
import { channelOptionsOf } from './consensus/raft/channelOptions.ts';
import { ownIndexFolder } from './ledgerFolder.ts';
import { readJoinBlock } from './participation/joinBlock.ts';

const network = new OrdererNetwork();
const channelId = 'mychannel';
const { org1, ordererOrg: orderers } = network;
const parts = { channelId, org1, org2: org1, orderers, ordererAddress: '' };
const OPTIONS = { maxMessageCount: 1 };
const healthy = network.config(OPTIONS);
const negativeTick = network.config({ ...OPTIONS, tickInterval: '-500ms' });
const genesisOf = (config: Config) => genesisBlock(genesisEnvelope(channelId, config));

let folder: ReturnType<typeof temporaryFolder>;
beforeEach(() => {
  folder = temporaryFolder();
});
afterEach(() => folder.remove());

const openStore = (ledger = join(folder.path, 'ledger')) =>
  BlockStore.open(ledger, channelId, { indexFolder: ownIndexFolder(ledger, channelId) });

const CASES = [
  ['a negative threshold', withNegativeThreshold(healthy), 'invalid NOutOf policy: negative predicate -1'],
  ['a negative tick', negativeTick, 'TickInterval (-500ms) must be positive'],
] as const;

it.each(CASES)('refuses %s in a join block and in an update', async (_, config, words) => {
  const orderer = await openOrderer(folder.path, network);
  await using stack = new AsyncDisposableStack();
  stack.defer(() => orderer.close());
  const joinWith = async (one: Config) => orderer.registrar.join(channelId, readJoinBlock(genesisOf(one).bytes).block);
  await expect(joinWith(config)).rejects.toThrow(words);
  await joinWith(healthy);
  const { update } = await configTransaction(healthy, config, parts);
  expect(await broadcast(orderer, [update])).toEqual([{ status: 'BAD_REQUEST', info: expect.stringContaining(words) }]);
});

it.each(CASES)('starts with %s in its ledger, and orders only an update that corrects it', async (_, config, words) => {
  const store = await openStore();
  await store.append(genesisOf(config));
  await store.close();
  const orderer = await openOrderer(folder.path, network);
  await using stack = new AsyncDisposableStack();
  stack.defer(() => orderer.close());
  expect(channelOptionsOf(chainOf(orderer).bundle).tickMs).toBe(500);
  const answerTo = async (envelope: Uint8Array) => (await broadcast(orderer, [envelope]))[0];
  const updateTo = async (wanted: Config) => answerTo((await configTransaction(config, wanted, parts)).update);

  expect(await answerTo(network.transaction())).toMatchObject({ status: 'SUCCESS' });
  await blockOf(orderer, 1);
  expect((await updateTo(withPolicies(config, [], [['Spare', outOf(0)]])))?.info).toContain(words);
  const corrected = withPolicies(healthy, ['Application', 'Org1MSP'], [['Endorsement', outOf(1, ORG1_PEER)]]);
  expect(await updateTo(corrected)).toMatchObject({ status: 'SUCCESS' });
  expect(ChannelBundle.fromBlock(await blockOf(orderer, 2)).refusal).toBeNull();
});

it('does not append a negative threshold that others have ordered, unless it comes before the join block', async () => {
  const maker = new BlockMaker(network.signer);
  const genesis = BlockView.fromBytes(maker.next([genesisEnvelope(channelId, healthy)]));
  const { envelope } = await configTransaction(healthy, withNegativeThreshold(healthy), parts);
  const block = BlockView.fromBytes(maker.next([envelope], 1));
  const ledger = await ChannelLedger.create(await openStore(), genesis, null);
  try {
    await expect(ledger.append(block)).rejects.toThrow('negative predicate -1');
    await ledger.append(block, ledger.recordedBundleOf(block));
    expect(ledger.height).toBe(2);
  } finally {
    await ledger.close();
  }
});
