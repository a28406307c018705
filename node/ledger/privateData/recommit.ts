import { hex } from '#base/bytes.ts';
import { sha256 } from '#base/sha256.ts';
import { catching } from '#base/tryOr.ts';
import type { BlockToLive, MissingPrivateData, PurgeMarker } from '#fabric/privateData/privateData.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { missingOperations, purgeOperations } from './commitOperations.ts';
import { isExpectedRwset } from './hashCheck.ts';
import {
  type DataPlace,
  dataKey,
  decodeWrites,
  hashKey,
  MISSING,
  placeOfDataKey,
  purgedBy,
} from './privateDataEntries.ts';
import { type Database, key, type Operation, rangeOf } from './privateDatabase.ts';

interface Store {
  readonly db: Database;
  readonly blockToLive: BlockToLive;
  readonly wasPurged: (place: DataPlace, keyHash: Uint8Array) => Promise<boolean>;
}

/**
 * The operations that adapt the stored private data to a block that is committed again, after a crash or a rollback. The block may differ
 * from the earlier one if the ordering service was restored from a backup.
 * @param expected all data that the block's valid transactions refer to
 */
export async function recommitOperations(
  { db, blockToLive, wasPurged }: Store,
  block: BlockView,
  expected: readonly MissingPrivateData[],
  purges: readonly PurgeMarker[],
): Promise<Operation[]> {
  const { kept, removals } = await compareWithBlock(db, block, wasPurged);
  const has = new Set(kept.map(({ tx, namespace, collection }) => JSON.stringify([tx, namespace, collection])));
  const missing = expected.filter(
    ({ tx, namespace, collection }) => !has.has(JSON.stringify([tx, namespace, collection])),
  );
  const operations = [...removals, ...(await missingOperations(blockToLive, block.number, missing))];
  for (const marker of purgeOperations(block.number, purges)) {
    // Keep a marker that a later block wrote.
    const known = await db.get(marker.key);
    if (known === undefined || !purgedBy(known, { block: block.number + 1, tx: 0 })) {
      operations.push(marker);
    }
  }
  return operations;
}

/** Returns the stored data that the block refers to, and the removals of all other data and of the lists of missing data. */
async function compareWithBlock(
  db: Database,
  block: BlockView,
  wasPurged: Store['wasPurged'],
): Promise<{ readonly kept: readonly DataPlace[]; readonly removals: readonly Operation[] }> {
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
  wasPurged: Store['wasPurged'],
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
  return catching(
    ProtoError,
    () =>
      envelopes[tx]?.transaction.action.readWriteSet
        .namespace(namespace)
        ?.collections.find(({ name }) => name === collection),
    undefined,
  );
}
