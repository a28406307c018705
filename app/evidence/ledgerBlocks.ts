import { getOrMake } from '#base/getOrMake.ts';
import { type BlockProvider, headersOf } from '#evidence/export/blockProvider.ts';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import type { GoLedger } from '#fabric/blockFiles/goLedger.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';

/** The ledger folder of a peer or orderer. It is only read, so the node may be running. */
export class LedgerBlocks implements BlockProvider, AsyncDisposable {
  readonly #ledger: GoLedger;
  readonly #readers = new Map<string, Promise<BlockReader & { close(): Promise<void> }>>();
  readonly #onArchived: (error: unknown) => void;
  readonly #reported = new Set<string>();

  /** @param onArchived called for blocks that are only in object storage. Another source may have them */
  constructor(ledger: GoLedger, onArchived: (error: unknown) => void) {
    this.#onArchived = onArchived;
    this.#ledger = ledger;
  }

  async block(channel: string, number: number): Promise<BlockView | null> {
    if (!this.#ledger.channels.includes(channel)) {
      return null;
    }
    const opened = getOrMake(this.#readers, channel, () => this.#ledger.open(channel));
    const reader = await opened;
    try {
      return number < reader.firstBlock ? null : await reader.byNumber(number);
    } catch (error) {
      if (!(error instanceof BlockStoreError && error.code === 'archived')) {
        throw error;
      }
      if (!this.#reported.has(error.message)) {
        this.#reported.add(error.message);
        this.#onArchived(error);
      }
      return null;
    }
  }

  headers(channel: string, from: number, to: number): ReturnType<BlockProvider['headers']> {
    return headersOf(this, channel, from, to);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const opened of this.#readers.values()) {
      await (await opened).close();
    }
  }
}
