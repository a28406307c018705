import { hash } from 'node:crypto';
import { hostname } from 'node:os';
import type { Inventory } from '#trace/checkpoints/inventory.ts';
import {
  INVENTORY_PREFIX,
  INVENTORY_RENEWAL_MS,
  type SavedInventory,
  withRenderedTexts,
} from '#trace/checkpoints/savedInventories.ts';
import type { ReadMarkerOptions } from './readMark.ts';

interface InventoryWriterOptions extends Pick<ReadMarkerOptions, 'id' | 'clock' | 'write'> {
  readonly inventories: () => readonly Inventory[];
}

export const INVENTORY_MS = 500;

/** Saves the sources' inventories in the store, for the servers and the terminal. */
export class InventoryWriter {
  readonly #options: InventoryWriterOptions;
  readonly #saved = new Map<string, { readonly content: string; readonly at: number }>();

  constructor(options: InventoryWriterOptions) {
    this.#options = options;
  }

  /** Clears the checkpoints, because they would become stale, and forwarded ports close when the collector stops. */
  stop(): void {
    this.#save([]);
  }

  tick(): void {
    this.#save(this.#options.inventories());
  }

  #save(inventories: readonly Inventory[]): void {
    const { id, clock, write } = this.#options;
    const at = clock();
    const gone = new Set(this.#saved.keys());
    for (const inventory of inventories) {
      const key =
        INVENTORY_PREFIX + hash('sha256', JSON.stringify([id, inventory.source, inventory.name])).slice(0, 16);
      const content = JSON.stringify(inventory);
      const last = this.#saved.get(key);
      gone.delete(key);
      if (last?.content !== content || at - last.at >= INVENTORY_RENEWAL_MS) {
        const collector = { host: hostname(), pid: process.pid };
        const saved: SavedInventory = { ...withRenderedTexts(inventory), savedAt: at, collector };
        this.#saved.set(key, { content, at });
        write({ checkpoint: () => [key, JSON.stringify(saved)] });
      }
    }
    for (const key of gone) {
      this.#saved.delete(key);
      write({ checkpoint: () => [key, ''] });
    }
  }
}
