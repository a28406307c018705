import { getOrMake } from '#base/getOrMake.ts';
import { BlockConnection } from '#collector/deliver/blockConnection.ts';
import { alternativesOf, type DeliverTarget } from '#collector/deliver/targets.ts';
import type { BlockProvider, Header } from '#evidence/export/blockProvider.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';

/** How long a node may take to send the next block. */
const TIMEOUT_MS = 20_000;

/** Blocks from the Deliver services of nodes. A node that fails is not asked again. */
export class DeliveredBlocks implements BlockProvider, Disposable {
  readonly #targets: Set<DeliverTarget>;
  readonly #connections = new Map<DeliverTarget, BlockConnection>();
  readonly #onFailure: (error: unknown) => void;
  #last: { readonly channel: string; readonly block: BlockView } | null = null;

  constructor(targets: readonly DeliverTarget[], onFailure: (error: unknown) => void) {
    this.#targets = new Set(targets.flatMap((target) => alternativesOf(target)));
    this.#onFailure = onFailure;
  }

  async block(channel: string, number: number): Promise<BlockView | null> {
    if (this.#last?.block.number === number && this.#last.channel === channel) {
      return this.#last.block;
    }
    for await (const block of this.#range({ channel, from: number, to: number, headersOnly: false })) {
      this.#last = { channel, block };
      return block;
    }
    return null;
  }

  headers(channel: string, from: number, to: number): AsyncIterable<Header> {
    return this.#range({ channel, from, to, headersOnly: true });
  }

  [Symbol.dispose](): void {
    for (const connection of this.#connections.values()) {
      connection[Symbol.dispose]();
    }
  }

  async *#range(asked: {
    readonly channel: string;
    readonly from: number;
    readonly to: number;
    readonly headersOnly: boolean;
  }): AsyncGenerator<BlockView, void> {
    let next = asked.from;
    for (const target of this.#targets) {
      if (target.channels?.includes(asked.channel) === false) {
        continue;
      }
      try {
        for await (const block of this.#connection(target).range({ ...asked, from: next }, TIMEOUT_MS)) {
          yield block;
          next = block.number + 1;
        }
      } catch (error) {
        this.#targets.delete(target);
        this.#onFailure(error);
      }
      if (next > asked.to) {
        return;
      }
    }
  }

  #connection(target: DeliverTarget): BlockConnection {
    return getOrMake(this.#connections, target, () => new BlockConnection(target));
  }
}
