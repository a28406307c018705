import { common } from '@hyperledger/fabric-protos';
import { expect, it } from 'vitest';
import type { ConfigGroup } from '#fabric/channel/configGroup.ts';
import { encodeBlock } from '#fabric/protos/blockEncoder.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { signedEnvelope } from '#test/kit/blocks/signedBlocks.ts';
import { genesisEnvelope } from '#test/kit/channel/signedChannel.ts';
import { bundleOf, genesisBlock, OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { lastConfigOf } from '../blockWriter.ts';
import { readJoinBlock, readUpdateEnvelope } from './joinBlock.ts';

const network = new OrdererNetwork();
const genesis = network.genesis();
const NOTHING = new Uint8Array(0);

const messageOf = (read: () => unknown): string => {
  try {
    read();
    return 'none';
  } catch (error) {
    return (error as Error).message;
  }
};

function headerOf(type: number, channelId: string): Uint8Array {
  const header = new common.ChannelHeader();
  header.setType(type);
  header.setChannelId(channelId);
  return header.serializeBinary();
}
const withHeader = (header: Uint8Array): Uint8Array => signedEnvelope(header, NOTHING, NOTHING, network.org1.client);
const { CONFIG, CONFIG_UPDATE, MESSAGE } = common.HeaderType;

function changed(parts: Partial<Parameters<typeof encodeBlock>[0]>): Uint8Array {
  const { number, previousHash, dataHash, data, metadata } = genesis;
  return encodeBlock({ number, previousHash, dataHash, data, metadata, ...parts });
}

function withoutGroup(name: string): Uint8Array {
  const config = network.config();
  const root = config.channelGroup as ConfigGroup;
  const groups = new Map([...root.groups].filter(([group]) => group !== name));
  return genesisBlock(genesisEnvelope('mychannel', { ...config, channelGroup: { ...root, groups } })).bytes;
}

// Fabric, orderer/common/channelparticipation/validator.go, `ValidateJoinBlock`.
it.each<readonly [what: string, bytes: Uint8Array, message: string]>([
  ['nothing wrong', genesis.bytes, 'none'],
  ['no block', Uint8Array.of(255), 'cannot unmarshal file part config-block into a block'],
  ['no bytes', new Uint8Array(0), 'invalid join block: block is not a config block'],
  ['no transaction', changed({ data: [] }), 'invalid join block: block is not a config block'],
  ['no configuration', changed({ data: [network.transaction()] }), 'invalid join block: block is not a config block'],
  ['no header', changed({ data: [Uint8Array.of(0x0a, 0)] }), 'invalid join block: block is not a config block'],
  ['no metadata', changed({ metadata: [] }), 'invalid join block: invalid block: does not have metadata'],
  ['another hash', changed({ dataHash: NOTHING }), 'Header.DataHash is different from Hash(block.Data)'],
  ['no peers', withoutGroup('Application'), 'invalid join block: invalid config: must contain application config'],
])('validates a join block: %s', (_what, bytes, message) => {
  expect(messageOf(() => readJoinBlock(bytes))).toContain(message);
});

// The cases follow `ValidateUpdateConfigEnvelope` in Fabric's channelparticipation/validator.go.
it.each<readonly [what: string, bytes: Uint8Array, message: string]>([
  ['no envelope', Uint8Array.of(255), 'cannot unmarshal file part config-update-envelope into an envelope'],
  ['no header', Uint8Array.of(0x0a, 2, 0x12, 0), 'invalid config update envelope: bad header'],
  ['a payload that is none', Uint8Array.of(0x0a, 1, 255), 'invalid config update envelope: bad payload'],
  ['another type', withHeader(headerOf(CONFIG, 'mychannel')), 'invalid config update envelope: bad type'],
  ['a message', withHeader(headerOf(MESSAGE, 'mychannel')), 'invalid config update envelope: bad type'],
  ['no channel', withHeader(headerOf(CONFIG_UPDATE, '')), 'invalid config update envelope: empty channel id'],
])('refuses an invalid update envelope: %s', (_what, bytes, message) => {
  expect(messageOf(() => readUpdateEnvelope(bytes))).toContain(message);
});

it('reads the channel ID from an update', async () => {
  const update = await network.update(bundleOf(genesis), { maxMessageCount: 3 });
  expect(readUpdateEnvelope(update).channelId).toBe('mychannel');
});

const later = (metadata: readonly Uint8Array[]) => BlockView.fromBytes(changed({ number: 5, metadata }));

it('reads the number of the last configuration block, and fails if a later block does not name it', () => {
  expect(lastConfigOf(genesis)).toBe(0);
  expect(messageOf(() => lastConfigOf(later([NOTHING])))).toBe(
    'block 5 does not reference the last configuration block',
  );
  expect(messageOf(() => lastConfigOf(later([Uint8Array.of(255)])))).toContain('cannot decode the metadata of block 5');
});
