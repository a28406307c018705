import type { BlockView } from '#fabric/protos/blockView.ts';
import { bytesOf } from './readableCopy.ts';
import type { Damage, Delivered } from './verifierApi.ts';

export type QueueItem = Delivered<BlockView> | Damage;

interface Queued {
  readonly item: QueueItem;
  readonly bytes: number;
  readonly at: number;
}

/** About 500 ordinary transactions. */
export const BATCH_BYTES = 2 << 20;
const QUEUE_BYTES = 4 * BATCH_BYTES;

/** The blocks that wait for the verifier in memory. A batch stays in it until it is verified. */
export class BlockQueue {
  readonly #queued: Queued[] = [];
  #bytes = 0;
  #room: PromiseWithResolvers<void> | undefined;

  get isEmpty(): boolean {
    return this.#queued.length === 0;
  }

  get isFull(): boolean {
    return this.#bytes > QUEUE_BYTES;
  }

  /** Resolves at the next `drop`. */
  get room(): Promise<void> {
    return (this.#room ??= Promise.withResolvers()).promise;
  }

  add(item: QueueItem, at: number): void {
    const bytes = 'block' in item ? bytesOf(item.block) : 0;
    this.#queued.push({ item, bytes, at });
    this.#bytes += bytes;
  }

  /** The oldest first. */
  of(channel: string): readonly Queued[] {
    return this.#queued.filter(({ item }) => item.channel === channel);
  }

  /** The number of the first block of a copy that is to be validated. */
  firstOf(channel: string, copy: string): number | undefined {
    const items = this.of(channel).map(({ item }) => item);
    return items.filter((item) => 'block' in item).find((one) => one.copy === copy && one.taking !== 'context')?.block
      .number;
  }

  batch(): QueueItem[] {
    let bytes = 0;
    const last = this.#queued.findIndex((one) => (bytes += one.bytes) > BATCH_BYTES);
    return this.#queued.slice(0, last < 0 ? undefined : last + 1).map(({ item }) => item);
  }

  /** Removes the oldest blocks, or all. */
  drop(count = Infinity): void {
    this.#bytes -= this.#queued.splice(0, count).reduce((sum, { bytes }) => sum + bytes, 0);
    this.#room?.resolve();
    this.#room = undefined;
  }
}
