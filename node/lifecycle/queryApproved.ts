import type { peer } from '@hyperledger/fabric-protos';
import { NAMESPACES } from '#fabric/definitions/definitionState.ts';
import {
  type Approval,
  approvalName,
  CHAINCODE_SOURCES,
  currentSequence,
  LOCAL_PACKAGE_TYPE,
  PARAMETERS_TYPE,
  readApproval,
  readLocalPackage,
} from './definition.ts';
import { during, LifecycleError, refuse } from '#fabric/definitions/lifecycleError.ts';
import type { RangeableState, ReadableState } from './lifecycleState.ts';
import { readAllMetadata, readMetadata } from './stateSerializer.ts';

/**
 * Returns this organisation's approval.
 * @param sequence 0: the next definition if it is approved, otherwise the committed one
 * @throws LifecycleError
 */
export async function queryApproved(
  name: string,
  sequence: number,
  { channelId, publicState, own }: { channelId: string; publicState: ReadableState; own: ReadableState },
): Promise<Approval> {
  let wanted = sequence;
  if (wanted === 0) {
    wanted = await during('could not get current sequence', () => currentSequence(name, publicState));
    const next = await during(`could not deserialize namespace metadata for next sequence ${wanted + 1}`, () =>
      readMetadata(NAMESPACES, approvalName(name, wanted + 1), own),
    );
    if (next !== null) {
      wanted++;
    }
  }
  const privateName = approvalName(name, wanted);
  const metadata = await during(`could not deserialize namespace metadata for ${privateName}`, () =>
    readMetadata(NAMESPACES, privateName, own),
  );
  if (metadata === null) {
    refuse(
      `could not fetch approved chaincode definition (name: '${name}', sequence: '${wanted}') on channel '${channelId}'`,
    );
  }
  return readApproved(name, wanted, metadata, own);
}

/** All approvals of this organisation in the channel, sorted by name and sequence. @throws LifecycleError */
export async function queryAllApproved(channelId: string, own: RangeableState): Promise<readonly Approval[]> {
  const all = await during('could not fetch metadatas', () => readAllMetadata(NAMESPACES, own));
  const approved: Approval[] = [];
  for (const [privateName, metadata] of all) {
    const { name, sequence } = nameAndSequence(privateName);
    const approval = await during(
      `could not fetch approved chaincode definition (name: '${name}', sequence: '${sequence}') on channel '${channelId}'`,
      () => readApproved(name, sequence, metadata, own),
    );
    approved.push(approval);
  }
  return approved;
}

async function readApproved(
  name: string,
  sequence: number,
  metadata: peer.lifecycle.StateMetadata,
  own: ReadableState,
): Promise<Approval> {
  const privateName = approvalName(name, sequence);
  if (metadata.getDatatype() !== PARAMETERS_TYPE) {
    throw new LifecycleError('state', `not a chaincode parameters type: ${metadata.getDatatype()}`);
  }
  const definition = await during(`could not deserialize chaincode parameters for ${privateName}`, () =>
    readApproval(name, sequence, metadata, own),
  );
  const source = await during(`could not deserialize chaincode-source metadata for ${privateName}`, () =>
    readMetadata(CHAINCODE_SOURCES, privateName, own),
  );
  if (source === null) {
    throw new LifecycleError('state', `could not fetch chaincode-source metadata for ${privateName}`);
  }
  if (source.getDatatype() !== LOCAL_PACKAGE_TYPE) {
    throw new LifecycleError('state', `not a chaincode local package type: ${source.getDatatype()}`);
  }
  const packageId = await during(`could not deserialize chaincode package for ${privateName}`, () =>
    readLocalPackage(privateName, source, own),
  );
  return { name, definition, packageId };
}

function nameAndSequence(privateName: string): { name: string; sequence: number } {
  const [name = '', sequence = '', ...more] = privateName.split('#');
  if (more.length > 0 || !/^\d{1,15}$/.test(sequence)) {
    throw new LifecycleError(
      'state',
      `could not extract chaincode name and sequence number from metadata: ${privateName}: invalid private name format: ${privateName}`,
    );
  }
  return { name, sequence: Number(sequence) };
}
