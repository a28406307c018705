import { compareHeights, type Height, sameHeight } from '#fabric/state/height.ts';
import { hashedKey, hashedNamespace } from '#fabric/state/namespaces.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import { decodeWrites } from './privateDataEntries.ts';
import { sha256 } from '#base/sha256.ts';

interface LateWrite {
  readonly namespace: string;
  readonly collection: string;
  readonly key: string;
  readonly keyHash: string;
  /** Null for a delete. */
  readonly value: Uint8Array | null;
  readonly version: Height;
}

/**
 * Computes the state updates for private data that arrives after its block was committed. Writes that a later transaction replaced are left
 * out (Fabric, txmgr `RemoveStaleAndCommitPvtDataOfOldBlocks`).
 * @param found data of valid transactions
 * @throws PrivateDataError `malformed`, StateError
 */
export async function lateUpdates(
  found: readonly { readonly block: number; readonly data: readonly TxPrivateData[] }[],
  state: StateReader,
): Promise<StateUpdates> {
  const updates = new StateUpdates();
  const writes = latestWrites(found);
  const committed = await state.getMany(
    writes.map(({ namespace, collection, keyHash }) => ({
      namespace: hashedNamespace(namespace, collection),
      key: keyHash,
    })),
  );
  for (const [index, { namespace, collection, key, value, version }] of writes.entries()) {
    const hashed = committed[index] ?? null;
    if (hashed === null) {
      // The key was deleted, purged, or has expired.
      if (value === null) {
        updates.putPrivate(namespace, collection, key, { value, metadata: null, version });
      }
      continue;
    }
    // A later transaction that only changed the key's metadata has raised the version of an equal value.
    const isCurrent =
      sameHeight(hashed.version, version) ||
      (value !== null &&
        Buffer.compare(hashed.value, sha256(value)) === 0 &&
        compareHeights(hashed.version, version) > 0);
    if (isCurrent) {
      updates.putPrivate(namespace, collection, key, { value, metadata: null, version: hashed.version });
    }
  }
  return updates;
}

/** The last write of each key. */
function latestWrites(
  found: readonly { readonly block: number; readonly data: readonly TxPrivateData[] }[],
): readonly LateWrite[] {
  const latest = new Map<string, LateWrite>();
  for (const { block, data } of found) {
    for (const { tx, collections } of data) {
      const version = { block, tx };
      for (const { namespace, collection, rwset } of collections) {
        for (const write of decodeWrites(rwset).getWritesList()) {
          const key = write.getKey();
          const name = JSON.stringify([namespace, collection, key]);
          const before = latest.get(name);
          if (before === undefined || compareHeights(before.version, version) < 0) {
            const bytes = write.getValue_asU8();
            const value = write.getIsDelete() || bytes.length === 0 ? null : bytes;
            latest.set(name, { namespace, collection, key, keyHash: hashedKey(sha256(key)), value, version });
          }
        }
      }
    }
  }
  return [...latest.values()];
}
