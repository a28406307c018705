import { fieldKey, LEGACY_NAMESPACE, legacyCollectionsKey, NAMESPACES } from '#fabric/definitions/definitionState.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { stateDataBytes } from '#fabric/protos/stateDataMessage.ts';
import type { MvccResult } from '#fabric/validation/mvcc/mvcc.ts';
import type { CollectionConfigInfo, CollectionHistory } from './privateData/collectionHistory.ts';
import type { BlockToLive } from '#fabric/privateData/privateData.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';

/** Every committed definition writes its sequence, even if other fields do not change. */
const SEQUENCE_KEY = /^namespaces\/fields\/([^/]+)\/Sequence$/;

/** The collections of every chaincode definition that a block commits. @param state as of the block before */
export async function definedCollections(
  block: number,
  { updates }: MvccResult,
  state: StateReader,
): Promise<readonly CollectionConfigInfo[]> {
  const after = async (namespace: string, key: string): Promise<Uint8Array | null> => {
    const update = updates.public.get(namespace)?.get(key);
    return (update === undefined ? await state.get(namespace, key) : update)?.value ?? null;
  };
  const found: CollectionConfigInfo[] = [];
  for (const key of updates.public.get(LIFECYCLE_NAMESPACE)?.keys() ?? []) {
    const chaincode = SEQUENCE_KEY.exec(key)?.[1];
    if (chaincode === undefined) {
      continue;
    }
    const value = await after(LIFECYCLE_NAMESPACE, fieldKey(NAMESPACES, chaincode, 'Collections'));
    if (value !== null) {
      found.push({ chaincode, block, collections: stateDataBytes(value) });
    }
  }
  // An instantiation or upgrade writes the chaincode's name. If it writes no collections, the collections of the previous version remain.
  for (const [chaincode, { value }] of updates.public.get(LEGACY_NAMESPACE) ?? []) {
    const collections = value === null ? null : await after(LEGACY_NAMESPACE, legacyCollectionsKey(chaincode));
    if (collections !== null) {
      found.push({ chaincode, block, collections });
    }
  }
  return found;
}

/** The `blockToLive` of a collection in its latest definition. Implicit collections of organisations never expire. */
export function blockToLiveBy(history: CollectionHistory): BlockToLive {
  return async (namespace, collection) => {
    const config = await history.collectionBefore(Number.MAX_SAFE_INTEGER, namespace, collection);
    return config?.blockToLive ?? 0;
  };
}
