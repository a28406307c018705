import { msp } from '@hyperledger/fabric-protos';
import { readMspConfig } from '#fabric/msp/mspDefinition.ts';
import { X509Msp } from '#fabric/msp/x509Msp.ts';
import type { ConfigGroupNode } from '#fabric/protos/configTree.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { type RecordedSet, type VERSIONS, vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { MspManager } from '#fabric/msp/mspManager.ts';
import { mspVersionOf } from '#fabric/msp/mspVersion.ts';

/** The channel of a recorded network, as defined by the latest configuration at a given block. */
export interface RecordedChannel {
  readonly msps: MspManager;
  readonly root: ConfigGroupNode;
}

/** MSP configurations in the groups of organisations. */
export function mspConfigs(root: ConfigGroupNode): readonly msp.MSPConfig[] {
  return ['Application', 'Orderer'].flatMap((section) =>
    Array.from(root.groups.get(section)?.groups.values() ?? [], ({ values }) =>
      decodeMessage(msp.MSPConfig, values.get('MSP') as Uint8Array, 'msp.MSPConfig'),
    ),
  );
}

export function channelOf(block: BlockView): RecordedChannel {
  const config = (block.envelopes[0] as NonNullable<(typeof block.envelopes)[0]>).config;
  const version = mspVersionOf(config.capabilities.channel);
  const msps = mspConfigs(config.root).map((one) => new X509Msp(readMspConfig(one), version));
  return { msps: new MspManager(msps), root: config.root };
}

/** Returns the channel as its genesis block defines it. */
export function vendoredChannel(version: (typeof VERSIONS)[number]): RecordedChannel {
  const [genesis] = vendoredBlocks(version).blocks;
  return channelOf(BlockView.fromBytes((genesis as NonNullable<typeof genesis>).bytes));
}

/** Yields every block with the configuration that applied to it. */
export function* blocksWithChannel({
  blocks,
}: RecordedSet): Generator<{ readonly block: BlockView; readonly channel: RecordedChannel }> {
  let channel: RecordedChannel | undefined;
  for (const { bytes } of blocks) {
    const block = BlockView.fromBytes(bytes);
    if (channel !== undefined) {
      yield { block, channel };
    }
    if (block.envelopes[0]?.channelHeader.typeName === 'CONFIG') {
      channel = channelOf(block);
    }
  }
}
