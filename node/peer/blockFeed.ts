import { setImmediate as nextTurn } from 'node:timers/promises';
import type { ReceivedBlock } from '#node/commit/blockStages.ts';

/**
 * A source's blocks, cut into runs for the pipeline: a run continues while blocks are available, so that their processing overlaps. Without
 * a further block it ends, so that the pipeline drains and reports a rejected block at once.
 */
export class BlockFeed {
  readonly #iterator: AsyncIterator<ReceivedBlock>;
  #next: Promise<IteratorResult<ReceivedBlock>> | null = null;

  constructor(source: AsyncIterable<ReceivedBlock>) {
    this.#iterator = source[Symbol.asyncIterator]();
  }

  /** Resolves when a block is available; false if the source has ended. */
  async ready(): Promise<boolean> {
    return (await this.#ahead()).done !== true;
  }

  /** The available blocks. */
  async *run(): AsyncGenerator<ReceivedBlock, void> {
    while (await Promise.race([this.ready(), nextTurn(false)])) {
      const { value } = await this.#ahead();
      this.#next = null;
      yield value as ReceivedBlock;
    }
  }

  /** Stop the source first. Its remaining blocks are dropped. */
  async close(): Promise<void> {
    await this.#next?.catch(() => undefined);
    await this.#iterator.return?.();
  }

  #ahead(): Promise<IteratorResult<ReceivedBlock>> {
    if (this.#next === null) {
      this.#next = this.#iterator.next();
      this.#next.catch(() => {});
    }
    return this.#next;
  }
}
