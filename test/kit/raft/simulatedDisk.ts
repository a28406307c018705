import type { Entry, HardState, Snapshot } from '#node/orderer/consensus/raft/core/messages.ts';
import type { Ready, Restored } from '#node/orderer/consensus/raft/core/nodeTypes.ts';
import { UnsyncedWrites } from '../simulation/unsyncedWrites.ts';

/** A write-ahead log in memory. A crash keeps only some of the records since the last sync, in their order. */
export class SimulatedDisk {
  #hardState: HardState | null = null;
  #snapshot: Snapshot | null = null;
  #entries: Entry[] = [];
  readonly #unsynced = new UnsyncedWrites();

  write({ snapshot, entries, hardState }: Ready): void {
    if (snapshot !== null) {
      this.#unsynced.push(() => {
        this.#snapshot = snapshot;
        this.#entries = [];
      });
    }
    for (const entry of entries) {
      this.#unsynced.push(() => {
        this.#entries.length = entry.index - (this.#entries[0]?.index ?? entry.index);
        this.#entries.push(entry);
      });
    }
    if (hardState !== null) {
      this.#unsynced.push(() => {
        this.#hardState = hardState;
      });
    }
  }

  /** Saves a snapshot of the node's own state. Some earlier entries remain, because the real log deletes only whole files. */
  writeSnapshot(snapshot: Snapshot, keep: number): void {
    this.#unsynced.push(() => {
      this.#snapshot = snapshot;
      this.#entries = this.#entries.filter(({ index }) => index > snapshot.index - keep);
    });
  }

  sync(): void {
    this.#unsynced.sync();
  }

  /** @returns how many unsynced records are lost */
  crash(share: number): number {
    return this.#unsynced.crash(share);
  }

  /**
   * Returns null until a hard state is saved. Entries that were saved without a hard state are dropped, because nothing depends on them.
   */
  restore(): Restored | null {
    if (this.#hardState === null) {
      this.#snapshot = null;
      this.#entries = [];
      return null;
    }
    return { hardState: this.#hardState, snapshot: this.#snapshot, entries: [...this.#entries] };
  }

  /** Whether the entry survives a crash. */
  holds(index: number, term: number): boolean {
    const entry = this.#entries[index - (this.#entries[0]?.index ?? 0)];
    return index <= (this.#snapshot?.index ?? 0) || entry?.term === term;
  }
}
