import type { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { decodedOrNull } from '#fabric/protos/protoError.ts';
import { bytesField, listField, textField, wireFields } from '#fabric/protos/wireFields.ts';

/** The definition of a collection that an endorser sends along with private data. Any peer of the channel could have forged it. */

/** The field of `transientstore.TxPvtReadWriteSetWithConfigInfo` that maps chaincodes to their collections. */
export const SENT_DEFINITIONS = 3;

/** Null if it is missing or unreadable. @param configs a serialised `protos.CollectionConfigPackage` */
export function sentDefinition(configs: Uint8Array, collection: string): CollectionConfig | null {
  return decodedOrNull(() => CollectionConfigPackage.fromBytes(configs).byName.get(collection)) ?? null;
}

/** Like `sentDefinition`, for an entry of the transient store. */
export function storedDefinition(entry: Uint8Array, namespace: string, collection: string): CollectionConfig | null {
  const what = 'transientstore.TxPvtReadWriteSetWithConfigInfo';
  const found = decodedOrNull(() =>
    listField(wireFields(entry, what), SENT_DEFINITIONS)
      .map((pair) => wireFields(pair, what))
      .findLast((pair) => textField(pair, 1, what) === namespace),
  );
  return found ? sentDefinition(bytesField(found, 2), collection) : null;
}
