import { deletes, deletesHash } from '#fabric/protos/deletions.ts';
import type { HashedCollectionView, NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Height } from '#fabric/state/height.ts';
import { hashedKey } from '#fabric/state/namespaces.ts';
import { encodeMetadata } from '#fabric/state/stateMetadata.ts';
import type { StateUpdate, StateUpdates } from '#fabric/state/stateUpdates.ts';

/** Flags for the operations of one transaction on one key. They are added as in Fabric (validation/tx_ops.go). */
const PUT = 1;
const METADATA_PUT = 2;
const METADATA_DELETE = 4;
const DELETE = 8;

interface KeyOperation {
  flags: number;
  value: Uint8Array | null;
  metadata: Uint8Array | null;
}

/** Committed values and metadata of keys for which a block writes only the value or only the metadata. */
export interface CommittedValues {
  /** Value and metadata of a public key, or (`collection` not null) of a hash by its key in hex. Null if the key does not exist. */
  latest(
    namespace: string,
    collection: string | null,
    key: string,
  ): { readonly value: Uint8Array | null; readonly metadata: Uint8Array | null } | null;
}

/**
 * Adds the writes of one valid transaction to its block's updates. If the transaction writes only a value, the key keeps its metadata, as
 * of the transactions before it. If it writes only metadata, the key keeps its value, and a key that does not exist stays absent.
 */
export function applyWrites(
  namespaces: readonly NamespaceView[],
  version: Height,
  updates: StateUpdates,
  committed: CommittedValues,
): void {
  if (namespaces.every(writesAtMostOneValue) && !hasRepeated(namespaces, (one) => one.namespace)) {
    for (const set of namespaces) {
      putSingleValue(set, version, updates, committed);
    }
    return;
  }
  // A namespace may occur twice in a read-write set.
  for (const [namespace, sets] of Map.groupBy(namespaces, (one) => one.namespace)) {
    const own = new Map<string, KeyOperation>();
    const collections = new Map<string, Map<string, KeyOperation>>();
    for (const set of sets) {
      for (const write of set.writes) {
        addWrite(own, write.key, deletes(write) ? null : write.value);
      }
      for (const { key, entries } of set.metadataUpdates) {
        addMetadata(own, key, entries);
      }
      for (const collection of set.collections) {
        const operations = getOrMake(collections, collection.name, () => new Map<string, KeyOperation>());
        for (const write of collection.writes) {
          const key = hashedKey(write.keyHash);
          addWrite(operations, key, deletesHash(write) ? null : write.valueHash);
        }
        for (const { keyHash, entries } of collection.metadataWrites) {
          addMetadata(operations, hashedKey(keyHash), entries);
        }
      }
    }
    // Computes the result of every key before it applies any, because a transaction does not see its own writes.
    for (const [key, operation] of own) {
      const update = outcome(operation, version, () => {
        return updates.getPublic(namespace, key) ?? committed.latest(namespace, null, key);
      });
      if (update !== null) {
        updates.putPublic(namespace, key, update);
      }
    }
    for (const [collection, operations] of collections) {
      for (const [key, operation] of operations) {
        const update = outcome(operation, version, () => {
          return updates.getHashed(namespace, collection, key) ?? committed.latest(namespace, collection, key);
        });
        if (update !== null) {
          updates.putHashed(namespace, collection, key, update);
        }
      }
    }
  }
}

export function hasRepeated<T>(list: readonly T[], nameOf: (one: T) => string): boolean {
  // Avoid a Set for short lists: most transactions have two namespaces, their chaincode's and `_lifecycle`.
  if (list.length <= 2) {
    return list.length === 2 && nameOf(list[0] as T) === nameOf(list[1] as T);
  }
  return new Set(list.map(nameOf)).size < list.length;
}

function writesAtMostOneValue({ writes, metadataUpdates, collections }: NamespaceView): boolean {
  return writes.length <= 1 && metadataUpdates.length === 0 && collections.length === 0;
}

/** Fast path for the usual case, a single write of a public value. */
function putSingleValue(
  { namespace, writes }: NamespaceView,
  version: Height,
  updates: StateUpdates,
  committed: CommittedValues,
): void {
  const write = writes[0];
  if (write !== undefined) {
    const isDelete = deletes(write);
    const before = isDelete
      ? null
      : (updates.getPublic(namespace, write.key) ?? committed.latest(namespace, null, write.key));
    updates.putPublic(namespace, write.key, {
      value: isDelete ? null : write.value,
      metadata: before?.metadata ?? null,
      version,
    });
  }
}

/** Null if the operation has no effect. */
function outcome(
  operation: KeyOperation,
  version: Height,
  latest: () => { readonly value: Uint8Array | null; readonly metadata: Uint8Array | null } | null,
): StateUpdate | null {
  const { flags, value, metadata } = operation;
  if (flags & DELETE) {
    return { value: null, metadata: null, version };
  }
  if (flags & PUT && flags & (METADATA_PUT | METADATA_DELETE)) {
    return { value, metadata, version };
  }
  if ((flags | PUT) === PUT) {
    return { value, metadata: latest()?.metadata ?? null, version };
  }
  const before = latest()?.value ?? null;
  // The key was deleted earlier in the block. A Go peer panics here. In FTL, the key stays deleted.
  return before === null ? null : { value: before, metadata, version };
}

/** @param value null deletes. */
function addWrite(operations: Map<string, KeyOperation>, key: string, value: Uint8Array | null): void {
  const operation = getOrMake(operations, key, noOperation);
  // If one transaction writes a key twice, which no honest endorser does, the sum gives different flags, and Go's byte overflows.
  operation.flags = (operation.flags + (value === null ? DELETE : PUT)) & 0xff;
  operation.value = value ?? operation.value;
}

function noOperation(): KeyOperation {
  return { flags: 0, value: null, metadata: null };
}

function addMetadata(
  operations: Map<string, KeyOperation>,
  key: string,
  entries: HashedCollectionView['metadataWrites'][number]['entries'],
): void {
  const operation = getOrMake(operations, key, noOperation);
  if (entries.length === 0) {
    operation.flags = (operation.flags + METADATA_DELETE) & 0xff;
    return;
  }
  operation.flags = (operation.flags + METADATA_PUT) & 0xff;
  operation.metadata = encodeMetadata(entries);
}
