import type { LogSink } from '#base/logSink.ts';
import { clearFormerHeight, readFormerHeight } from '#node/ledger/blocks/formerHeight.ts';
import type { LedgerFolders } from '../ledgerFolders.ts';

interface WatchedChannel {
  readonly channelId: string;
  readonly height: number;
  onCommit(listener: () => void): () => void;
}

/**
 * Closed after a reset or rollback, until each channel that is not paused has its former height. An endorsement on an earlier state could
 * approve a double spend.
 */
export class RebuildGate {
  readonly #heights: Map<string, number>;
  readonly #folders: LedgerFolders;
  readonly #log: LogSink;

  private constructor(heights: Map<string, number>, folders: LedgerFolders, log: LogSink) {
    this.#heights = heights;
    this.#folders = folders;
    this.#log = log;
  }

  /** @throws BlockStoreError `corrupt` */
  static async open(folders: LedgerFolders, log: LogSink): Promise<RebuildGate> {
    const heights = new Map<string, number>();
    for (const channel of await folders.activeChannels()) {
      const height = await readFormerHeight(folders.blockFiles(channel));
      if (height > 0) {
        heights.set(channel, height);
        log.warn({ channel, height }, 'Ledger rebuild: proposals are refused until the channel has its former height');
      }
    }
    return new RebuildGate(heights, folders, log);
  }

  get isClosed(): boolean {
    return this.#heights.size > 0;
  }

  /** Call this for each channel that is opened. */
  watch(channel: WatchedChannel): void {
    const former = this.#heights.get(channel.channelId);
    if (former === undefined) {
      return;
    }
    const check = (): void => {
      if (channel.height >= former) {
        stop();
        void this.#reached(channel.channelId);
      }
    };
    const stop = channel.onCommit(check);
    check();
  }

  /** Never rejects. */
  async #reached(channel: string): Promise<void> {
    await clearFormerHeight(this.#folders.blockFiles(channel)).catch((error: unknown) =>
      this.#log.warn({ channel, err: error }, 'failed to remove the former height'),
    );
    if (this.#heights.delete(channel) && !this.isClosed) {
      this.#log.info({}, 'Ledger rebuild: Complete, all channels have their former height. Proposals are accepted');
    }
  }
}
