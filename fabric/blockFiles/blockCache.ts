import { BlockView } from '#fabric/protos/blockView.ts';
import { decodeRecord } from './blockRecord.ts';

/**
 * An LRU cache of block records, with a limit in bytes. It keeps decoded views of only two blocks: the last one stored and the last one
 * read. A view retains all that its readers decode. That is several times the block's size, and the garbage collector would have to move it
 * to the old generation.
 */
export class BlockCache {
  readonly #maxBytes: number;
  /** Records are dropped from their entries, because V8 keeps the deleted entries of a Map until its next full collection. */
  readonly #entries = new Map<number, { record: Uint8Array | null }>();
  #bytes = 0;
  #stored: BlockView | null = null;
  #read: BlockView | null = null;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get(number: number): BlockView | null {
    if (this.#stored?.number === number) {
      return this.#stored;
    }
    const entry = this.#entries.get(number);
    if (entry?.record == null) {
      return null;
    }
    this.#entries.delete(number);
    this.#entries.set(number, entry);
    if (this.#read?.number !== number) {
      this.#read = BlockView.fromParts(decodeRecord(entry.record).parts);
    }
    return this.#read;
  }

  /** Adds a block that was just stored. Readers at the end of the chain share what was decoded for its commit. */
  putStored(view: BlockView, record: Uint8Array): void {
    // Create a new view, so that its `bytes` are the same as after a read from the file.
    this.#stored = this.#put(view.number, record) ? BlockView.fromParts(view, view.envelopes) : null;
  }

  putRead(view: BlockView, record: Uint8Array): void {
    if (this.#put(view.number, record)) {
      this.#read = view;
    }
  }

  /** @returns whether the record was added */
  #put(added: number, record: Uint8Array): boolean {
    if (record.length > this.#maxBytes || this.#entries.has(added)) {
      return false;
    }
    this.#entries.set(added, { record });
    this.#bytes += record.length;
    for (const [number, oldest] of this.#entries) {
      if (this.#bytes <= this.#maxBytes) {
        break;
      }
      this.#entries.delete(number);
      this.#bytes -= oldest.record?.length ?? 0;
      oldest.record = null;
    }
    return true;
  }

  clear(): void {
    this.#entries.clear();
    this.#bytes = 0;
    this.#stored = null;
    this.#read = null;
  }
}
