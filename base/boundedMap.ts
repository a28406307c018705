/**
 * A map with a maximum size, which removes the entry that was set longest ago. Reading changes nothing, so `entries` is a snapshot that
 * restores it exactly. Unlike `lru-cache`, it allocates no room in advance, which matters for many small or short-lived maps.
 */
export class BoundedMap<K, V> {
  readonly #limit: number;
  readonly #map: Map<K, V>;
  /** An iterator at the oldest key. It is kept between evictions, because a new iterator would step over all deleted entries again. */
  #oldest: Iterator<K> | undefined;

  constructor(limit: number, entries: readonly (readonly [K, V])[] = []) {
    this.#limit = limit;
    this.#map = new Map(entries.slice(-limit));
  }

  get size(): number {
    return this.#map.size;
  }

  get(key: K): V | undefined {
    // Skip the lookup if the map is empty. Most of these maps are empty most of the time, and `Map.get` would still hash the key.
    return this.#map.size === 0 ? undefined : this.#map.get(key);
  }

  has(key: K): boolean {
    return this.#map.has(key);
  }

  set(key: K, value: V): void {
    this.delete(key);
    this.#map.set(key, value);
    if (this.#map.size > this.#limit) {
      this.#oldest ??= this.#map.keys();
      this.#map.delete(this.#oldest.next().value as K);
    }
  }

  delete(key: K): boolean {
    const had = this.#map.size > 0 && this.#map.delete(key);
    if (had) {
      // Drop the iterator, because an idle iterator keeps every earlier hash table of the map in memory.
      this.#oldest = undefined;
    }
    return had;
  }

  clear(): void {
    this.#map.clear();
    this.#oldest = undefined;
  }

  entries(): [K, V][] {
    return [...this.#map];
  }

  [Symbol.iterator](): Iterator<[K, V]> {
    return this.#map.entries();
  }
}

/**
 * Removes the oldest entry of a collection that exceeds the limit. Call it after each addition. Use it instead of `BoundedMap` for a set,
 * or for a map whose entries must keep their position when they are set again.
 */
export function dropOldest<K>(collection: Set<K> | Map<K, unknown>, limit: number): void {
  if (collection.size > limit) {
    collection.delete(collection.keys().next().value as K);
  }
}
