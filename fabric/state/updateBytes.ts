import { createHash } from 'node:crypto';
import { encodeHeight } from './height.ts';
import { sortedKeys } from './keyOrder.ts';
import { CONFIG_NAMESPACE, hashedKeyBytes } from './namespaces.ts';
import type { KeyUpdates, StateUpdate, StateUpdates } from './stateUpdates.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';

const EMPTY = new Uint8Array(0);

/**
 * Encodes a block's public and hashed writes, with the same bytes on every peer: a `txmgr.Updates` message with sorted namespaces, and in
 * each the sorted public keys and then its collections. Only the first write of a namespace (or collection) contains its name. The
 * channel's configuration is omitted (core/ledger/kvledger/txmgmt/txmgr/update_batch_bytes.go).
 */
export function updateBytes(updates: StateUpdates): Uint8Array {
  const writer = new WireWriter(4096);
  for (const namespace of sortedKeys(new Set([...updates.public.keys(), ...updates.hashed.keys()]))) {
    if (namespace === CONFIG_NAMESPACE) {
      continue;
    }
    let name = namespace;
    const own = updates.public.get(namespace);
    if (own !== undefined) {
      for (const key of sortedKeys(own.keys())) {
        write(writer, name, '', own.get(key) as StateUpdate, (message) => message.string(3, key));
        name = '';
      }
    }
    const collections = updates.hashed.get(namespace);
    for (const collection of sortedKeys(collections?.keys() ?? [])) {
      const hashes = collections?.get(collection) as KeyUpdates;
      let collectionName = collection;
      // Hex sorts like the bytes.
      for (const key of [...hashes.keys()].toSorted()) {
        write(writer, name, collectionName, hashes.get(key) as StateUpdate, (message) =>
          message.bytes(3, hashedKeyBytes(key)),
        );
        name = '';
        collectionName = '';
      }
    }
  }
  return writer.finish();
}

function write(
  writer: WireWriter,
  namespace: string,
  collection: string,
  { value, version }: StateUpdate,
  key: (message: WireWriter) => unknown,
): void {
  writer.message(1, (message) => {
    key(message.string(1, namespace).string(2, collection));
    message
      .bool(4, value === null)
      .bytes(5, value ?? EMPTY)
      .bytes(6, encodeHeight(version));
  });
}

/**
 * The commit hash in a block's metadata, which covers the codes and writes of all blocks up to this one: SHA-256 over the count of codes
 * (varint), the codes, {@link updateBytes} and the commit hash of the previous block (`kv_ledger.go`). Block 0 has none, so the chain
 * starts at block 1 without a previous hash.
 */
export function commitHash(previous: Uint8Array | null, codes: Uint8Array, updates: Uint8Array): Uint8Array {
  const digest = createHash('sha256')
    .update(new WireWriter(16).varint(codes.length).finish())
    .update(codes)
    .update(updates);
  if (previous !== null) {
    digest.update(previous);
  }
  return new Uint8Array(digest.digest());
}
