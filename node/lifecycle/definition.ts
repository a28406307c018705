import { peer } from '@hyperledger/fabric-protos';
import { hex } from '#base/bytes.ts';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { DEFINITION_TYPE, fieldKey, NAMESPACES } from '#fabric/definitions/definitionState.ts';
import { readEndorsementInfo, readValidationInfo } from '#fabric/protos/definitionMessages.ts';
import { during, LifecycleError } from '#fabric/definitions/lifecycleError.ts';
import type { ReadableState } from './lifecycleState.ts';
import { readInt64, readBytes, readMetadata, readString, requireType, type Structure } from './stateSerializer.ts';

const { ChaincodeEndorsementInfo, ChaincodeValidationInfo } = peer.lifecycle;

/** Namespace in which an organisation stores the package that runs a chaincode. */
export const CHAINCODE_SOURCES = 'chaincode-sources';
/** Go's type names, which are part of the state. */
export const PARAMETERS_TYPE = 'ChaincodeParameters';
export const LOCAL_PACKAGE_TYPE = 'ChaincodeLocalPackage';

/** An organisation's approval. */
export interface Approval {
  readonly name: string;
  readonly definition: ChaincodeDefinition;
  /** Empty if it was approved without a package. */
  readonly packageId: string;
}

/** Name under which an organisation's approval is stored. */
export function approvalName(name: string, sequence: number): string {
  return `${name}#${sequence}`;
}

/** The stored form of an approval. Its name contains the sequence. */
export function parametersStructure(definition: ChaincodeDefinition): Structure {
  return { type: PARAMETERS_TYPE, fields: parameterFields(definition) };
}

export function definitionStructure(definition: ChaincodeDefinition): Structure {
  return {
    type: DEFINITION_TYPE,
    fields: [['Sequence', { int64: definition.sequence }], ...parameterFields(definition)],
  };
}

export function localPackageStructure(packageId: string): Structure {
  return { type: LOCAL_PACKAGE_TYPE, fields: [['PackageID', { string: packageId }]] };
}

function parameterFields(definition: ChaincodeDefinition): Structure['fields'] {
  const endorsement = new ChaincodeEndorsementInfo();
  endorsement.setVersion(definition.version);
  endorsement.setInitRequired(definition.initRequired);
  endorsement.setEndorsementPlugin(definition.endorsementPlugin);
  const validation = new ChaincodeValidationInfo();
  validation.setValidationPlugin(definition.validationPlugin);
  validation.setValidationParameter(definition.validationParameter);
  return [
    ['EndorsementInfo', { bytes: endorsement.serializeBinary() }],
    ['ValidationInfo', { bytes: validation.serializeBinary() }],
    ['Collections', { bytes: definition.collections.serialize() }],
  ];
}

/** Reads all fields except the sequence. @param name name of a chaincode or an approval @throws LifecycleError */
async function readParameters(name: string, state: ReadableState): Promise<Omit<ChaincodeDefinition, 'sequence'>> {
  return {
    ...(await readBytes(readEndorsementInfo, fieldKey(NAMESPACES, name, 'EndorsementInfo'), state)),
    ...(await readBytes(readValidationInfo, fieldKey(NAMESPACES, name, 'ValidationInfo'), state)),
    collections: await readBytes(
      (bytes) => CollectionConfigPackage.fromBytes(bytes),
      fieldKey(NAMESPACES, name, 'Collections'),
      state,
    ),
  };
}

/** Sequence of the committed definition; 0 if there is none. @throws LifecycleError */
export function currentSequence(name: string, state: ReadableState): Promise<number> {
  return readInt64(fieldKey(NAMESPACES, name, 'Sequence'), state);
}

/** Reads a definition whose metadata have already been read. @throws LifecycleError */
export async function readDefinition(
  name: string,
  metadata: peer.lifecycle.StateMetadata,
  state: ReadableState,
): Promise<ChaincodeDefinition> {
  requireType(DEFINITION_TYPE, metadata);
  const sequence = await currentSequence(name, state);
  return { sequence, ...(await readParameters(name, state)) };
}

/** Reads a definition as a Go peer does for a commit; null for a name without one. @throws LifecycleError */
export async function findDefinition(name: string, state: ReadableState): Promise<ChaincodeDefinition | null> {
  const metadata = await during(`could not deserialize metadata for chaincode ${name}`, () =>
    readMetadata(NAMESPACES, name, state),
  );
  if (metadata === null) {
    return null;
  }
  if (metadata.getDatatype() !== DEFINITION_TYPE) {
    throw new LifecycleError('state', `not a chaincode type: ${metadata.getDatatype()}`);
  }
  return during(`could not deserialize chaincode definition for chaincode ${name}`, () =>
    readDefinition(name, metadata, state),
  );
}

/** Reads the definition that an organisation approved. @throws LifecycleError */
export async function readApproval(
  name: string,
  sequence: number,
  metadata: peer.lifecycle.StateMetadata,
  state: ReadableState,
): Promise<ChaincodeDefinition> {
  requireType(PARAMETERS_TYPE, metadata);
  return { sequence, ...(await readParameters(approvalName(name, sequence), state)) };
}

/** Reads the package ID of an approval; empty if it has none. @param name name of the approval @throws LifecycleError */
export async function readLocalPackage(
  name: string,
  metadata: peer.lifecycle.StateMetadata,
  state: ReadableState,
): Promise<string> {
  requireType(LOCAL_PACKAGE_TYPE, metadata);
  return readString(fieldKey(CHAINCODE_SOURCES, name, 'PackageID'), state);
}

/** The first difference between two definitions, except the sequence, in Fabric's words; null if they are equal. */
export function difference(expected: ChaincodeDefinition, passed: ChaincodeDefinition): string | null {
  const texts = [
    ['Version', expected.version, passed.version],
    ['EndorsementPlugin', expected.endorsementPlugin, passed.endorsementPlugin],
    ['InitRequired', String(expected.initRequired), String(passed.initRequired)],
    ['ValidationPlugin', expected.validationPlugin, passed.validationPlugin],
    ['ValidationParameter', hex(expected.validationParameter), hex(passed.validationParameter)],
  ] as const;
  for (const [what, one, other] of texts) {
    if (one !== other) {
      return `expected ${what} '${one}' does not match passed ${what} '${other}'`;
    }
  }
  const [one, other] = [expected.collections.serialize(), passed.collections.serialize()];
  return Buffer.compare(one, other) === 0 ? null : 'Collections do not match';
}
