import type { Height } from './height.ts';

/** The value of a key and the height at which it was written. */
export interface VersionedValue {
  readonly value: Uint8Array;
  /** Serialised metadata entries (see `stateMetadata.ts`), e.g. VALIDATION_PARAMETER, or null if the key has none. */
  readonly metadata: Uint8Array | null;
  readonly version: Height;
}

export interface VersionedEntry extends VersionedValue {
  readonly namespace: string;
  readonly key: string;
}

export interface StateKey {
  readonly namespace: string;
  readonly key: string;
}

/** A page of a range, with at most the requested number of entries. */
export interface StatePage {
  readonly entries: readonly VersionedEntry[];
  /** The first key of the next page, or empty if there is none. */
  readonly bookmark: string;
}

/**
 * Read access to committed state. Keys are text and sorted by their UTF-8 bytes, as in Fabric. Private data and its hashes are stored in
 * separate namespaces (`namespaces.ts`). The keys of hashes are lower-case hex.
 *
 * All methods throw StateError.
 */
export interface StateReader {
  get(namespace: string, key: string): Promise<VersionedValue | null>;
  /** Values in the order of `keys`, null for keys that do not exist. One round trip. */
  getMany(keys: readonly StateKey[]): Promise<(VersionedValue | null)[]>;
  /** Only the versions. Cheaper than {@link getMany}. */
  getVersions(keys: readonly StateKey[]): Promise<(Height | null)[]>;
  /** Keys from `start` (inclusive; empty for the first key) to `end` (exclusive; empty for no end), in order. */
  range(namespace: string, start: string, end: string): AsyncIterable<VersionedEntry>;
  /** The first `pageSize` entries of that range (0 for all) and the start of the next page. */
  page(namespace: string, start: string, end: string, pageSize: number): Promise<StatePage>;
  /**
   * Whether any key of this chaincode's namespace, or any hash in its collections, ever had metadata. If false, a write can skip the
   * lookup of the key's metadata.
   */
  mayHaveMetadata(namespace: string): boolean;
  /** Why the database cannot store a key or its value, or null. Absent if it stores all. */
  writeRefusal?(key: string, value: Uint8Array | null): string | null;
}

/** The first `pageSize` entries of a range, or all for 0. */
export async function firstPage(range: AsyncIterable<VersionedEntry>, pageSize: number): Promise<StatePage> {
  const entries: VersionedEntry[] = [];
  for await (const entry of range) {
    if (pageSize > 0 && entries.length === pageSize) {
      return { entries, bookmark: entry.key };
    }
    entries.push(entry);
  }
  return { entries, bookmark: '' };
}
