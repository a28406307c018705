import { hash } from 'node:crypto';
import type { HashedCollectionView, WriteView } from './readWriteSetView.ts';

const HASH_OF_NOTHING = new Uint8Array(hash('sha256', new Uint8Array(0), 'buffer'));

/** A write without a value is a delete, regardless of its flag (FAB-18386). */
export function deletes(write: WriteView): boolean {
  return write.isDelete || write.value.length === 0;
}

/** A hashed write is a delete if its flag is set, or if its hash is missing or the hash of an empty value. */
export function deletesHash(write: HashedCollectionView['writes'][number]): boolean {
  return write.isDelete || write.valueHash.length === 0 || Buffer.compare(write.valueHash, HASH_OF_NOTHING) === 0;
}
