import { sha256 } from '#base/sha256.ts';
import { encodeVarints } from '#base/varint.ts';
import type { BlockToLive, MissingPrivateData, PurgeMarker, TxPrivateData } from '#fabric/privateData/privateData.ts';
import {
  type DataPlace,
  dataKey,
  decodeWrites,
  encodeHeight,
  expiringBlock,
  expiryKey,
  hashKey,
  type MissingList,
  missingKey,
} from './privateDataEntries.ts';
import { key, NOTHING, type Operation } from './privateDatabase.ts';

/** Stores private write sets. @param height skips data that has expired below this height, which only late data can have */
export async function dataOperations(
  blockToLive: BlockToLive,
  block: number,
  data: readonly TxPrivateData[],
  height = 0,
): Promise<Operation[]> {
  const operations: Operation[] = [];
  for (const { tx, collections } of data) {
    for (const { namespace, collection, rwset } of collections) {
      const place = { block, tx, namespace, collection };
      const expires = await expiringBlock(blockToLive, place);
      if (expires !== null && expires < height) {
        continue;
      }
      operations.push({ type: 'put', key: dataKey(place), value: rwset });
      for (const write of decodeWrites(rwset).getWritesList()) {
        const at = hashKey(place, sha256(write.getKey()));
        operations.push({ type: 'put', key: at, value: Buffer.from(write.getKey()) });
      }
      if (expires !== null) {
        operations.push({ type: 'put', key: expiryKey(expires, 'd', place), value: NOTHING });
      }
    }
  }
  return operations;
}

/** Stores the lists of missing data. */
export async function missingOperations(
  blockToLive: BlockToLive,
  block: number,
  missing: readonly MissingPrivateData[],
): Promise<Operation[]> {
  const lists = new Map<string, { readonly list: MissingList; readonly place: DataPlace; readonly txs: Set<number> }>();
  for (const { tx, namespace, collection, eligible } of missing) {
    const list: MissingList = eligible ? 'prioritized' : 'ineligible';
    const name = JSON.stringify([list, namespace, collection]);
    const entry = lists.get(name) ?? { list, place: { block, tx: 0, namespace, collection }, txs: new Set() };
    lists.set(name, entry);
    entry.txs.add(tx);
  }
  const operations: Operation[] = [];
  for (const { list, place, txs } of lists.values()) {
    const at = missingKey(list, block, place.namespace, place.collection);
    const value = encodeVarints([...txs].toSorted((a, b) => a - b));
    operations.push({ type: 'put', key: at, value });
    const expires = await expiringBlock(blockToLive, place);
    if (expires !== null) {
      operations.push({ type: 'put', key: expiryKey(expires, 'm', place), value: NOTHING });
    }
  }
  return operations;
}

/** Markers are kept, so that data that arrives late cannot restore a purged key. The latest marker of a collection avoids most lookups. */
export function purgeOperations(block: number, purges: readonly PurgeMarker[]): Operation[] {
  // In ascending order, so that the last write of a batch is the latest purge.
  return purges
    .toSorted((a, b) => a.tx - b.tx)
    .flatMap(({ namespace, collection, keyHash, tx }): Operation[] => {
      const value = encodeHeight(block, tx);
      return [
        { type: 'put', key: key('p', namespace, collection, keyHash), value },
        { type: 'put', key: key('t', namespace, collection, keyHash), value },
        { type: 'put', key: key('c', namespace, collection), value },
      ];
    });
}
