import { getOrMake } from '#base/getOrMake.ts';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { chooseMapping } from '#ledger/assets/chooseMapping.ts';
import type { AssetEntry } from '#ledger/assets/mapping.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { LedgerReader } from '#ledger/tables/ledgerReader.ts';
import { uncollectedTail } from '#trace/history/uncollectedTail.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { Database } from '../sqlite/database.ts';
import { bookedUntil, openBook } from './books/book.ts';
import { bookReader } from './books/bookReader.ts';
import { bookTransactions } from './books/bookTransactions.ts';
import { copyBlocks } from './copyBlocks.ts';
import { blockOf, startOf } from './indexDatabase.ts';
import { type Extent, IndexedLedger } from './indexedLedger.ts';
import { JobQueue } from './jobQueue.ts';
import { readProgress } from './progress.ts';
import { lastWholeBlock, noticeBlocks, noticeSummaries, waitingSummaries } from './storeChanges.ts';

export interface OpenLedger extends LedgerReader {
  /** Null if no mapping fits the chaincode. */
  assets(chaincode: string): Promise<AssetReader | null>;
}

export interface OpenOptions {
  /** After this time, the answers cover only the blocks that were read, and have the omission `indexing`. Reading continues. */
  readonly waitMs?: number | undefined;
  readonly onProgress?: ((block: number, lastBlock: number) => void) | undefined;
}

/** The ledger index of one channel, for the users with one visibility. Each question first brings it up to date. */
export class ChannelIndex {
  readonly #db: Database;
  readonly #channel: string;
  readonly #mappings: readonly AssetEntry[];
  readonly #copying = new JobQueue();
  /** By the ID of the book. */
  readonly #booking = new Map<number, JobQueue>();

  constructor(db: Database, channel: string, mappings: readonly AssetEntry[]) {
    this.#db = db;
    this.#channel = channel;
    this.#mappings = mappings;
  }

  async open(reader: AnyReader, { waitMs = Infinity, onProgress }: OpenOptions): Promise<OpenLedger> {
    const [db, channel] = [this.#db, this.#channel];
    const deadline = performance.now() + waitMs;
    // This part has no deadline, because a value that a new mask hides must not be shown any more.
    await noticeBlocks(db, reader, channel);
    const target = readProgress(db).lastBlock;
    const waiting = await waitingSummaries(reader);
    const revision = await reader.revision();
    const isDone = await this.#copying.run(deadline, async () => {
      const hasMore =
        (await noticeSummaries(db, reader, channel, revision)) || (await copyBlocks(db, reader, channel, target));
      onProgress?.(Math.min(target, readProgress(db).next), target);
      return hasMore;
    });
    const { next, gaps } = readProgress(db);
    const read = Math.max(0, Math.min(target, next - 1));
    const whole = waiting === 'recent' && isDone ? await lastWholeBlock(db, reader, channel, read) : read;
    const [highest] = (await reader.blocks({ channel, limit: 1 })).items;
    const extent: Extent = {
      tail: await uncollectedTail(reader, channel, target, highest?.number ?? 0),
      channel,
      gaps,
      lastBlock: whole ?? read,
      isIndexing: !isDone || waiting === 'many' || whole === null,
      isHidden: (reader.visibility?.organizations ?? null) !== null,
    };
    const assets = (chaincode: string) => this.#assets(reader, extent, chaincode, deadline, onProgress);
    return Object.assign(new IndexedLedger(db, extent), { assets });
  }

  /** The names of the shipped mappings that the chaincode's transactions fitted, with an empty name for those that fitted none. */
  shapes(chaincode: string): string[] {
    const end = startOf(readProgress(this.#db).next);
    return this.#db
      .all('SELECT mapping FROM shape WHERE chaincode = ? AND place < ?', chaincode, end)
      .flat() as string[];
  }

  close(): void {
    this.#db.close();
  }

  async #assets(
    reader: AnyReader,
    extent: Extent,
    chaincode: string,
    deadline: number,
    onProgress: OpenOptions['onProgress'],
  ): Promise<AssetReader | null> {
    const shapes = this.shapes(chaincode);
    const mapping = chooseMapping(this.#mappings, { channel: this.#channel, chaincode }, shapes);
    if (mapping === null || shapes.length === 0) {
      return null;
    }
    const book = openBook(this.#db, chaincode, mapping);
    const booked = () => Math.max(0, Math.min(extent.lastBlock, blockOf(bookedUntil(book)) - 1));
    const names = await accountNamesOf(reader);
    await getOrMake(this.#booking, book.id, () => new JobQueue()).run(deadline, () => {
      const hasMore = bookTransactions(book, extent);
      onProgress?.(booked(), extent.lastBlock);
      return hasMore;
    });
    const own = { ...extent, lastBlock: booked(), isIndexing: extent.isIndexing || booked() < extent.lastBlock };
    return bookReader(book, new IndexedLedger(this.#db, own), names);
  }
}
