import {
  DEFINITION_FIELDS,
  fieldKey,
  LEGACY_NAMESPACE,
  legacyCollectionsKey,
  metadataKey,
  NAMESPACES,
} from '#fabric/definitions/definitionState.ts';
import { RESERVED_NAMES } from '#fabric/definitions/definitionRules.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import type { NamespaceView, VersionView } from '#fabric/protos/readWriteSetView.ts';
import { hashedKey, hashedNamespace } from '#fabric/state/namespaces.ts';
import type { StateKey } from '#fabric/state/stateReader.ts';
import { writtenKeys } from '#fabric/validation/policies/keyLevelPolicies.ts';

export interface ReadKey extends StateKey {
  readonly version: VersionView | null;
}

export function keysRead(namespaces: readonly NamespaceView[]): ReadKey[] {
  const keys: ReadKey[] = [];
  for (const { namespace, reads, collections } of namespaces) {
    reads.forEach(({ key, version }) => keys.push({ namespace, key, version }));
    for (const collection of collections) {
      const hashed = hashedNamespace(namespace, collection.name);
      collection.reads.forEach(({ keyHash, version }) =>
        keys.push({ namespace: hashed, key: hashedKey(keyHash), version }),
      );
    }
  }
  return keys;
}

export const keysWritten = (namespaces: readonly NamespaceView[]): StateKey[] =>
  namespaces.flatMap((view) => Array.from(writtenKeys(view), ({ stateKey }) => stateKey));

export const holdsDefinitions = (namespace: string): boolean =>
  namespace === LIFECYCLE_NAMESPACE || namespace === LEGACY_NAMESPACE;

/** The keys that a chaincode's rules come from. System chaincodes have theirs from the channel's configuration. */
export function definitionKeys(chaincode: string, hasLifecycle: boolean): StateKey[] {
  if (!hasLifecycle) {
    return RESERVED_NAMES.has(chaincode) ? [] : [{ namespace: LEGACY_NAMESPACE, key: chaincode }];
  }
  const keys = [
    metadataKey(NAMESPACES, chaincode),
    ...DEFINITION_FIELDS.map((one) => fieldKey(NAMESPACES, chaincode, one)),
  ];
  return chaincode === LIFECYCLE_NAMESPACE ? [] : keys.map((key) => ({ namespace: LIFECYCLE_NAMESPACE, key }));
}

/** The keys of a definition that cannot change unless this one does. */
export function keysFixedBy({ namespace, key }: StateKey): string[] {
  if (namespace === LEGACY_NAMESPACE) {
    return [legacyCollectionsKey(key)];
  }
  const chaincode = key.split('/')[2] ?? '';
  return key === fieldKey(NAMESPACES, chaincode, 'Sequence')
    ? definitionKeys(chaincode, true).map((one) => one.key)
    : [];
}
