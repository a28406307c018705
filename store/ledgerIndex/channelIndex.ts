import { getOrMake } from '#base/getOrMake.ts';
import type { RejectedMapping } from '#ledger/assets/answers.ts';
import type { ChaincodeEffects } from '#ledger/assets/applyMapping.ts';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { candidateMappings, type ChosenMapping, shapesOf } from '#ledger/assets/chooseMapping.ts';
import { type DefinedMapping, definedMappings, namesToAsk } from '#ledger/assets/definedMappings.ts';
import { type AssetEntry, type MappingRules, UNNAMED } from '#ledger/assets/mapping.ts';
import type { MappingPreview } from '#ledger/assets/mappingPreview.ts';
import { type MappingSource, mappingSources } from '#ledger/assets/mappingSources.ts';
import type { SavedLineageFields } from '#ledger/assets/savedMapping.ts';
import type { TermReader } from '#ledger/cases/termReader.ts';
import type { LinkReader } from '#ledger/lineage/linkReader.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { LedgerFacts } from '#ledger/tables/ledgerFacts.ts';
import type { KeyLookup, LedgerReader } from '#ledger/tables/ledgerReader.ts';
import { uncollectedTail } from '#trace/history/uncollectedTail.ts';
import type { AnyReader } from '#trace/reader.ts';
import { SYSTEM_CHAINCODES } from '#trace/record/returnedErrors.ts';
import { indexError } from '../errors.ts';
import { type Book, bookedUntil, findBook, openBook } from './books/book.ts';
import { bookReader } from './books/bookReader.ts';
import { bookTransactions } from './books/bookTransactions.ts';
import { dropRemovedBooks } from './books/dropBooks.ts';
import { previewBook } from './books/previewBook.ts';
import { sampleContents } from './books/sampleContents.ts';
import { checkGuessedMapping } from './books/checkGuessedMapping.ts';
import { inBriefSteps, LongJob } from './briefSteps.ts';
import { BlockCopier, dropOutdated } from './copyBlocks.ts';
import { dropExpired, isExpiring } from './expiry/dropExpired.ts';
import { scrubFile } from './expiry/scrubFile.ts';
import type { IndexFile } from './files/indexFile.ts';
import { type HabitReader, habitReader } from './habits/channelHabits.ts';
import { HabitJob } from './habits/countHabits.ts';
import { blockOf, startOf } from './indexDatabase.ts';
import { type Extent, hidesOthers, IndexedLedger } from './indexedLedger.ts';
import type { IndexJob } from './indexJobs.ts';
import { JobQueue, type Pace } from './jobQueue.ts';
import { ChannelLinks } from './lineage/channelLinks.ts';
import { readProgress } from './progress.ts';
import { readerChoices } from './readerChoices.ts';
import { shapesBefore } from './shapes.ts';
import { lastWholeBlock, noticeBlocks, noticeSummaries, waitingSummaries } from './storeChanges.ts';

export interface OpenLedger extends LedgerReader, KeyLookup {
  readonly facts: LedgerFacts;
  /** The chaincodes whose writes may be missing, including those without any stored contents. */
  incompleteChaincodes(): string[];
  readonly terms: TermReader;
  /**
   * The ledger for an export, which retention does not change until `ending` is disposed of. Expired values stay on disk that long.
   * @throws StoreError
   */
  snapshot(ending: DisposableStack): LedgerReader;
  /**
   * Null if no mapping fits the chaincode, or none has this name. With `ending`, it reads from a snapshot, which is taken when the book is
   * complete.
   * @param name of the mapping. Without it, the chaincode's default is used
   */
  assets(chaincode: string, ending?: DisposableStack, name?: string): Promise<AssetReader | null>;
  /** The mappings of `ftl.yaml`, and the saved ones that apply to the user. */
  definedMappings(chaincode: string): DefinedMapping[];
  /** The kinds of records and the events that a mapping can read, with examples. */
  mappingSources(chaincode: string): Promise<MappingSource[]>;
  /** Null if the rules are `use: none`, or the chaincode has no contents. */
  previewMapping(chaincode: string, rules: MappingRules): Promise<MappingPreview | null>;
  /** The links between the records of a chaincode. With `ending`, it reads from a snapshot. */
  links(chaincode: string, ending?: DisposableStack): Promise<LinkReader>;
  /** Counts the habits of all chaincodes. */
  habits(): Promise<HabitReader>;
  /** Null unless a saved choice applies to the user. */
  savedLineageFields(chaincode: string): SavedLineageFields | null;
  /** The guessed mappings that the ledger contradicts. */
  rejectedMappings(chaincode: string): Promise<RejectedMapping[]>;
}

export interface OpenOptions {
  /** After this time, the answers cover only the blocks that were read, and have the omission `indexing`. Reading continues. */
  readonly waitMs?: number | undefined;
  readonly onProgress?: ((block: number, lastBlock: number) => void) | undefined;
}

/** Takes over the jobs that are too long for a server's main thread. */
export interface Relief {
  /** Whether to try no job in this thread first. */
  readonly isBusy: () => boolean;
  readonly run: (reader: AnyReader, job: IndexJob, pace: Pace) => Promise<Extent | null>;
}

const UNHURRIED: Pace = { deadline: Infinity, isGentle: false };

const lastBooked = (book: Book, { lastBlock }: Extent): number =>
  Math.max(0, Math.min(lastBlock, blockOf(bookedUntil(book)) - 1));

/**
 * The ledger index of one channel, for the users with one visibility. Each query first brings it up to date: it notices changes in the
 * store (storeChanges.ts), removes expired data (expiry/), and copies new blocks (copyBlocks.ts). Transfers (books/), the links of
 * lineage (lineage/) and the counts of habits (habits/) are then derived from the copied blocks.
 */
export class ChannelIndex {
  readonly #db: IndexFile;
  readonly #channel: string;
  readonly #mappings: readonly AssetEntry[];
  readonly #relief: Relief | undefined;
  readonly #copying: JobQueue;
  readonly #dropping: JobQueue;
  readonly #counting: JobQueue;
  readonly #links: ChannelLinks;
  /** By the ID of the book. */
  readonly #booking = new Map<number, JobQueue>();

  constructor(db: IndexFile, channel: string, mappings: readonly AssetEntry[], relief?: Relief) {
    this.#relief = relief;
    this.#db = db;
    this.#channel = channel;
    this.#mappings = mappings;
    this.#copying = new JobQueue(db);
    this.#dropping = new JobQueue(db);
    this.#counting = new JobQueue(db);
    this.#links = new ChannelLinks(db);
  }

  open(reader: AnyReader, { waitMs = Infinity, onProgress }: OpenOptions): Promise<OpenLedger> {
    return this.#open(reader, { deadline: performance.now() + waitMs, isGentle: false }, onProgress);
  }

  /** Removes what the store no longer has, without copying anything. */
  async clean(reader: AnyReader): Promise<void> {
    await this.#run(reader, { type: 'clean' }, UNHURRIED);
  }

  /** Runs a job in this thread, however long its steps are. */
  async runHere(
    reader: AnyReader,
    job: IndexJob,
    pace: Pace,
    onProgress?: OpenOptions['onProgress'],
  ): Promise<Extent | null> {
    const db = this.#db;
    switch (job.type) {
      case 'copy':
        return this.#copy(reader, pace, onProgress);
      case 'clean':
        await this.#clean(reader, pace);
        break;
      case 'book':
        await this.#book(openBook(db, job.chaincode, job.mapping), job.extent, pace, onProgress);
        break;
      case 'links':
        await this.#links.derive(job.chaincode, job.extent, pace);
        break;
      case 'habits': {
        const habits = new HabitJob(db, job.extent.isHidden);
        await this.#counting.run(pace, (transactions) => habits.step(job.extent.lastBlock, transactions));
      }
    }
    return null;
  }

  /** With a relief, this thread takes only brief steps. */
  async #run(
    reader: AnyReader,
    job: IndexJob,
    pace: Pace,
    onProgress?: OpenOptions['onProgress'],
  ): Promise<Extent | null> {
    const relief = this.#relief;
    if (relief === undefined) {
      return this.runHere(reader, job, pace, onProgress);
    }
    try {
      if (!relief.isBusy()) {
        return await inBriefSteps(() => this.runHere(reader, job, pace, onProgress));
      }
    } catch (error) {
      if (!(error instanceof LongJob)) {
        throw error;
      }
    }
    const result = await relief.run(reader, job, pace);
    if (job.type === 'clean' || (job.type === 'copy' && pace.isGentle)) {
      // Only the main thread may scrub the file.
      await this.#copying.run(UNHURRIED, () => scrubFile(this.#db));
    }
    return result;
  }

  async #clean(reader: AnyReader, pace: Pace): Promise<void> {
    const [db, channel] = [this.#db, this.#channel];
    await noticeBlocks(db, reader, channel);
    await this.#copying.run(
      pace,
      async () => dropOutdated(db) || (await dropExpired(db, reader, channel)) || scrubFile(db),
    );
    await this.#dropBooks(reader, pace);
  }

  /** The journal is read for each step, because a mapping that was saved meanwhile may already have a book. */
  #dropBooks(reader: AnyReader, pace: Pace): Promise<boolean> {
    return this.#dropping.run(pace, async () => dropRemovedBooks(this.#db, await readerChoices(reader, this.#channel)));
  }

  /** Does in the background, in small steps, all the work that the next query would have to wait for. */
  async advance(reader: AnyReader): Promise<void> {
    // While many summaries wait for refresh, each late summary would make the index copy its blocks again.
    if ((await waitingSummaries(reader)) === 'many') {
      return this.clean(reader);
    }
    const ledger = await this.#open(reader, { deadline: Infinity, isGentle: true }, undefined);
    for (const chaincode of ledger.extent.isIndexing ? [] : ledger.chaincodes()) {
      for (const name of SYSTEM_CHAINCODES.has(chaincode) ? [] : namesToAsk(ledger.definedMappings(chaincode))) {
        await ledger.assets(chaincode, undefined, name);
      }
    }
    for (const chaincode of ledger.extent.isIndexing ? [] : this.#links.chaincodes()) {
      await ledger.links(chaincode);
    }
    if (!ledger.extent.isIndexing) {
      await ledger.habits();
    }
  }

  async #copy(reader: AnyReader, pace: Pace, onProgress: OpenOptions['onProgress']): Promise<Extent> {
    const [db, channel] = [this.#db, this.#channel];
    // This part has no deadline, because a value that a new mask hides must not be shown any more.
    await noticeBlocks(db, reader, channel);
    // A question waits for one step at most. The rest is deleted in the background.
    await this.#dropBooks(reader, pace.isGentle ? pace : { deadline: 0, isGentle: false });
    const target = readProgress(db).lastBlock;
    const waiting = await waitingSummaries(reader);
    const revision = await reader.revision();
    const copier = new BlockCopier(db, reader, channel);
    const isDone = await this.#copying.run(pace, async (transactions) => {
      const hasMore =
        (await dropExpired(db, reader, channel)) ||
        (await noticeSummaries(db, reader, channel, revision)) ||
        scrubFile(db) ||
        (await copier.step(target, transactions));
      onProgress?.(Math.min(target, readProgress(db).next), target);
      return hasMore || scrubFile(db);
    });
    const progress = readProgress(db);
    const { gaps, edition } = progress;
    // Until expiry has ended, the running totals of any block may be wrong.
    const next = isExpiring(db, progress) ? 0 : progress.next;
    if (isDone && next <= Math.min(target, progress.lastBlock)) {
      // Another request has noticed a further change.
      return this.#copy(reader, pace, onProgress);
    }
    const read = Math.max(0, Math.min(target, next - 1));
    const whole = waiting === 'recent' && isDone ? await lastWholeBlock(db, reader, channel, read) : read;
    const [highest] = (await reader.blocks({ channel, limit: 1 })).items;
    return {
      tail: await uncollectedTail(reader, channel, target, highest?.number ?? 0),
      channel,
      gaps,
      lastBlock: whole ?? read,
      isIndexing: !isDone || waiting === 'many' || whole === null,
      isHidden: hidesOthers(reader),
      edition,
    };
  }

  async #open(
    reader: AnyReader,
    pace: Pace,
    onProgress: OpenOptions['onProgress'],
  ): Promise<OpenLedger & IndexedLedger> {
    const [db, channel] = [this.#db, this.#channel];
    const extent = (await this.#run(reader, { type: 'copy' }, pace, onProgress))!;
    const choices = await readerChoices(reader, channel);
    const defined = (chaincode: string) =>
      definedMappings(this.#mappings, choices(chaincode).mappings, { channel, chaincode });
    const choose = (chaincode: string, ending?: DisposableStack, name?: string) => {
      const candidates = this.#candidates(chaincode, defined(chaincode), name);
      return this.#assets(reader, extent, chaincode, candidates, pace, onProgress, ending);
    };
    return Object.assign(new IndexedLedger(db, extent), {
      snapshot: (ending: DisposableStack) => new IndexedLedger(db.snapshot(ending), extent),
      async assets(chaincode: string, ending?: DisposableStack, name?: string) {
        const { assets } = await choose(chaincode, ending, name);
        return name === undefined || assets?.mapping.name === name ? assets : null;
      },
      definedMappings: defined,
      async mappingSources(chaincode: string) {
        const sample = db.read(() => sampleContents(db, chaincode, startOf(extent.lastBlock + 1)));
        return mappingSources(sample, await accountNamesOf(reader));
      },
      previewMapping: async (chaincode: string, rules: MappingRules) => {
        const [mapping] = this.#candidates(chaincode, [{ name: UNNAMED, rules }]);
        return mapping ? previewBook(db, extent, chaincode, mapping, await accountNamesOf(reader)) : null;
      },
      links: async (chaincode: string, ending?: DisposableStack) => {
        await this.#run(reader, { type: 'links', chaincode, extent }, pace);
        return this.#links.open(chaincode, extent, ending);
      },
      habits: async () => {
        await this.#run(reader, { type: 'habits', extent }, pace);
        return habitReader(db, extent);
      },
      savedLineageFields: (chaincode: string) => choices(chaincode).lineage,
      rejectedMappings: async (chaincode: string) => (await choose(chaincode)).rejected,
    });
  }

  /**
   * The mappings for one transaction's effects, without waiting for a book. A guess that was not tested yet counts only if the transaction
   * itself fits it.
   */
  mappingsOf(effects: ChaincodeEffects, defined: readonly DefinedMapping[]): ChosenMapping[] {
    const [db, { chaincode }] = [this.#db, effects];
    const own = shapesOf(effects);
    const isUsable = (mapping: ChosenMapping) => {
      const book = findBook(db, chaincode, mapping);
      return (
        mapping.isConfigured ||
        (book === null ? own.includes(mapping.name) : checkGuessedMapping(book).refutation === undefined)
      );
    };
    const shapes = [...this.#shapes(chaincode), ...own];
    return namesToAsk(defined).flatMap((name) => candidateMappings(defined, shapes, name).find(isUsable) ?? []);
  }

  #shapes(chaincode: string): string[] {
    return shapesBefore(this.#db, chaincode, startOf(readProgress(this.#db).next));
  }

  #candidates(chaincode: string, defined: readonly DefinedMapping[], name?: string): ChosenMapping[] {
    const shapes = this.#shapes(chaincode);
    return shapes.length === 0 ? [] : candidateMappings(defined, shapes, name);
  }

  async #book(book: Book, extent: Extent, pace: Pace, onProgress: OpenOptions['onProgress']): Promise<void> {
    await getOrMake(this.#booking, book.id, () => new JobQueue(this.#db)).run(pace, (transactions) => {
      const hasMore = bookTransactions(book, extent, transactions);
      onProgress?.(lastBooked(book, extent), extent.lastBlock);
      return hasMore;
    });
  }

  /** Builds the book of each candidate mapping in turn, and returns the reader of the first book that the ledger does not contradict. */
  async #assets(
    reader: AnyReader,
    extent: Extent,
    chaincode: string,
    candidates: readonly ChosenMapping[],
    pace: Pace,
    onProgress: OpenOptions['onProgress'],
    ending: DisposableStack | undefined,
  ): Promise<{ readonly assets: AssetReader | null; readonly rejected: RejectedMapping[] }> {
    const rejected: RejectedMapping[] = [];
    for (const mapping of candidates) {
      await this.#run(reader, { type: 'book', chaincode, mapping, extent }, pace, onProgress);
      const book = findBook(this.#db, chaincode, mapping);
      if (book === null) {
        // Its mapping was changed or removed meanwhile.
        throw indexError('index_changed');
      }
      const booked = lastBooked(book, extent);
      const own = { ...extent, lastBlock: booked, isIndexing: extent.isIndexing || booked < extent.lastBlock };
      const trial = mapping.isConfigured ? undefined : checkGuessedMapping(book);
      // An incomplete book cannot refute a guessed mapping. Its answers say that FTL is still reading.
      if (trial?.refutation === undefined || booked < extent.lastBlock) {
        const db = ending === undefined ? this.#db : this.#db.snapshot(ending);
        const ledger = new IndexedLedger(db, own);
        return { assets: bookReader({ ...book, db }, ledger, await accountNamesOf(reader), trial?.fit), rejected };
      }
      rejected.push({ name: mapping.name, ...trial.refutation, ...trial.fit });
    }
    return { assets: null, rejected };
  }
}
