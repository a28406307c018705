import type { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { isMember } from '#fabric/definitions/collectionMembers.ts';
import { DEFINITION_FIELDS, fieldKey, metadataKey, NAMESPACES } from '#fabric/definitions/definitionState.ts';
import type { MspManager } from '#fabric/msp/mspManager.ts';
import type { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import { implicitOwner } from '#base/implicitCollections.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import type { SignedProposalMessage } from '#fabric/protos/proposalMessages.ts';
import { stateDataBytes } from '#fabric/protos/stateDataMessage.ts';
import { readHeader, readProposal, readSignatureHeader } from '#fabric/protos/transactionMessages.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import type { ChaincodeInvocation } from '../chaincodeSupport.ts';

export interface CollectionPermission {
  readonly read: boolean;
  readonly write: boolean;
}

const EVERYTHING: CollectionPermission = { read: true, write: true };

/**
 * Access of a proposal's creator to a collection, from the definition's `memberOnlyRead`, `memberOnlyWrite` and members
 * (core/common/privdata/store.go).
 *
 * Reads the definition through the transaction's simulator, field by field as a Go peer does. These reads are part of the endorsed read
 * set, which has to be the same on every peer.
 * @throws ChaincodeError `protocol` if the collection does not exist; ProtoError
 */
export async function collectionPermission(
  invocation: ChaincodeInvocation,
  simulator: TxSimulator,
  collection: string,
  mspManager: MspManager,
): Promise<CollectionPermission> {
  const config = await findCollection(invocation.name, collection, simulator);
  if (config === 'implicit') {
    return EVERYTHING;
  }
  if (config === null) {
    const name = `${invocation.channelId}/${invocation.name}/${collection}`;
    throw new ChaincodeError('protocol', `collection ${name} could not be found`);
  }
  const { memberOnlyRead, memberOnlyWrite } = config;
  const isOpen = !memberOnlyRead && !memberOnlyWrite;
  if (isOpen || (await isMember(config, signedDataOf(invocation.signedProposal), mspManager))) {
    return EVERYTHING;
  }
  return { read: !memberOnlyRead, write: !memberOnlyWrite };
}

/**
 * Reads a chaincode's definition into the read set, as a Go peer does before any use of a collection.
 * @returns null without a definition
 */
export async function readDefinition(
  chaincode: string,
  simulator: TxSimulator,
): Promise<{ readonly collections: Uint8Array | null } | null> {
  if ((await simulator.getState(LIFECYCLE_NAMESPACE, metadataKey(NAMESPACES, chaincode))) === null) {
    return null;
  }
  let collections: Uint8Array | null = null;
  for (const field of DEFINITION_FIELDS) {
    const value = await simulator.getState(LIFECYCLE_NAMESPACE, fieldKey(NAMESPACES, chaincode, field));
    collections = field === 'Collections' ? value : collections;
  }
  return { collections };
}

async function findCollection(
  chaincode: string,
  collection: string,
  simulator: TxSimulator,
): Promise<CollectionConfig | 'implicit' | null> {
  const definition = await readDefinition(chaincode, simulator);
  if (definition === null) {
    return null;
  }
  const bytes = definition.collections;
  if (implicitOwner(collection) !== null) {
    return 'implicit';
  }
  return bytes === null
    ? null
    : (CollectionConfigPackage.fromBytes(stateDataBytes(bytes)).byName.get(collection) ?? null);
}

/** The proposal as its creator signed it. */
function signedDataOf({ proposalBytes: data, signature }: SignedProposalMessage): SignedData {
  const { signatureHeader } = readHeader(readProposal(data).header);
  return { data, identity: readSignatureHeader(signatureHeader).creator, signature };
}
