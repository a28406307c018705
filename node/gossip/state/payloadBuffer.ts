import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import { Waiters } from '#base/waiters.ts';

/** Buffers blocks until they are next in line, because they arrive in any order. */
export class PayloadBuffer {
  readonly #blocks = new Map<number, ReceivedBlock>();
  readonly #changed = new Waiters();
  readonly #onSize: (size: number) => void;
  #next = 0;

  constructor(onSize: (size: number) => void) {
    this.#onSize = onSize;
  }

  get size(): number {
    return this.#blocks.size;
  }

  /** Number of the next block that the ledger takes. */
  get next(): number {
    return this.#next;
  }

  /** Starts at another block, and drops what comes before it. */
  startAt(next: number): void {
    this.#next = next;
    for (const number of this.#blocks.keys()) {
      if (number < next) {
        this.#blocks.delete(number);
      }
    }
    this.#update();
  }

  /** Number of the first block that neither the ledger nor the buffer has. */
  get firstMissing(): number {
    let number = this.#next;
    while (this.#blocks.has(number)) {
      number++;
    }
    return number;
  }

  has(number: number): boolean {
    return number < this.#next || this.#blocks.has(number);
  }

  /** Returns whether the block was needed. */
  add(block: ReceivedBlock): boolean {
    const { number } = block.view;
    if (this.has(number)) {
      return false;
    }
    this.#blocks.set(number, block);
    this.#update();
    return true;
  }

  /** Drops all blocks. Returns their numbers. */
  clear(): readonly number[] {
    const numbers = [...this.#blocks.keys()];
    this.#blocks.clear();
    this.#update();
    return numbers;
  }

  /** The next block, when it is there. Null if the signal aborts. */
  async take(signal: AbortSignal): Promise<ReceivedBlock | null> {
    while (!signal.aborted) {
      const block = this.#blocks.get(this.#next);
      if (block !== undefined) {
        this.#blocks.delete(this.#next);
        this.#next++;
        this.#update();
        return block;
      }
      await this.#changed.wait(signal);
    }
    return null;
  }

  /**
   * Resolves when there are fewer blocks than this, or when the signal aborts. While the next block is missing there is always room,
   * because only that block can drain the buffer.
   */
  async room(size: number, signal: AbortSignal): Promise<void> {
    while (this.size >= size && this.#blocks.has(this.#next) && !signal.aborted) {
      await this.#changed.wait(signal);
    }
  }

  #update(): void {
    this.#onSize(this.size);
    this.#changed.wake();
  }
}
