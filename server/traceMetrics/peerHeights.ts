import { orderedHeight } from '#diagnosis/ledgers/orderedHeight.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { TraceStore } from '#store/traceStore.ts';

export interface PeerLag {
  readonly channel: string;
  /** Identity ID. */
  readonly peer: string;
  readonly msp: string | null;
  readonly blocks: number;
  /** Time in milliseconds when the first missing block was first seen; null if none is missing or the time is unknown. */
  readonly lacksSince: number | null;
}

/** Computes from the records how far each peer is behind the highest block of its channels. */
export class PeerHeights {
  readonly #store: TraceStore;
  /** Highest known block of each channel. */
  readonly #highest = new Map<string, number>();
  readonly #maxChannels: number;

  constructor(store: TraceStore, maxChannels: number) {
    this.#store = store;
    this.#maxChannels = maxChannels;
  }

  see(blocks: readonly { readonly channel: string; readonly number: number }[]): void {
    for (const { channel, number } of blocks) {
      this.#raise(channel, number);
    }
  }

  async read(nodes: readonly NodeSummary[]): Promise<PeerLag[]> {
    const peers = nodes.filter(({ kind, observed }) => kind === 'peer' && observed);
    for (const { channels } of peers) {
      for (const { channel, height } of channels) {
        if (!this.#highest.has(channel)) {
          const [newest] = (await this.#store.blocks({ channel, limit: 1 })).items;
          if (newest !== undefined) {
            this.#raise(channel, newest.number);
          }
        }
        this.#raise(channel, height - 1);
      }
    }
    const heights = new Map<string, number>();
    for (const [channel, highest] of this.#highest) {
      heights.set(channel, await orderedHeight(this.#store, channel, highest + 1));
    }
    const lags: PeerLag[] = [];
    // Cached by block, because peers mostly lack the same block, and reading a block is expensive with many peers.
    const firstSeen = new Map<string, number | null>();
    for (const { id, msp, channels } of peers) {
      for (const { channel, height } of channels) {
        const ordered = heights.get(channel);
        if (ordered === undefined) {
          continue;
        }
        const blocks = Math.max(0, ordered - height);
        const key = `${height} ${channel}`;
        if (blocks > 0 && !firstSeen.has(key)) {
          const since = (await this.#store.block(channel, height))?.firstSeenAt ?? null;
          firstSeen.set(key, since === null ? null : Date.parse(since));
        }
        lags.push({ channel, peer: id, msp, blocks, lacksSince: firstSeen.get(key) ?? null });
      }
    }
    return lags;
  }

  #raise(channel: string, number: number): void {
    const known = this.#highest.get(channel);
    if (known === undefined && this.#highest.size >= this.#maxChannels) {
      return;
    }
    if (known === undefined || number > known) {
      this.#highest.set(channel, number);
    }
  }
}
