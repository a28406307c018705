import { hex } from '#base/bytes.ts';
import { catching } from '#base/tryOr.ts';
import type { CollectionData } from '#fabric/privateData/privateData.ts';
import { decodeWrites, keepWrites } from './privateDataEntries.ts';
import { sha256 } from '#base/sha256.ts';
import { PrivateDataError } from '#fabric/privateData/privateDataError.ts';

/** The hashes of a collection's private writes in one transaction, from the block or from a snapshot. */
export interface ExpectedHashes {
  /** Hash of the whole write set, or null if the hashes come from a snapshot. */
  readonly rwset: Uint8Array | null;
  /** Value hashes by key hash (hex). */
  readonly writes: ReadonlyMap<string, Uint8Array>;
  /** Hashes (hex) of the keys that were purged since, as far as this peer knows. */
  readonly purged: ReadonlySet<string>;
}

/** The data to store, or the reason why it was refused. */
export type HashCheck =
  | { readonly accepted: true; readonly data: CollectionData }
  | { readonly accepted: false; readonly reason: 'not_expected' | 'malformed' | 'wrong_hash' | 'incomplete' };

const same = (a: Uint8Array | undefined, b: Uint8Array) => a !== undefined && Buffer.compare(a, b) === 0;

/** Whether a private write set matches the hash in the block. */
export function isExpectedRwset(rwset: Uint8Array, hash: Uint8Array): boolean {
  return same(sha256(rwset), hash);
}

/**
 * Whether a private write set matches the hash in the block and can be read. A peer commits the block without an unreadable write set,
 * because a hostile member may have sent it with its own transaction.
 */
export function isUsableRwset(rwset: Uint8Array, hash: Uint8Array): boolean {
  return isExpectedRwset(rwset, hash) && catching(PrivateDataError, () => decodeWrites(rwset), null) !== null;
}

/**
 * Checks a private write set that another peer sent for an older block (Fabric, kvledger `validateAndRemovePurgedKeys`): as a whole if no
 * key was purged, or else key by key. Drops keys that were purged or that the snapshot does not contain.
 */
export function checkReconciled(data: CollectionData, expected: ExpectedHashes): HashCheck {
  if (expected.writes.size === 0) {
    return { accepted: false, reason: 'not_expected' };
  }
  const wanted = new Map([...expected.writes].filter(([key]) => !expected.purged.has(key)));
  if (wanted.size === 0) {
    // All keys were purged. An empty set is stored, so that the data no longer counts as missing and other peers get the same answer.
    return { accepted: true, data: { ...data, rwset: new Uint8Array(0) } };
  }
  const set = catching(PrivateDataError, () => decodeWrites(data.rwset), null);
  if (set === null) {
    return { accepted: false, reason: 'malformed' };
  }
  const writes = set.getWritesList();
  if (expected.rwset !== null && wanted.size === expected.writes.size && writes.length === wanted.size) {
    return isExpectedRwset(data.rwset, expected.rwset)
      ? { accepted: true, data }
      : { accepted: false, reason: 'wrong_hash' };
  }
  const kept = new Set<string>();
  for (const write of writes) {
    const keyHash = hex(sha256(write.getKey()));
    const valueHash = wanted.get(keyHash);
    if (valueHash !== undefined) {
      if (!same(valueHash, sha256(write.getValue_asU8()))) {
        return { accepted: false, reason: 'wrong_hash' };
      }
      wanted.delete(keyHash);
      kept.add(write.getKey());
    }
  }
  // The sender has committed purges that this peer has not committed yet. It requests the data again after committing them.
  return wanted.size > 0
    ? { accepted: false, reason: 'incomplete' }
    : { accepted: true, data: { ...data, rwset: writesAlone(set, kept) } };
}

function writesAlone(set: ReturnType<typeof decodeWrites>, kept: ReadonlySet<string>): Uint8Array {
  set.setReadsList([]);
  set.setRangeQueriesInfoList([]);
  set.setMetadataWritesList([]);
  return keepWrites(set, (write) => kept.has(write.getKey()));
}
