/** The most recent assets that the load can use again. */
export class AssetPool {
  readonly #ids: string[] = [];
  readonly #limit: number;

  constructor(limit: number) {
    this.#limit = limit;
  }

  get size(): number {
    return this.#ids.length;
  }

  add(id: string): void {
    this.#ids.push(id);
    if (this.#ids.length > this.#limit) {
      this.#ids.shift();
    }
  }

  /**
   * Removes and returns an asset, so that no other operation uses it until it is added again. This prevents unintended conflicts.
   * @param random between 0 and 1
   */
  take(random: number): string | null {
    const [id] = this.#ids.splice(Math.floor(random * this.#ids.length), 1);
    return id ?? null;
  }

  /** Like `take`, but does not remove the asset. */
  look(random: number): string | null {
    return this.#ids[Math.floor(random * this.#ids.length)] ?? null;
  }
}
