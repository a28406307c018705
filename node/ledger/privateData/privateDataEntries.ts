import { ledger } from '@hyperledger/fabric-protos';
import { encodeVarints } from '#base/varint.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { decodeNumbers } from '../blocks/indexEncoding.ts';
import type { BlockToLive } from '#fabric/privateData/privateData.ts';
import { PrivateDataError } from '#fabric/privateData/privateDataError.ts';
import { key, KeyReader } from './privateDatabase.ts';

const { KVRWSet } = ledger.rwset.kvrwset;

/** The position of a collection's data: one collection in one transaction. */
export interface DataPlace {
  readonly block: number;
  readonly tx: number;
  readonly namespace: string;
  readonly collection: string;
}

/** Lists of missing data: to request next, to request less often, and data that this peer is not eligible for. */
export const MISSING = { prioritized: 'm', deprioritized: 'q', ineligible: 'x' } as const;
export type MissingList = keyof typeof MISSING;

/*
 * Keys. `d` block tx ns coll → rwset; `h` ns coll keyHash block tx → the key itself; lists of missing data (above) block ns coll →
 * numbers of transactions; `e` expiring-block block ns coll tx → empty; `p` ns coll keyHash → position of the key's purge; `c` ns coll →
 * position of the latest purge in the collection; `t` ns coll keyHash: pending purges; `k` block tx ns coll keyHash → value hash, for
 * data before a snapshot; `v` block ns coll: pending eligibility changes; `s`, `b`: last committed block, last block of the snapshot.
 */
export const LAST_BLOCK = key('s');
export const LAST_SNAPSHOT_BLOCK = key('b');

export function dataKey(place: DataPlace): Uint8Array {
  return key('d', place.block, place.tx, place.namespace, place.collection);
}

export function placeOfDataKey(bytes: Uint8Array): DataPlace {
  const reader = new KeyReader(bytes);
  const [block, tx] = [reader.number(), reader.number()];
  return { block, tx, namespace: reader.name(), collection: reader.name() };
}

export function hashKey(place: DataPlace, keyHash: Uint8Array): Uint8Array {
  return key('h', place.namespace, place.collection, keyHash, place.block, place.tx);
}

export function missingKey(list: MissingList, block: number, namespace: string, collection: string): Uint8Array {
  return key(MISSING[list], block, namespace, collection);
}

/** The kind of an expiring entry: data of a transaction, missing data of a block, or hashes of a snapshot. */
export type Expiring = 'd' | 'm' | 'k';

export function expiryKey(expires: number, kind: Expiring, place: DataPlace): Uint8Array {
  const { block, namespace, collection, tx } = place;
  return key('e', expires, Buffer.from(kind), block, namespace, collection, tx);
}

export function ofExpiryKey(bytes: Uint8Array): { readonly kind: Expiring; readonly place: DataPlace } {
  const reader = new KeyReader(bytes);
  reader.number();
  const kind = String.fromCharCode(reader.bytes(1)[0] as number) as Expiring;
  const block = reader.number();
  const [namespace, collection] = [reader.name(), reader.name()];
  return { kind, place: { block, namespace, collection, tx: reader.number() } };
}

/** Encodes the position of a purge. */
export function encodeHeight(block: number, tx: number): Uint8Array {
  return encodeVarints([block, tx]);
}

/** Whether the data at a position was written before the purge. */
export function purgedBy(marker: Uint8Array, place: { readonly block: number; readonly tx: number }): boolean {
  const [block, tx] = decodeNumbers(marker) as [number, number];
  return place.block < block || (place.block === block && place.tx <= tx);
}

/**
 * The block whose commit expires the data of `block`, or null if the data never expires (Fabric, pvtdatapolicy: block + blockToLive + 1,
 * or never for 0).
 */
export async function expiringBlock(blockToLive: BlockToLive, place: Omit<DataPlace, 'tx'>): Promise<number | null> {
  const blocks = await blockToLive(place.namespace, place.collection);
  const expires = place.block + blocks + 1;
  // Fabric uses 64-bit numbers. No chain gets beyond the safe integers, so such data never expires, in Fabric or in FTL.
  return blocks === 0 || !Number.isSafeInteger(expires) ? null : expires;
}

/** A collection's private writes. @throws PrivateDataError `malformed` */
export function decodeWrites(rwset: Uint8Array): ledger.rwset.kvrwset.KVRWSet {
  try {
    return decodeMessage(KVRWSet, rwset, 'kvrwset.KVRWSet');
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new PrivateDataError('malformed', cause.message, { cause });
    }
    throw cause;
  }
}

/** The set reduced to some of its writes. */
export function keepWrites(
  set: ledger.rwset.kvrwset.KVRWSet,
  keep: (write: ledger.rwset.kvrwset.KVWrite) => boolean,
): Uint8Array {
  const rest = new KVRWSet();
  rest.setReadsList(set.getReadsList());
  rest.setRangeQueriesInfoList(set.getRangeQueriesInfoList());
  rest.setWritesList(set.getWritesList().filter(keep));
  rest.setMetadataWritesList(set.getMetadataWritesList());
  return rest.serializeBinary();
}
