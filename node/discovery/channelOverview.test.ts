import { msp } from '@hyperledger/fabric-protos';
import { expect, it } from 'vitest';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { VERSIONS, vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { mspConfigs, vendoredChannel } from '#test/kit/channel/recordedChannel.ts';
import { OwnChannel } from '#test/kit/channel/ownChannel.ts';
import { channelOverview } from './channelOverview.ts';

const hex = (configs: Iterable<Uint8Array>) =>
  Array.from(configs, (one) => Buffer.from(one).toString('hex')).toSorted();

it.each(VERSIONS)('returns the MSPs and orderers of the recorded network %s', (version) => {
  const [genesis] = vendoredBlocks(version).blocks;
  const overview = channelOverview(ChannelBundle.fromBlock(BlockView.fromBytes(genesis?.bytes as Uint8Array)));
  const configured = mspConfigs(vendoredChannel(version).root).map((config) => config.getConfig_asU8());
  expect(hex(overview?.msps.values() ?? [])).toEqual(hex(configured));
  for (const [mspId, config] of overview?.msps ?? []) {
    expect(msp.FabricMSPConfig.deserializeBinary(config).getName()).toBe(mspId);
  }
  expect([...(overview?.orderers.keys() ?? [])]).toEqual(['OrdererMSP']);
  expect(overview?.orderers.get('OrdererMSP')).toContainEqual({ host: expect.any(String), port: 7050 });
});

const endpoints = (edit: ConstructorParameters<typeof OwnChannel>[0]) =>
  Object.fromEntries(channelOverview(new OwnChannel(edit).bundle)?.orderers ?? []);

it('uses the channel endpoints for organisations that have none, and skips invalid endpoints', () => {
  const own = endpoints(({ channel_group: root }) => {
    root.groups.Orderer.groups.OrdererOrg.values.Endpoints.value.addresses = ['[::1]:7050', 'orderer', 'b:7051'];
  });
  expect(own).toEqual({
    OrdererMSP: [
      { host: '::1', port: 7050 },
      { host: 'b', port: 7051 },
    ],
  });
});
