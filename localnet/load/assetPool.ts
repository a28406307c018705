/** The most recent assets or coins that the load can use again. */
export class AssetPool<Asset = string> {
  readonly #assets: Asset[] = [];
  readonly #limit: number;

  constructor(limit: number) {
    this.#limit = limit;
  }

  get size(): number {
    return this.#assets.length;
  }

  add(asset: Asset): void {
    this.#assets.push(asset);
    if (this.#assets.length > this.#limit) {
      this.#assets.shift();
    }
  }

  /**
   * Removes and returns an asset, so that no other operation uses it until it is added again. This prevents unintended conflicts.
   * @param random between 0 and 1
   */
  take(random: number): Asset | null {
    const [asset] = this.#assets.splice(Math.floor(random * this.#assets.length), 1);
    return asset ?? null;
  }

  /** Like `take`, but does not remove the asset. */
  look(random: number): Asset | null {
    return this.#assets[Math.floor(random * this.#assets.length)] ?? null;
  }
}
