import { NO_BYTES } from './transactionMessages.ts';
import { lengthTag, varintTag, WireScanner } from './wireScanner.ts';

/** Hand-written decoders for read-write sets, like those in `transactionMessages.ts`. Each `read…` throws ProtoError. */
const scanner = new WireScanner();

const BYTES_1 = lengthTag(1);
const BYTES_2 = lengthTag(2);
const BYTES_3 = lengthTag(3);
const BYTES_4 = lengthTag(4);
const NUMBER_1 = varintTag(1);
const NUMBER_2 = varintTag(2);

/** `rwset.CollectionHashedReadWriteSet` */
export interface CollectionMessage {
  readonly name: string;
  /** Serialised `kvrwset.HashedRWSet`. */
  readonly hashedRwset: Uint8Array;
  readonly pvtRwsetHash: Uint8Array;
}

/** `rwset.NsReadWriteSet` */
export interface NamespaceMessage {
  readonly namespace: string;
  /** Serialised `kvrwset.KVRWSet`. */
  readonly rwset: Uint8Array;
  readonly collections: readonly CollectionMessage[];
}

const NO_COLLECTIONS: readonly CollectionMessage[] = [];

/** The namespaces of a `rwset.TxReadWriteSet`. */
export function readNamespaces(bytes: Uint8Array): readonly NamespaceMessage[] {
  const reader = scanner.start(bytes, 'rwset.TxReadWriteSet');
  const namespaces: NamespaceMessage[] = [];
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_2) {
      namespaces.push(namespaceWithin(reader));
    }
  }
  return namespaces;
}

function namespaceWithin(reader: WireScanner): NamespaceMessage {
  let namespace = '';
  let rwset = NO_BYTES;
  let collections: CollectionMessage[] | null = null;
  const outer = reader.enter();
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      namespace = reader.text();
    } else if (tag === BYTES_2) {
      rwset = reader.bytes();
    } else if (tag === BYTES_3) {
      collections ??= [];
      collections.push(collectionWithin(reader));
    }
  }
  reader.leave(outer);
  return { namespace, rwset, collections: collections ?? NO_COLLECTIONS };
}

function collectionWithin(reader: WireScanner): CollectionMessage {
  let name = '';
  let hashedRwset = NO_BYTES;
  let pvtRwsetHash = NO_BYTES;
  const outer = reader.enter();
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      name = reader.text();
    } else if (tag === BYTES_2) {
      hashedRwset = reader.bytes();
    } else if (tag === BYTES_3) {
      pvtRwsetHash = reader.bytes();
    }
  }
  reader.leave(outer);
  return { name, hashedRwset, pvtRwsetHash };
}

/** `kvrwset.Version`. Numbers above 2^53 are rounded. */
export interface VersionMessage {
  readonly block: number;
  readonly tx: number;
}

/** `kvrwset.KVRead` */
export interface ReadMessage {
  readonly key: string;
  /** Null if the key did not exist. */
  readonly version: VersionMessage | null;
}

/** `kvrwset.KVWrite` */
export interface WriteMessage {
  readonly key: string;
  readonly isDelete: boolean;
  readonly value: Uint8Array;
}

/** `kvrwset.KVRWSet` */
export interface ReadWriteSetMessage {
  readonly reads: readonly ReadMessage[];
  readonly writes: readonly WriteMessage[];
  /** Serialised `kvrwset.RangeQueryInfo`, one for each range query. */
  readonly rangeQueries: readonly Uint8Array[];
  /** One serialised `kvrwset.KVMetadataWrite` for each metadata write. */
  readonly metadataWrites: readonly Uint8Array[];
}

const NONE: readonly never[] = [];

export function readReadWriteSet(bytes: Uint8Array): ReadWriteSetMessage {
  const reader = scanner.start(bytes, 'kvrwset.KVRWSet');
  let reads: ReadMessage[] | null = null;
  let writes: WriteMessage[] | null = null;
  let rangeQueries: Uint8Array[] | null = null;
  let metadataWrites: Uint8Array[] | null = null;
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      reads = appended(reads, readWithin(reader));
    } else if (tag === BYTES_2) {
      rangeQueries = appended(rangeQueries, reader.bytes());
    } else if (tag === BYTES_3) {
      writes = appended(writes, writeWithin(reader));
    } else if (tag === BYTES_4) {
      metadataWrites = appended(metadataWrites, reader.bytes());
    }
  }
  return {
    reads: reads ?? NONE,
    writes: writes ?? NONE,
    rangeQueries: rangeQueries ?? NONE,
    metadataWrites: metadataWrites ?? NONE,
  };
}

/** Creates the list with its first entry. Most lists have only one, and a `push` to an empty array would reserve room for 17. */
function appended<T>(list: T[] | null, entry: T): T[] {
  list?.push(entry);
  return list ?? [entry];
}

function readWithin(reader: WireScanner): ReadMessage {
  let key = '';
  let version: { block: number; tx: number } | null = null;
  const outer = reader.enter();
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      key = reader.text();
    } else if (tag === BYTES_2) {
      version ??= { block: 0, tx: 0 };
      const within = reader.enter();
      for (let inner = reader.next(); inner !== 0; inner = reader.next()) {
        if (inner === NUMBER_1) {
          version.block = reader.uint64();
        } else if (inner === NUMBER_2) {
          version.tx = reader.uint64();
        }
      }
      reader.leave(within);
    }
  }
  reader.leave(outer);
  return { key, version };
}

function writeWithin(reader: WireScanner): WriteMessage {
  let key = '';
  let isDelete = false;
  let value = NO_BYTES;
  const outer = reader.enter();
  for (let tag = reader.next(); tag !== 0; tag = reader.next()) {
    if (tag === BYTES_1) {
      key = reader.text();
    } else if (tag === NUMBER_2) {
      isDelete = reader.bool();
    } else if (tag === BYTES_3) {
      value = reader.bytes();
    }
  }
  reader.leave(outer);
  return { key, isDelete, value };
}
