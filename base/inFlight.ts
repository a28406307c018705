/**
 * A map for work in progress, whose entries come and go thousands of times a second. It wraps each value in a holder, because a plain `Map`
 * would keep deleted values from being collected in the young generation: V8 copies its table again and again, each old table refers to the
 * next, and the first table has long been promoted.
 */
export class InFlight<K, V> {
  readonly #holders = new Map<K, { value: V | undefined }>();

  has(key: K): boolean {
    return this.#holders.has(key);
  }

  get(key: K): V | undefined {
    return this.#holders.get(key)?.value;
  }

  set(key: K, value: V): void {
    this.#holders.set(key, { value });
  }

  /** @returns whether the key was there */
  delete(key: K): boolean {
    const holder = this.#holders.get(key);
    if (holder !== undefined) {
      holder.value = undefined;
    }
    return this.#holders.delete(key);
  }

  /** A copy, so entries may be deleted meanwhile. */
  values(): V[] {
    return Array.from(this.#holders.values(), ({ value }) => value as V);
  }
}
