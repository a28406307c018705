import { existsSync } from 'node:fs';
import { BoundedMap } from '#base/boundedMap.ts';
import { querySignal } from '#base/priority.ts';
import { orAborted } from '#base/race.ts';
import { tryOr } from '#base/tryOr.ts';
import type { Timer } from '#base/clock.ts';
import { onTicks } from '#base/ticks.ts';
import type { TransactionTransfers } from '#ledger/assets/answers.ts';
import { candidateMappings, shapesOf } from '#ledger/assets/chooseMapping.ts';
import { definedMappings, namesToAsk } from '#ledger/assets/definedMappings.ts';
import type { AssetEntry } from '#ledger/assets/mapping.ts';
import { type PlacedContents, transactionTransfers } from '#ledger/assets/transactionTransfers.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { Trace } from '#trace/trace.ts';
import { hasIndexChanged, indexError, StoreError } from '../errors.ts';
import { endIdleEngines } from '../questions/engines.ts';
import { TEMPORARY } from '../sqlite/database/database.ts';
import { temporaryFolderOfSqlite } from '../sqlite/database/fileFormat.ts';
import { type SkippedTransaction, skippedTransactions } from './attempts.ts';
import { ChannelIndex, type OpenLedger, type OpenOptions, type Relief } from './channelIndex.ts';
import { releaseDeletedFiles } from './expiry/scrubFile.ts';
import { spareBytes } from './files/diskRoom.ts';
import { deleteIndexFile, IndexFile, SMALL_CACHE_KIB, WHOLE_CACHE_KIB } from './files/indexFile.ts';
import { IndexFolder, type IndexName, type IndexPlace, labelOf } from './files/indexFolder.ts';
import type { Extent } from './indexedLedger.ts';
import { type IndexThread, receivedJob, type SentJob, sentJob } from './indexJobs.ts';
import { readerChoices } from './readerChoices.ts';

export type { OpenLedger, OpenOptions };

/** Without a place, all indexes are temporary. */
export interface LedgerIndexOptions extends IndexPlace {
  readonly mappings?: readonly AssetEntry[] | undefined;
  /** Without it, the caller's thread does all jobs, in steps that can take seconds. */
  readonly thread?: IndexThread | undefined;
}

interface Entry {
  readonly name: IndexName;
  readonly index: ChannelIndex;
  readonly db: IndexFile;
}

/**
 * The maximum number of open indexes. An evicted index may still serve an export, so it is left to the garbage collector, which closes its
 * database.
 */
const MAX_OPEN = 64;
/** A smaller channel is indexed in about a second, which is not worth a file. */
const MIN_TRANSACTIONS = 2000;
/** Few transactions can be large too, and the temporary folder may be in memory. */
const MAX_TEMPORARY_BYTES = 8 << 20;
/** Up to this size, a channel gets a temporary index if the disk has no room for a file. */
const MAX_WITHOUT_ROOM = 20_000;
/** How often to close indexes whose files were deleted. A file's space is free only when every connection has closed it. */
const LOOK_MS = 10_000;
/** The commit that fills the write-ahead log to this size also copies it into the file, which must be brief in the main thread. */
const BRIEF_LOG_PAGES = 1000;

const nameOf = ({ visibility }: AnyReader, channel: string): IndexName => ({ channel, visibility: visibility ?? null });

const hasAtLeast = async (reader: AnyReader, channel: string, count: number): Promise<boolean> =>
  (await reader.countTraces({ channel }, count)) >= count;

function reliefBy(thread: IndexThread, name: IndexName, db: IndexFile): Relief {
  db.exec(`PRAGMA wal_autocheckpoint = ${BRIEF_LOG_PAGES}`);
  return {
    isBusy: () => thread.isBusy,
    async run(_reader, job, pace) {
      try {
        const result = await orAborted(thread.run(sentJob(name, job, pace)), querySignal());
        // The result is of another file if this one was deleted meanwhile.
        db.requireInPlace();
        return result;
      } catch (error) {
        // This thread decides when to build the index again, so it must know the size that did not fit.
        throw error instanceof StoreError && error.code === 'index_too_large' ? db.discard(error.code, error) : error;
      }
    },
  };
}

/**
 * The ledger indexes of one store. An index has a channel's valid writes and transfers in the order of the ledger. It is derived from a
 * user's reader, so it is the same for both stores, and contains nothing that this user may not see.
 */
export class LedgerIndexes {
  /** Null if all indexes are temporary. */
  readonly folder: IndexFolder | null;
  readonly #mappings: readonly AssetEntry[];
  readonly #thread: IndexThread | undefined;
  /** The labels of short channels whose blocks are too large for the main thread. Another thread can work only on a file. */
  readonly #costly = new BoundedMap<string, true>(MAX_OPEN);
  /** By label. */
  readonly #entries = new BoundedMap<string, Entry>(MAX_OPEN);
  /**
   * The sizes at which indexes were discarded for lack of disk space. Another attempt needs twice that space, so that FTL does not build
   * them again and again.
   */
  readonly #outgrown = new BoundedMap<string, number>(MAX_OPEN);
  #timer: Timer | undefined;
  #isClosed = false;

  constructor({ mappings = [], thread, ...place }: LedgerIndexOptions = {}) {
    this.#thread = thread;
    this.#mappings = mappings;
    this.folder = IndexFolder.of(place);
  }

  /**
   * Brings the channel's index up to date, and returns its reader. Unless the reader uses a snapshot, its methods throw `index_changed` if
   * retention or damage has changed the index since. @throws StoreError
   */
  async open(reader: AnyReader, channel: string, options: OpenOptions = {}): Promise<OpenLedger> {
    const open = async () => (await this.#entry(reader, channel)).index.open(reader, options);
    this.folder?.noteQuestion(nameOf(reader, channel));
    return open().catch((error: unknown) => (hasIndexChanged(error) ? open() : Promise.reject(error as Error)));
  }

  /** What one transaction moved. It never waits for an index: without one, the transaction's own shape selects the mapping. */
  async transfersOf(reader: AnyReader, trace: Trace, contents: PlacedContents): Promise<TransactionTransfers[]> {
    const { channel } = trace;
    const names = await accountNamesOf(reader);
    const choices = await readerChoices(reader, channel);
    const read = () =>
      transactionTransfers(trace, contents, names, (effects) => {
        const index = this.#current(nameOf(reader, channel))?.index;
        const { chaincode } = effects;
        const defined = definedMappings(this.#mappings, choices(chaincode).mappings, { channel, chaincode });
        return (
          index?.mappingsOf(effects, defined) ??
          namesToAsk(defined).flatMap((name) => candidateMappings(defined, shapesOf(effects), name)[0] ?? [])
        );
      });
    return Promise.try(read).catch((error: unknown) =>
      hasIndexChanged(error) ? read() : Promise.reject(error as Error),
    );
  }

  /** The indexes that are open here or have a file. Deletes the files that are no longer needed. */
  list(): IndexName[] {
    const filed = this.folder?.isUsable === true ? this.folder.tidy() : [];
    this.#closeDeleted();
    const open = this.#entries.entries().map(([, { name }]) => name);
    return [...new Map([...filed, ...open].map((name) => [labelOf(name), name])).values()];
  }

  /** Removes expired and replaced values from an index, if it exists. A file for which that fails is deleted. */
  async clean(reader: AnyReader, channel: string): Promise<void> {
    const name = nameOf(reader, channel);
    if (this.#current(name) === undefined && !this.#hasFile(name)) {
      return;
    }
    try {
      await (await this.#entry(reader, channel)).index.clean(reader);
    } catch (error) {
      // The index is discarded only if it failed itself, not if the store is closed or cannot be reached.
      const db = this.#current(name)?.db;
      if (db !== undefined && db.lastError === error && !this.#isClosed) {
        db.discard('index_changed', error);
      }
      throw error;
    }
  }

  /** Brings an index and all its books up to date in small background steps. An index that is too small for a file is only cleaned. */
  async advance(reader: AnyReader, channel: string): Promise<void> {
    const name = nameOf(reader, channel);
    const mayHaveFile = this.folder?.isUsable === true && !this.#lacksRoom(name);
    if (this.#hasFile(name) || (mayHaveFile && (await this.#isLarge(reader, name)))) {
      const { db, index } = await this.#entry(reader, channel);
      db.requireRoom();
      await index.advance(reader);
    } else {
      await this.clean(reader, channel);
    }
  }

  /** Does a job for the main thread, which has the same index open. */
  async runSent(reader: AnyReader, sent: SentJob): Promise<Extent | null> {
    const { db, index } = await this.#entry(reader, sent.name.channel);
    const result = await index.runHere(reader, ...receivedJob(sent));
    // Otherwise the main thread's next commit would copy the log.
    db.number('PRAGMA wal_checkpoint(PASSIVE)');
    return result;
  }

  /** The latest transactions whose values the open indexes have skipped. */
  skipped(): (SkippedTransaction & { readonly channel: string })[] {
    this.#closeDeleted();
    return [...this.#entries].flatMap(
      ([
        ,
        {
          name: { channel },
          db,
        },
      ]) => skippedTransactions(db).map((one) => Object.assign({ channel }, one)),
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    for (const [, { db }] of this.#entries) {
      db.close();
    }
    this.#entries.clear();
    // They hold copies of the indexes.
    endIdleEngines();
  }

  #closeDeleted(): void {
    this.#entries.entries().forEach(([, { name }]) => this.#current(name));
    releaseDeletedFiles();
  }

  /** Returns the open index. Returns undefined if it is not open, was discarded, or has lost its file. */
  #current(name: IndexName): Entry | undefined {
    const label = labelOf(name);
    const entry = this.#entries.get(label);
    if (entry === undefined || entry.db.isInPlace) {
      return entry;
    }
    entry.db.retire();
    this.#entries.delete(label);
    this.#outgrown.set(label, entry.db.outgrownBytes);
    releaseDeletedFiles();
    return undefined;
  }

  #hasFile(name: IndexName): boolean {
    return this.folder?.isUsable === true && existsSync(this.folder.fileOf(name));
  }

  async #isLarge(reader: AnyReader, name: IndexName): Promise<boolean> {
    const bytes = this.#current(name)?.db.bytes() ?? 0;
    return (
      this.#costly.has(labelOf(name)) ||
      bytes > MAX_TEMPORARY_BYTES ||
      hasAtLeast(reader, name.channel, MIN_TRANSACTIONS)
    );
  }

  #lacksRoom(name: IndexName): boolean {
    this.#current(name);
    const path = this.folder?.isUsable === true ? this.folder.path : temporaryFolderOfSqlite();
    return spareBytes(path) < 2 * (this.#outgrown.get(labelOf(name)) ?? 0);
  }

  async #entry(reader: AnyReader, channel: string): Promise<Entry> {
    const name = nameOf(reader, channel);
    const earlier = this.#current(name);
    const hasFile = earlier !== undefined && earlier.db.path !== TEMPORARY;
    const wantsFile = !hasFile && (this.#hasFile(name) || (await this.#deservesFile(reader, name, earlier)));
    if (this.#isClosed) {
      throw new StoreError('closed', 'The store is closed.');
    }
    // Another request may have opened the index meanwhile.
    const known = this.#current(name);
    const file = wantsFile && (known?.db.path ?? TEMPORARY) === TEMPORARY ? this.#openFile(name) : null;
    if (file !== null) {
      known?.db.retire();
    }
    const db = file ?? known?.db ?? new IndexFile(TEMPORARY, SMALL_CACHE_KIB);
    const entry = db === known?.db ? known : this.#newEntry(name, db);
    this.#entries.set(labelOf(name), entry);
    if (file !== null) {
      this.#timer ??= onTicks(LOOK_MS, () => this.#closeDeleted());
    }
    return entry;
  }

  #newEntry(name: IndexName, db: IndexFile): Entry {
    const thread = this.#thread;
    const inTemporary: Relief = {
      isBusy: () => false,
      run: (reader, job, pace) => {
        if (job.type !== 'copy' || this.#costly.has(labelOf(name))) {
          return index.runHere(reader, job, pace);
        }
        // `open` tries again, with a file if it can have one.
        this.#costly.set(labelOf(name), true);
        throw indexError('index_changed');
      },
    };
    const relief = thread && (db.path === TEMPORARY ? inTemporary : reliefBy(thread, name, db));
    const index: ChannelIndex = new ChannelIndex(db, name.channel, this.#mappings, relief);
    return { name, db, index };
  }

  /** @throws StoreError `index_too_large` */
  async #deservesFile(reader: AnyReader, name: IndexName, temporary: Entry | undefined): Promise<boolean> {
    if (!this.#lacksRoom(name)) {
      return this.folder?.isUsable === true && this.#isLarge(reader, name);
    }
    if (temporary === undefined && (await hasAtLeast(reader, name.channel, MAX_WITHOUT_ROOM))) {
      throw indexError('index_too_large');
    }
    return false;
  }

  /** Returns null if the file cannot be opened, as on a read-only medium. The caller then uses a temporary index, which only costs time. */
  #openFile(name: IndexName): IndexFile | null {
    const folder = this.folder!;
    const open = () => new IndexFile(folder.add(name), name.visibility === null ? WHOLE_CACHE_KIB : SMALL_CACHE_KIB);
    try {
      return open();
    } catch (error) {
      if (!(error instanceof StoreError) || error.code === 'busy') {
        return null;
      }
      deleteIndexFile(folder.fileOf(name));
      return tryOr(open, null);
    }
  }
}
