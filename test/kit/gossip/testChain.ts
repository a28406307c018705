import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockSource } from '#node/deliver/blockSource.ts';
import type { GossipChain } from '#node/gossip/channelGossip.ts';
import { type Clock, sleep } from '#base/clock.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { Waiters } from '#base/waiters.ts';
import { isOrdered } from './testBlocks.ts';

export interface AnchorPeer {
  readonly host: string;
  readonly port: number;
}

/** A channel configuration, as far as gossip reads it. */
export function testBundle(organizations: Readonly<Record<string, readonly AnchorPeer[]>>): ChannelBundle {
  const list = Object.entries(organizations).map(([mspId, anchorPeers]) => ({ mspId, anchorPeers }));
  return { application: { organizations: list } } as unknown as ChannelBundle;
}

/** A fake ledger of one channel. It takes blocks from gossip like the real ledger, and records each violation of gossip's contract. */
export class TestChain implements GossipChain {
  readonly channelId: string;
  readonly blocks: BlockView[];
  readonly faults: string[] = [];
  /** Time that a commit takes. */
  commitMs = 5;
  bundle: ChannelBundle;
  onCommit: (block: BlockView) => void = () => {};
  readonly #clock: Clock;
  readonly #changed = new Waiters();
  #source: BlockSource | null = null;

  constructor(genesis: BlockView, channelId: string, bundle: ChannelBundle, clock: Clock) {
    this.blocks = [genesis];
    this.channelId = channelId;
    this.bundle = bundle;
    this.#clock = clock;
  }

  get height(): number {
    return this.blocks.length;
  }

  async block(number: number): Promise<BlockView | null> {
    return this.blocks[number] ?? null;
  }

  async waitForBlock(number: number, signal: AbortSignal): Promise<void> {
    while (this.height <= number) {
      signal.throwIfAborted();
      await this.#changed.wait(signal);
    }
  }

  /** Does what the commit of a configuration block does. */
  reconfigure(bundle: ChannelBundle = this.bundle): void {
    this.bundle = bundle;
    this.#source?.configChanged();
  }

  /** Commits blocks until the signal aborts. */
  async follow(source: BlockSource, signal: AbortSignal): Promise<void> {
    this.#source = source;
    while (!signal.aborted) {
      const walk = new AbortController();
      const stop = (): void => walk.abort();
      signal.addEventListener('abort', stop, { once: true });
      for await (const { view } of source.blocks(walk.signal)) {
        if (view.number !== this.height) {
          this.faults.push(`block ${view.number} in place of ${this.height}`);
        }
        if (!isOrdered(this.channelId, view) || Buffer.compare(view.previousHash, this.blocks.at(-1)!.hash) !== 0) {
          source.reject(this.height, 'it does not belong to this chain');
          break;
        }
        await sleep(this.commitMs, signal, this.#clock);
        if (signal.aborted) {
          break;
        }
        this.blocks.push(view);
        this.onCommit(view);
        this.#changed.wake();
      }
      stop();
      signal.removeEventListener('abort', stop);
    }
  }
}
