import { sha256 } from '#base/sha256.ts';
import type { CollectionData } from '#fabric/privateData/privateData.ts';
import { encodeTxPrivateData } from '#fabric/privateData/txPrivateRwset.ts';
import type {
  HashedCollectionView,
  MetadataEntryView,
  MetadataUpdateView,
  RangeQueryView,
  ReadView,
  WriteView,
} from '#fabric/protos/readWriteSetView.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Height } from '#fabric/state/height.ts';
import { sortedKeys } from '#fabric/state/keyOrder.ts';
import { encodeKeyReadWriteSet, encodeReadWriteSet, type NamespaceReadWriteSet } from './readWriteSetCodec.ts';
import { metadataBytes, OVERHEAD, SizeMeter } from './sizeMeter.ts';

const EMPTY = new Uint8Array(0);
const HASH_BYTES = 32;

type HashedRead = HashedCollectionView['reads'][number];
type HashedWrite = HashedCollectionView['writes'][number];
type HashedMetadataWrite = HashedCollectionView['metadataWrites'][number];

/** Hashed sets are indexed by the plain key, because the result is sorted by it. */
interface Collection {
  readonly reads: Map<string, HashedRead>;
  readonly writes: Map<string, HashedWrite>;
  readonly metadataWrites: Map<string, HashedMetadataWrite>;
  readonly privateWrites: Map<string, WriteView>;
  readonly privateMetadataWrites: Set<string>;
}

/** Each map is null until it has an entry, because most stay empty. */
interface Namespace {
  reads: Map<string, ReadView> | null;
  writes: Map<string, WriteView> | null;
  metadataUpdates: Map<string, MetadataUpdateView> | null;
  /** Of several queries with the same start, end and exhaustion, only the first is kept. */
  rangeQueries: Map<string, RangeQueryView> | null;
  collections: Map<string, Collection> | null;
}

export interface BuiltReadWriteSet {
  /** The namespaces that were read or written, sorted. */
  readonly namespaces: readonly string[];
  /** `rwset.TxReadWriteSet`: public data, and hashes of private data. */
  readonly publicBytes: Uint8Array;
  /** `rwset.TxPvtReadWriteSet`, or null if no private data was written. */
  readonly privateBytes: Uint8Array | null;
}

/**
 * Collects the reads and writes of a simulation, each key once (the last one counts), and encodes them as Fabric's endorsers do.
 * Namespaces, collections and keys are sorted, so that all endorsers of a transaction sign the same bytes
 * (core/ledger/kvledger/txmgmt/rwsetutil/rwset_builder.go). Every method throws SimulationError `too_large` once the meter's limit is exceeded.
 */
export class ReadWriteSetBuilder {
  readonly #namespaces = new Map<string, Namespace>();
  readonly meter: SizeMeter;

  constructor(meter = new SizeMeter()) {
    this.meter = meter;
  }

  addRead(namespace: string, key: string, version: Height | null): void {
    const reads = (this.#namespace(namespace).reads ??= new Map());
    this.meter.add(reads.has(key) ? 0 : OVERHEAD.read + Buffer.byteLength(key));
    reads.set(key, { key, version });
  }

  /** @param value empty or null deletes. */
  addWrite(namespace: string, key: string, value: Uint8Array | null): void {
    const writes = (this.#namespace(namespace).writes ??= new Map<string, WriteView>());
    const next = write(key, value);
    this.meter.add(writeBytes(next) - writeBytes(writes.get(key)));
    writes.set(key, next);
  }

  /** @param metadata empty removes the metadata. */
  addMetadataWrite(namespace: string, key: string, metadata: ReadonlyMap<string, Uint8Array>): void {
    const updates = (this.#namespace(namespace).metadataUpdates ??= new Map<string, MetadataUpdateView>());
    this.meter.add(metadataGrowth(metadata, updates.get(key), Buffer.byteLength(key)));
    updates.set(key, { key, entries: entries(metadata) });
  }

  addRangeQuery(namespace: string, query: RangeQueryView): void {
    const rangeQueries = (this.#namespace(namespace).rangeQueries ??= new Map());
    const id = JSON.stringify([query.startKey, query.endKey, query.exhausted]);
    if (!rangeQueries.has(id)) {
      // The iterator has counted the keys and the reads.
      this.meter.add(summaryBytes(query.merkle));
      rangeQueries.set(id, query);
    }
  }

  addHashedRead(namespace: string, collection: string, key: string, version: Height | null): void {
    const { reads } = this.#collection(namespace, collection);
    this.meter.add(reads.has(key) ? 0 : OVERHEAD.read + Buffer.byteLength(key) + HASH_BYTES);
    reads.set(key, { keyHash: sha256(Buffer.from(key)), version });
  }

  /** @param value empty or null deletes. */
  addPrivateWrite(namespace: string, collection: string, key: string, value: Uint8Array | null): void {
    this.#addPrivate(namespace, collection, key, value, false);
  }

  /** Deletes the key and all its earlier private values. */
  addPrivatePurge(namespace: string, collection: string, key: string): void {
    this.#addPrivate(namespace, collection, key, null, true);
  }

  addHashedMetadataWrite(
    namespace: string,
    collection: string,
    key: string,
    metadata: ReadonlyMap<string, Uint8Array>,
  ): void {
    const { privateMetadataWrites, metadataWrites } = this.#collection(namespace, collection);
    this.meter.add(metadataGrowth(metadata, metadataWrites.get(key), 2 * Buffer.byteLength(key) + HASH_BYTES));
    // The private write set gets only the key, so that committing peers also raise the version of the private value.
    privateMetadataWrites.add(key);
    metadataWrites.set(key, { keyHash: sha256(Buffer.from(key)), entries: entries(metadata) });
  }

  build(): BuiltReadWriteSet {
    this.meter.check();
    const publicSets: NamespaceReadWriteSet[] = [];
    const privateSets: CollectionData[] = [];
    const namespaces = sortedKeys(this.#namespaces.keys());
    for (const namespace of namespaces) {
      const own = this.#namespaces.get(namespace) as Namespace;
      const hashed: HashedCollectionView[] = [];
      for (const name of sortedKeys(own.collections?.keys() ?? [])) {
        const collection = own.collections?.get(name) as Collection;
        const bytes = privateBytes(collection);
        if (bytes !== null) {
          privateSets.push({ namespace, collection: name, rwset: bytes });
        }
        hashed.push({
          name,
          reads: byKey(collection.reads),
          writes: byKey(collection.writes),
          metadataWrites: byKey(collection.metadataWrites),
          privateHash: bytes === null ? EMPTY : sha256(bytes),
        });
      }
      publicSets.push({
        namespace,
        reads: byKey(own.reads),
        rangeQueries: [...(own.rangeQueries?.values() ?? [])],
        writes: byKey(own.writes),
        metadataUpdates: byKey(own.metadataUpdates),
        collections: hashed,
      });
    }
    return {
      namespaces,
      publicBytes: encodeReadWriteSet(publicSets),
      privateBytes: privateSets.length === 0 ? null : encodeTxPrivateData({ tx: 0, collections: privateSets }),
    };
  }

  #addPrivate(namespace: string, collection: string, key: string, value: Uint8Array | null, isPurge: boolean): void {
    const { privateWrites, writes } = this.#collection(namespace, collection);
    const plain = write(key, value);
    this.meter.add(privateWriteBytes(plain) - privateWriteBytes(privateWrites.get(key)));
    privateWrites.set(key, plain);
    writes.set(key, {
      keyHash: sha256(Buffer.from(key)),
      isDelete: plain.isDelete,
      isPurge,
      valueHash: plain.isDelete ? EMPTY : sha256(plain.value),
    });
  }

  #namespace(namespace: string): Namespace {
    return getOrMake(this.#namespaces, namespace, () => ({
      reads: null,
      writes: null,
      metadataUpdates: null,
      rangeQueries: null,
      collections: null,
    }));
  }

  #collection(namespace: string, collection: string): Collection {
    return getOrMake((this.#namespace(namespace).collections ??= new Map<string, Collection>()), collection, () => ({
      reads: new Map(),
      writes: new Map(),
      metadataWrites: new Map(),
      privateWrites: new Map(),
      privateMetadataWrites: new Set(),
    }));
  }
}

/** Null if the collection was only read. */
function privateBytes({ privateWrites, privateMetadataWrites }: Collection): Uint8Array | null {
  if (privateWrites.size === 0 && privateMetadataWrites.size === 0) {
    return null;
  }
  return encodeKeyReadWriteSet({
    reads: [],
    rangeQueries: [],
    writes: byKey(privateWrites),
    metadataUpdates: sortedKeys(privateMetadataWrites).map((key) => ({ key, entries: [] })),
  });
}

/** An empty value counts as a delete. */
function write(key: string, value: Uint8Array | null): WriteView {
  return { key, isDelete: value === null || value.length === 0, value: value ?? EMPTY };
}

function writeBytes(one: WriteView | undefined): number {
  return one === undefined ? 0 : OVERHEAD.write + Buffer.byteLength(one.key) + one.value.length;
}

/** The hashed write counts too, with the key and the hashes of key and value. */
function privateWriteBytes(one: WriteView | undefined): number {
  return one === undefined ? 0 : writeBytes(one) + Buffer.byteLength(one.key) + (one.isDelete ? 1 : 2) * HASH_BYTES;
}

function metadataGrowth(
  next: ReadonlyMap<string, Uint8Array>,
  before: { readonly entries: readonly MetadataEntryView[] } | undefined,
  keyBytes: number,
): number {
  return before === undefined
    ? OVERHEAD.write + keyBytes + metadataBytes(next)
    : metadataBytes(next) - metadataBytes(before.entries.map(({ name, value }) => [name, value]));
}

/** The size of a `kvrwset.QueryReadsMerkleSummary`: two numbers below 128, and the hashes, each with two bytes before it. */
function summaryBytes(merkle: RangeQueryView['merkle']): number {
  return merkle === null ? 0 : 4 + merkle.hashes.length * (2 + HASH_BYTES);
}

function entries(metadata: ReadonlyMap<string, Uint8Array>): MetadataEntryView[] {
  return sortedKeys(metadata.keys()).map((name) => ({ name, value: metadata.get(name) ?? EMPTY }));
}

function byKey<T>(map: ReadonlyMap<string, T> | null): T[] {
  return map === null ? [] : sortedKeys(map.keys()).map((key) => map.get(key) as T);
}
