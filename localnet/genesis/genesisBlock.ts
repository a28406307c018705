import { hash } from 'node:crypto';
import { common } from '@hyperledger/fabric-protos';
import { textOfError } from '#base/errorText.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { checkChannelId } from '#fabric/channel/configElements.ts';
import { encodeConfigEnvelope } from '#fabric/channel/configUpdate.ts';
import { channelHeader } from '#fabric/client/channelHeader.ts';
import { encodePayload, encodeSignatureHeader, newNonce } from '#fabric/client/envelope.ts';
import { encodeBlock } from '#fabric/protos/blockEncoder.ts';
import { NetworkError } from '../networkError.ts';
import { channelGroup } from './channelGroup.ts';
import type { ChannelProfile } from './channelProfile.ts';

const NOTHING = new Uint8Array(0);
/** The header version of genesis blocks (Fabric, `common/genesis`). */
const HEADER_VERSION = 1;

export interface GenesisOptions {
  readonly now?: Date;
  /** 24 bytes. */
  readonly nonce?: Uint8Array;
}

/**
 * Creates the genesis block of a new channel, like `configtxgen -outputBlock`. Keep the block, because another one from the same profile
 * has a different nonce and hash.
 * @returns a serialised `common.Block`
 * @throws NetworkError `bad_layout` if nodes would reject the configuration
 */
export function genesisBlock(profile: ChannelProfile, options: GenesisOptions = {}): Uint8Array {
  const { channelId } = profile;
  try {
    checkChannelId(channelId);
    const config = encodeConfigEnvelope({
      config: { sequence: 0, channelGroup: channelGroup(profile), unknown: NOTHING },
      lastUpdate: null,
    });
    // Validate the configuration like a node.
    ChannelBundle.fromConfigEnvelope(channelId, config);
    return genesisBlockOf(channelId, config, options);
  } catch (cause) {
    const reason = textOfError(cause);
    throw new NetworkError('bad_layout', `invalid configuration for channel ${channelId}: ${reason}`, { cause });
  }
}

/**
 * Wraps a configuration in a block.
 * @param config serialised `common.ConfigEnvelope`
 */
function genesisBlockOf(channelId: string, config: Uint8Array, options: GenesisOptions): Uint8Array {
  const nonce = options.nonce ?? newNonce();
  const now = options.now ?? new Date();
  // The block has no creator, so the transaction ID only depends on the nonce.
  const txId = hash('sha256', nonce, 'hex');
  const type = common.HeaderType.CONFIG;
  const header = channelHeader({ type, version: HEADER_VERSION, channelId, txId, now });
  const envelope = new common.Envelope();
  envelope.setPayload(encodePayload(header, encodeSignatureHeader(NOTHING, nonce), config));
  const data = envelope.serializeBinary();
  return encodeBlock({
    number: 0,
    previousHash: NOTHING,
    dataHash: hash('sha256', data, 'buffer'),
    data: [data],
    metadata: [emptySignatures(), NOTHING, NOTHING, NOTHING, NOTHING],
  });
}

/** The signature metadata, without signatures because orderers only sign from block 1 on. */
function emptySignatures(): Uint8Array {
  const value = new common.OrdererBlockMetadata();
  value.setLastConfig(new common.LastConfig());
  const metadata = new common.Metadata();
  metadata.setValue(value.serializeBinary());
  return metadata.serializeBinary();
}
