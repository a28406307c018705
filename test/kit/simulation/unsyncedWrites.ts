/** The writes to a disk since its last sync. A crash keeps only some of them, in their order. */
export class UnsyncedWrites {
  readonly #writes: (() => void)[] = [];

  push(write: () => void): void {
    this.#writes.push(write);
  }

  sync(): void {
    for (const write of this.#writes.splice(0)) {
      write();
    }
  }

  /** @param share the fraction of the writes that survive, in [0, 1) @returns the number of lost writes */
  crash(share: number): number {
    const lost = this.#writes.splice(Math.floor(share * (this.#writes.length + 1))).length;
    this.sync();
    return lost;
  }
}
