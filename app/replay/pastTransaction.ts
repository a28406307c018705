import { LEGACY_NAMESPACE } from '#fabric/definitions/definitionState.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import type { ChaincodeInputMessage, SignedProposalMessage } from '#fabric/protos/proposalMessages.ts';
import type { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { readChaincodeEvent } from '#fabric/protos/shimMessages.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { INITIALIZED_KEY } from '#node/endorser/executeChaincode.ts';
import type { KeyVersions } from './keyVersions.ts';
import type { Accesses, Outcome } from './outcome.ts';

/** Where a transaction is in the ledger. */
export interface Place {
  readonly versions: KeyVersions;
  readonly position: number;
  /** The `completeFrom` of `versions` at this transaction. */
  readonly completeFrom: number;
  readonly isValid: boolean;
}

/** What a block says about the endorsement of a transaction. */
export interface PastTransaction extends Place {
  readonly envelope: EnvelopeView;
  readonly chaincode: string;
  readonly input: ChaincodeInputMessage;
  /** Sorted MSP IDs. */
  readonly endorsers: readonly string[];
  readonly hasPrivateData: boolean;
  readonly outcome: Outcome;
}

/** @throws ProtoError */
export function pastTransaction(envelope: EnvelopeView, chaincode: string, place: Place): PastTransaction {
  const { action } = envelope.transaction;
  const { invocation, readWriteSet, response, eventBytes } = action;
  return {
    ...place,
    envelope,
    chaincode,
    input: invocation,
    endorsers: action.endorsers.map(({ mspId }) => mspId).toSorted(),
    hasPrivateData: readWriteSet.namespaces.some(({ collections }) => collections.length > 0),
    outcome: {
      failure: null,
      response: response ?? { status: 0, message: '', payload: new Uint8Array(0) },
      event: eventBytes.length === 0 ? null : readChaincodeEvent(eventBytes),
      accesses: accessesOf(readWriteSet),
    },
  };
}

const isOwn = ({ key }: { readonly key: string }): boolean => key !== INITIALIZED_KEY;

/** By chaincode, without what the peer itself reads and writes: the definition, and whether the chaincode is initialised. */
export function accessesOf({ namespaces }: ReadWriteSetView): ReadonlyMap<string, Accesses> {
  return new Map(
    namespaces
      .filter(({ namespace }) => namespace !== LIFECYCLE_NAMESPACE && namespace !== LEGACY_NAMESPACE)
      .map(({ namespace, reads, writes, rangeQueries, metadataUpdates }) => [
        namespace,
        { reads: reads.filter(isOwn), writes: writes.filter(isOwn), rangeQueries, metadataUpdates },
      ]),
  );
}

/**
 * The proposal, from which chaincode takes the creator and the time. Blocks have neither its signature nor its transient data.
 * @param transient serialised entries of the map
 */
export function proposalOf({ envelope }: PastTransaction, transient?: Uint8Array): SignedProposalMessage {
  const { channelHeader, signatureHeader } = envelope.payload.header!;
  const payload = envelope.transaction.action.payload.chaincodeProposalPayload;
  const proposalBytes = new WireWriter(channelHeader.length + signatureHeader.length + payload.length + 32)
    .message(1, (header) => header.bytes(1, channelHeader).bytes(2, signatureHeader))
    .bytes(2, transient === undefined ? payload : Buffer.concat([payload, transient]))
    .finish();
  return { proposalBytes, signature: new Uint8Array(0) };
}
