import { type Dialect, txIdIn } from '#fabric/protos/blockDialect.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { catching } from '#base/tryOr.ts';

/**
 * Whether an envelope is the transaction with this ID, and does not only claim the ID. Any member can get an envelope with another's ID
 * into a block: with its own signature, or by submitting the other's signed proposal as an envelope.
 * @param isAccepted it has passed the checks of form and signature, or is in block 0, which nobody signs
 */
export function ownsId(envelope: EnvelopeView, txId: string, isAccepted: boolean, dialect: Dialect): boolean {
  // FTL names an envelope without a usable ID after its position.
  if (claimedId(envelope) !== txId) {
    return true;
  }
  // Fabric does not check the ID of a configuration transaction.
  return isAccepted && decoded(() => txIdIn(dialect, envelope)) === txId;
}

const claimedId = (envelope: EnvelopeView): string | null => decoded(() => envelope.channelHeader.txId);

function decoded(read: () => string | null): string | null {
  return catching(ProtoError, read, null);
}
