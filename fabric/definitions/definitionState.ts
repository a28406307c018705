/**
 * State layout (Fabric, core/chaincode/lifecycle `Serializer`): `_lifecycle` has a `lifecycle.StateData` per field at
 * `namespaces/fields/<chaincode>/<field>`, and the type name at `namespaces/metadata/<chaincode>`.
 */

/** Key prefix of definitions and approvals. */
export const NAMESPACES = 'namespaces';
/** Go's name of the structure. */
export const DEFINITION_TYPE = 'ChaincodeDefinition';
/** In the order in which Go reads them. */
export const DEFINITION_FIELDS = ['Sequence', 'EndorsementInfo', 'ValidationInfo', 'Collections'] as const;

/** Where chaincodes were defined before the lifecycle of 2.0; a channel that was upgraded keeps them there. */
export const LEGACY_NAMESPACE = 'lscc';

/** Key of a chaincode's `protos.CollectionConfigPackage` in `lscc`. Its definition has the chaincode's name as key. */
export function legacyCollectionsKey(name: string): string {
  return `${name}~collection`;
}

/** Key of a structure's type and list of fields. */
export function metadataKey(namespace: string, name: string): string {
  return `${namespace}/metadata/${name}`;
}

export function fieldKey(namespace: string, name: string, field: string): string {
  return `${namespace}/fields/${name}/${field}`;
}
