import { common } from '@hyperledger/fabric-protos';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { decodeConfigUpdate, updateOfEnvelope } from '#fabric/channel/configUpdate.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { OrdererError, rejected, asOrdererError, rejecting } from '#fabric/ordering/ordererError.ts';

/**
 * Validates a block for joining a channel: it must contain a complete configuration with peers in it (Fabric,
 * `channelparticipation.ValidateJoinBlock`).
 * @throws OrdererError `bad_join_block`
 */
export function readJoinBlock(bytes: Uint8Array): { readonly channelId: string; readonly block: BlockView } {
  let block: BlockView;
  try {
    block = BlockView.fromBytes(bytes);
  } catch (cause) {
    // Go decodes a block without a header, such as an empty file.
    if (cause instanceof ProtoError && cause.code === 'missing') {
      throw bad('invalid join block: block is not a config block', cause);
    }
    throw bad(`cannot unmarshal file part config-block into a block: ${messageOf(cause)}`, cause);
  }
  return { channelId: channelOf(block), block };
}

function channelOf(block: BlockView): string {
  const context = 'invalid join block';
  const [envelope] = block.envelopes;
  if (envelope === undefined || !isConfigBlock(block)) {
    throw bad(`${context}: block is not a config block`);
  }
  if (block.metadata.length === 0) {
    throw bad(`${context}: invalid block: does not have metadata`);
  }
  if (!block.dataHashMatches) {
    throw bad(`${context}: invalid block: Header.DataHash is different from Hash(block.Data)`);
  }
  let bundle: ChannelBundle;
  try {
    bundle = ChannelBundle.fromEnvelope(envelope);
    bundle.requireAccepted();
  } catch (error) {
    const cause = asOrdererError(error);
    throw bad(`${context}: ${cause.message}`, cause);
  }
  if (bundle.consortiums !== null) {
    throw bad(`${context}: invalid config: contains consortiums: system channel not supported`);
  }
  if (bundle.application === null) {
    throw bad(`${context}: invalid config: must contain application config`);
  }
  return bundle.channelId;
}

/**
 * Reads an update of a channel's configuration from a serialised envelope.
 * @throws OrdererError `config_rejected`
 */
export function readUpdateEnvelope(bytes: Uint8Array): {
  readonly channelId: string;
  readonly envelope: EnvelopeView;
} {
  const envelope = EnvelopeView.fromBytes(bytes);
  const context = 'invalid config update envelope';
  try {
    void envelope.payloadBytes;
  } catch (cause) {
    const part = 'cannot unmarshal file part config-update-envelope into an envelope';
    throw rejected(`${part}: ${messageOf(cause)}`, cause);
  }
  const refuse = (detail: string, cause?: unknown): OrdererError => rejected(`${context}: ${detail}`, cause);
  try {
    const { type, channel } = envelope.channelHeader;
    if (type !== common.HeaderType.CONFIG_UPDATE) {
      throw refuse('bad type');
    }
    if (channel === '') {
      throw refuse('empty channel id');
    }
  } catch (cause) {
    throw cause instanceof ProtoError ? refuse(cause.code === 'missing' ? 'bad header' : 'bad payload', cause) : cause;
  }
  const { channelId } = rejecting(context, () => decodeConfigUpdate(updateOfEnvelope(bytes).configUpdate));
  return { channelId, envelope };
}

function bad(message: string, cause?: unknown): OrdererError {
  return new OrdererError('bad_join_block', message, { cause });
}

function messageOf(error: unknown): string {
  if (error instanceof ProtoError) {
    return error.message;
  }
  throw error;
}
