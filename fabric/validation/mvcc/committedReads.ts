import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { Height } from '#fabric/state/height.ts';
import { hashedKey, hashedNamespace } from '#fabric/state/namespaces.ts';
import type { StateKey, StateReader, VersionedValue } from '#fabric/state/stateReader.ts';
import { type CommittedValues, hasRepeated } from './keyOperations.ts';

/** Reads all the keys that MVCC of one block needs from the committed state at once. Does not include ranges. */
export class CommittedReads implements CommittedValues {
  readonly #versions = new Map<string, Map<string, Height | null>>();
  readonly #values = new Map<string, Map<string, VersionedValue | null>>();

  /**
   * @param readVersions false if reads are not checked.
   */
  static async load(
    readWriteSets: readonly (readonly NamespaceView[])[],
    state: StateReader,
    readVersions: boolean,
  ): Promise<CommittedReads> {
    const reads = new CommittedReads();
    const versions = new Wanted(reads.#versions);
    const values = new Wanted(reads.#values);
    for (const set of readWriteSets) {
      if (readVersions) {
        wantVersions(set, versions);
      }
      wantValues(set, state, values);
    }
    if (values.keys.length > 0) {
      values.take(await state.getMany(values.keys));
    }
    if (versions.keys.length > 0) {
      versions.take(await state.getVersions(versions.keys));
    }
    return reads;
  }

  version(namespace: string, key: string): Height | null {
    return this.#versions.get(namespace)?.get(key) ?? null;
  }

  latest(namespace: string, collection: string | null, key: string): VersionedValue | null {
    const name = collection === null ? namespace : hashedNamespace(namespace, collection);
    return this.#values.get(name)?.get(key) ?? null;
  }
}

function wantVersions(set: readonly NamespaceView[], versions: Wanted<Height>): void {
  for (const { namespace, reads, collections } of set) {
    for (const { key } of reads) {
      versions.add(namespace, key);
    }
    for (const collection of collections) {
      const name = hashedNamespace(namespace, collection.name);
      for (const { keyHash } of collection.reads) {
        versions.add(name, hashedKey(keyHash));
      }
    }
  }
}

function wantValues(set: readonly NamespaceView[], state: StateReader, values: Wanted<VersionedValue>): void {
  const repeated =
    hasRepeated(set, (one) => one.namespace) || set.some((one) => hasRepeated(one.collections, ({ name }) => name));
  for (const { namespace, writes, metadataUpdates, collections } of set) {
    const metadata = state.mayHaveMetadata(namespace);
    // A key that is written twice needs more than its metadata, see `keyOperations.ts`.
    if (metadata || repeated || !ascending(writes)) {
      for (const { key } of writes) {
        values.add(namespace, key);
      }
    }
    for (const { key } of metadataUpdates) {
      values.add(namespace, key);
    }
    for (const collection of collections) {
      const name = hashedNamespace(namespace, collection.name);
      const written = metadata || repeated || collection.writes.length > 1 ? collection.writes : [];
      for (const { keyHash } of [...written, ...collection.metadataWrites]) {
        values.add(name, hashedKey(keyHash));
      }
    }
  }
}

/** Whether keys are in ascending order, as endorsers write them. Then no key occurs twice. */
function ascending(writes: NamespaceView['writes']): boolean {
  return writes.every(({ key }, index) => index === 0 || (writes[index - 1] as { readonly key: string }).key < key);
}

/** Collects the keys to read, each once, and the maps that receive the results. */
class Wanted<T> {
  readonly keys: StateKey[] = [];
  readonly #answers: Map<string, Map<string, T | null>>;

  constructor(answers: Map<string, Map<string, T | null>>) {
    this.#answers = answers;
  }

  add(namespace: string, key: string): void {
    const found = getOrMake(this.#answers, namespace, () => new Map<string, T | null>());
    if (!found.has(key)) {
      found.set(key, null);
      this.keys.push({ namespace, key });
    }
  }

  take(answers: readonly (T | null)[]): void {
    for (const [index, { namespace, key }] of this.keys.entries()) {
      this.#answers.get(namespace)?.set(key, answers[index] ?? null);
    }
  }
}
