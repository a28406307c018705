import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { checkBftConfig } from '#fabric/channel/bftPolicy.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { Config, ConfigGroup } from '#fabric/channel/configGroup.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { createNetwork } from './createNetwork.ts';
import { addOrderer } from './growth/addOrderer.ts';
import { migrateChannel } from './growth/migrateChannel.ts';
import { consenterChange } from './growth/ordererConfig.ts';
import { removeOrderer } from './growth/removeOrderer.ts';
import type { Layout } from './layout.ts';
import { NetworkFolder } from './networkFolder.ts';
import { allOrderers, consenterProfile, type NetworkOrderer } from './orderers.ts';

const parent = temporaryFolder();
const folder = new NetworkFolder(join(parent.path, 'network'));
const options = { folder, commands: { program: 'none', args: [] } };
const modules = { connect, onProgress: () => {} };
const { signal } = new AbortController();
let layout: Layout;

beforeAll(async () => {
  layout = await createNetwork(
    folder.path,
    `orderers: 4
channels:
  - { name: fixed, consensus: bft, bft: { leaderHeartbeatTimeout: 3s } }
  - { name: rotating, consensus: bft, bft: { leaderRotation: true } }
  - { name: byid, orderById: true }`,
  );
});
afterAll(() => parent.remove());

const bundleOf = (name: string) =>
  ChannelBundle.fromBlock(BlockView.fromBytes(readFileSync(folder.genesisBlock(name))));

it('creates BFT channels with their options, beside a Raft channel', () => {
  expect(bundleOf('fixed').orderer?.consenters.map(({ id }) => id)).toEqual([1, 2, 3, 4]);
  expect(bundleOf('fixed').orderer?.bftOptions()?.toObject()).toMatchObject({
    leaderHeartbeatTimeout: '3s',
    requestComplainTimeout: '20s',
    leaderRotation: 0,
  });
  expect(bundleOf('rotating').orderer?.bftOptions()?.toObject()).toMatchObject({
    leaderRotation: 2,
    decisionsPerLeader: 3,
  });
  expect(bundleOf('byid').orderer?.consensusType).toBe('etcdraft');
  expect(folder.read().channels).toEqual(layout.channels);
  expect(readFileSync(folder.tape('fixed').config, 'utf8')).toContain('# Choose the BFT leader');
});

it.each([
  [3, 'consensus: bft', /needs at least 4 orderers .* has 3\. Set orderers: 4/],
  [4, 'consensus: bft, capabilities: { channel: V2_0 }', /needs the channel capability V3_0/],
  [4, 'consensus: bft, orderById: true', /orderById works with Raft and Kafka/],
  [4, 'consensus: bft, raft: { electionTick: 5 }', /raft has no effect/],
  [4, 'consensus: bft, bft: { decisionsPerLeader: 5 }', /needs leaderRotation: true/],
  [4, 'consensus: bft, bft: { viewChangeTimeout: soon }', /channels \(c\): bft: .*ViewChangeTimeout/],
  [4, 'consensus: bft, bft: { requestComplainTimeout: 1s }', /channels \(c\): bft: .*RequestForwardTimeout/],
  [4, 'consensus: bft, bft: { requestBatchMaxInterval: 30s }', /Set requestBatchMaxInterval below/],
  [4, 'consensus: bft, bft: { leaderHeartbeatCount: 1 }', /Set leaderHeartbeatCount to 2/],
  [4, 'consensus: bft, bft: { requestMaxBytes: 10 }', /above 10 bytes.* Set requestMaxBytes to at least \d{5},/],
  [4, 'consensus: bft, batch: { absoluteMaxBytes: 12000, preferredMaxBytes: 9000 }', /Set batch.absoluteMaxBytes to/],
  [4, 'migratedTo: bft', /Use consensus: bft instead/],
])('refuses a layout with %i orderers and %s', async (orderers, keys, message) => {
  const path = join(parent.path, 'refused');
  await expect(createNetwork(path, `{ orderers: ${orderers}, channels: [{ name: c, ${keys} }] }`)).rejects.toThrow(
    message,
  );
  expect(existsSync(path)).toBe(false);
});

it('updates the block validation policy when the consenters change, and does not reuse a consenter ID', () => {
  const last = consenterProfile(folder, allOrderers(layout)[3] as NetworkOrderer);
  const three = consenterChange(last, false)(bundleOf('fixed').config) as Config;
  const four = consenterChange(last, true, 5)(three) as Config;
  const ids = [three, four].map((config) => {
    checkBftConfig(config.channelGroup as ConfigGroup);
    return ChannelBundle.fromConfig('fixed', config).orderer?.consenters.map(({ id }) => id);
  });
  expect(ids).toEqual([
    [1, 2, 3],
    [1, 2, 3, 5],
  ]);
  expect([consenterChange(last, false)(three), consenterChange(last, true)(four)]).toEqual([null, null]);
});

it.each([
  ['shrink a rotating channel', () => removeOrderer({ ...options, name: 'orderer3' }, modules, signal), /rotates/],
  ['update a rotating channel', () => addOrderer({ ...options, organization: null }, modules, signal), /rotates/],
  ['leave BFT', () => migrateChannel({ ...options, name: 'fixed' }, modules, signal), /no migration from BFT/],
  ['take IDs to BFT', () => migrateChannel({ ...options, name: 'byid', to: 'bft' }, modules, signal), /orders by ID/],
])('refuses to %s, and keeps the layout', async (_, command, message) => {
  await expect(command()).rejects.toThrow(message);
  expect(folder.read()).toEqual(layout);
});

it('refuses to remove the fourth orderer of a BFT channel', async () => {
  const four = new NetworkFolder(join(parent.path, 'four'));
  await createNetwork(four.path, '{ orderers: 4, channels: [{ name: c, consensus: bft }] }');
  const removing = removeOrderer({ ...options, folder: four, name: 'orderer3' }, modules, signal);
  await expect(removing).rejects.toThrow(/at least 4/);
});
