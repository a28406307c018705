import { hex } from '#base/bytes.ts';
import { sha256 } from '#base/sha256.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { isExpectedRwset } from './hashCheck.ts';
import { type DataPlace, dataKey, decodeWrites, hashKey, MISSING, placeOfDataKey } from './privateDataEntries.ts';
import { type Database, key, type Operation, rangeOf } from './privateDatabase.ts';

/** What the store has of a block that is committed again. */
export interface StoredBlock {
  /** The data that the block refers to. */
  readonly kept: readonly DataPlace[];
  /** Remove all other data, and the lists of missing data. */
  readonly removals: readonly Operation[];
}

/**
 * Compares the stored private data with a block that is committed again, after a crash or a rollback. It may be another block than
 * before, if the ordering service was restored from a backup.
 */
export async function compareWithBlock(
  db: Database,
  block: BlockView,
  wasPurged: (place: DataPlace, keyHash: Uint8Array) => Promise<boolean>,
): Promise<StoredBlock> {
  const kept: DataPlace[] = [];
  const stale: Uint8Array[] = [];
  for await (const [at, rwset] of db.iterator(rangeOf(key('d', block.number)))) {
    const place = placeOfDataKey(at);
    if (await belongsTo(block, place, rwset, wasPurged)) {
      kept.push(place);
    } else {
      const names = decodeWrites(rwset).getWritesList();
      stale.push(dataKey(place), ...names.map((write) => hashKey(place, sha256(write.getKey()))));
    }
  }
  for (const list of Object.values(MISSING)) {
    stale.push(...(await db.keys(rangeOf(key(list, block.number))).all()));
  }
  return { kept, removals: stale.map((at) => ({ type: 'del', key: at })) };
}

async function belongsTo(
  block: BlockView,
  place: DataPlace,
  rwset: Uint8Array,
  wasPurged: (place: DataPlace, keyHash: Uint8Array) => Promise<boolean>,
): Promise<boolean> {
  const hashed = hashesAt(block, place);
  if (hashed === undefined || isExpectedRwset(rwset, hashed.privateHash)) {
    return hashed !== undefined;
  }
  // Purges have removed keys from the set, so it is compared key by key.
  const stored = new Map(
    decodeWrites(rwset)
      .getWritesList()
      .map((write) => [hex(sha256(write.getKey())), write]),
  );
  for (const { keyHash, valueHash, isDelete } of hashed.writes) {
    const write = stored.get(hex(keyHash));
    stored.delete(hex(keyHash));
    const matches =
      write === undefined
        ? await wasPurged(place, keyHash)
        : write.getIsDelete() === isDelete && (isDelete || hex(sha256(write.getValue_asU8())) === hex(valueHash));
    if (!matches) {
      return false;
    }
  }
  return stored.size === 0;
}

function hashesAt({ envelopes }: BlockView, { tx, namespace, collection }: DataPlace) {
  try {
    return envelopes[tx]?.transaction.action.readWriteSet
      .namespace(namespace)
      ?.collections.find(({ name }) => name === collection);
  } catch (error) {
    if (error instanceof ProtoError) {
      return undefined;
    }
    throw error;
  }
}
