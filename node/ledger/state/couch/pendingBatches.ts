import { Waiters } from '#base/waiters.ts';
import type { Height } from '#fabric/state/height.ts';
import type { VersionedValue } from '#fabric/state/stateReader.ts';
import type { StateUpdate, StateUpdates } from '#fabric/state/stateUpdates.ts';
import { keyRefusal } from '#fabric/state/couch/refusals.ts';
import { documentId, encodeDocument, isKeptByCouchDb } from './documents.ts';
import type { DocumentWrite } from './documentWrites.ts';
import type { KeyState, StateCache } from './stateCache.ts';

export interface PendingWrite extends DocumentWrite, Omit<KeyState, 'revision'> {
  /** What CouchDB will return, or undefined if only CouchDB knows. */
  readonly stored: VersionedValue | null | undefined;
  /** Settles when its batch is in CouchDB. */
  readonly written: Promise<void>;
}

export interface Batch {
  /** Counts the batches since the database was opened. */
  readonly generation: number;
  readonly height: Height | null;
  /** By namespace and key. */
  readonly writes: ReadonlyMap<string, ReadonlyMap<string, PendingWrite>>;
  readonly written: PromiseWithResolvers<void>;
}

/**
 * Gives each reader one state, although CouchDB has no snapshots. A batch is written only when no reader of an earlier state is left, which
 * is what Go's lock does. But Go also makes new readers wait, so that a reader within a reader would deadlock. Here they start at once, and
 * see the batch overlaid on CouchDB, however much of it is written.
 */
export class PendingBatches {
  readonly #cache: StateCache;
  /** Oldest first. */
  readonly #batches: Batch[] = [];
  /** Number of readers by the generation that they read. */
  readonly #readers = new Map<number, number>();
  readonly #released = new Waiters();
  #generation = 0;

  constructor(cache: StateCache) {
    this.#cache = cache;
  }

  /** The generation of the last batch that was added. */
  get generation(): number {
    return this.#generation;
  }

  /** Holds back the batches after this generation. Call `release` exactly once. */
  hold(generation: number): void {
    this.#readers.set(generation, (this.#readers.get(generation) ?? 0) + 1);
  }

  release(generation: number): void {
    const left = (this.#readers.get(generation) ?? 1) - 1;
    if (left > 0) {
      this.#readers.set(generation, left);
    } else {
      this.#readers.delete(generation);
      this.#released.wake();
    }
  }

  add(updates: StateUpdates, height: Height | null): Batch {
    const written = Promise.withResolvers<void>();
    written.promise.catch(() => {});
    const writes = new Map<string, Map<string, PendingWrite>>();
    for (const [namespace, changes] of updates.namespaces()) {
      const own = new Map<string, PendingWrite>();
      for (const [key, update] of changes) {
        // Validation does not see private keys. A key that CouchDB cannot store cannot be read either, so it is left out. A Go peer panics.
        if (keyRefusal(documentId(namespace, key)) === null) {
          own.set(key, this.#writeOf(namespace, key, update, written.promise));
        }
      }
      writes.set(namespace, own);
    }
    const batch = { generation: ++this.#generation, height, writes, written };
    this.#batches.push(batch);
    return batch;
  }

  /** Resolves when the oldest batch may be written, or the signal is aborted. */
  async mayWrite({ generation }: Batch, signal: AbortSignal): Promise<void> {
    while (!signal.aborted && this.#readers.keys().some((read) => read < generation)) {
      await this.#released.wait(signal);
    }
  }

  /** Call this when the oldest batch has been written to CouchDB. */
  written(): void {
    const batch = this.#batches.shift();
    for (const [namespace, writes] of batch?.writes ?? []) {
      for (const [key, { version, revision = null, value, isInGoCache }] of writes) {
        this.#cache.set(namespace, key, { version, revision, value, isInGoCache });
      }
    }
    batch?.written.resolve();
  }

  /** The last write of a key up to a generation. */
  find(generation: number, namespace: string, key: string): PendingWrite | undefined {
    for (let index = this.#batches.length - 1; index >= 0; index--) {
      const batch = this.#batches[index] as Batch;
      const found = batch.generation <= generation ? batch.writes.get(namespace)?.get(key) : undefined;
      if (found !== undefined) {
        return found;
      }
    }
    return undefined;
  }

  /** The batches up to a generation that write to a namespace, oldest first. */
  touching(generation: number, namespace: string): readonly Batch[] {
    return this.#batches.filter((batch) => batch.generation <= generation && batch.writes.has(namespace));
  }

  #writeOf(namespace: string, key: string, update: StateUpdate, written: Promise<void>): PendingWrite {
    const id = documentId(namespace, key);
    const { members, json } = encodeDocument(update);
    if (update.value === null) {
      return { id, members, isDelete: true, version: null, value: null, stored: null, isInGoCache: false, written };
    }
    const { version } = update;
    const metadata = update.metadata === null ? null : new Uint8Array(update.metadata);
    const valueOf = (bytes: Uint8Array): VersionedValue => ({ value: new Uint8Array(bytes), metadata, version });
    const original = valueOf(update.value);
    const before = this.find(this.#generation, namespace, key) ?? this.#cache.get(namespace, key);
    const isInGoCache = before?.isInGoCache === true && this.#cache.fitsGoCache(namespace, key, original);
    const stored = json === null ? original : isKeptByCouchDb(json) ? valueOf(Buffer.from(json)) : undefined;
    return {
      id,
      members,
      isDelete: false,
      version,
      value: isInGoCache ? original : stored,
      stored,
      isInGoCache,
      written,
    };
  }
}
