import { catching } from '#base/tryOr.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';

/**
 * The transaction ID that a block store indexes: the ID in the header, or else the ID computed from creator and nonce, or an empty ID if
 * the envelope is malformed. This matches Fabric's `GetOrComputeTxIDFromEnvelope`, and snapshots list the same IDs.
 */
export function txIdOf(envelope: EnvelopeView): string {
  return catching(ProtoError, () => envelope.channelHeader.txId || envelope.computedTxId, '');
}
