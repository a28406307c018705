import { type Dialect, headerHashIn, likelyDialectOf } from '#fabric/protos/blockDialect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { ArchivedFile } from './archivedFile.ts';
import type { BlockFiles } from './blockFiles.ts';
import type { BlockIndex, KnownTx } from './blockIndex.ts';
import { decodeRecord, decodeRecordHeader, type EnvelopePlace, type RecordHeader } from './blockRecord.ts';
import { endOf, nameOf, type RecordPlace, scanFile } from './blockScan.ts';
import { BlockStoreError } from './blockStoreError.ts';
import type { BootstrapInfo } from './bootstrapInfo.ts';
import { indexedBlock } from './indexedBlock.ts';
import { type ChainTip, readBlock } from './storedBlocks.ts';

/** How many numbers describe one position. */
const PLACE = 4;

/**
 * An in-memory index of read-only block files. It reads the first bytes of each block to index the positions and hashes of all blocks
 * (about 150 bytes per block). It indexes transaction IDs (about 150 bytes each) only at the first lookup of an ID, which reads all
 * blocks. A file in object storage is scanned at the first lookup that needs it.
 */
export class ScannedBlockIndex implements BlockIndex {
  readonly #files: BlockFiles;
  readonly #first: number;
  readonly #places: number[] = [];
  readonly #numbers = new Map<string, number>();
  readonly #transactions = new Map<string, KnownTx>();
  readonly #chainBreaks: number[] = [];
  /** Files in object storage that were not scanned yet, with the tip before each. */
  readonly #skipped = new Map<number, { readonly tip: ChainTip; scan: Promise<void> | null }>();
  #indexed: number;
  #tip: ChainTip;
  #end = 0;
  #firstView: BlockView | null = null;
  #dialect: Dialect = 'fabric';
  #indexing: Promise<void> = Promise.resolve();

  constructor(files: BlockFiles, boot: BootstrapInfo | null) {
    this.#files = files;
    this.#first = boot === null ? 0 : boot.lastBlock + 1;
    this.#indexed = this.#first;
    this.#tip = {
      height: this.#first,
      lastHash: boot?.lastHash ?? new Uint8Array(0),
      previousHash: boot?.previousHash ?? new Uint8Array(0),
    };
  }

  /** Blocks whose previous hash is not the hash of the block before. */
  get chainBreaks(): readonly number[] {
    return this.#chainBreaks;
  }

  /** Null if there is no block, or if the first one is unreadable or in object storage. */
  get firstView(): BlockView | null {
    return this.#firstView;
  }

  /** The first block's dialect. */
  get dialect(): Dialect {
    return this.#dialect;
  }

  get tip(): ChainTip {
    return this.#tip;
  }

  /**
   * Indexes the blocks that were added to the files. Ignores an incomplete block at the end of the last file, because its peer is still
   * writing it or crashed while writing it.
   * @throws BlockStoreError `corrupt` if numbers are not consecutive, or if a file before the last one ends within a block
   */
  async refresh(): Promise<void> {
    const count = await this.#files.count();
    for (let file = this.#file; file < count; file++) {
      const from = file === this.#file ? this.#end : 0;
      const isDropped = from === 0 && this.#files.hasArchived && (await this.#files.localSize(file)) === null;
      const archived = isDropped ? await this.#files.archived(file) : null;
      if (archived !== null) {
        this.#skip(file, archived);
        continue;
      }
      const walk = scanFile(this.#files, file, from);
      let step = await walk.next();
      for (; step.done !== true; step = await walk.next()) {
        if (this.#places.length === 0) {
          await this.#readFirst(step.value.place);
        }
        this.#tip = this.#add(step.value.place, step.value.head, this.#tip);
        this.#end = endOf(step.value.place);
      }
      const { offset, torn } = step.value;
      if (torn !== null && file < count - 1) {
        throw new BlockStoreError('corrupt', `${nameOf(file, offset)}: ${torn}`);
      }
      this.#end = file === this.#file ? offset : this.#end;
    }
  }

  async place(number: number): Promise<RecordPlace | null> {
    const at = (number - this.#first) * PLACE;
    await this.#scanSkipped(this.#places[at] ?? -1);
    const [file, offset, prefix, length] = this.#places.slice(at, at + PLACE);
    return at < 0 || length === undefined
      ? null
      : { file: file as number, offset: offset as number, prefix: prefix as number, length };
  }

  async envelopePlace(
    number: number,
    index: number,
  ): Promise<(EnvelopePlace & { readonly record: RecordPlace }) | null> {
    const record = await this.place(number);
    if (record === null) {
      return null;
    }
    const body = await this.#files.read(record.file, record.offset + record.prefix, record.length);
    const place = decodeRecord(body, record.prefix).envelopes[index];
    return place === undefined ? null : { ...place, record };
  }

  async numberOf(hash: Uint8Array): Promise<number | null> {
    const name = nameOfHash(hash);
    for (const file of this.#skipped.keys()) {
      if (!this.#numbers.has(name)) {
        await this.#scanSkipped(file);
      }
    }
    return this.#numbers.get(name) ?? null;
  }

  async transaction(txId: string): Promise<KnownTx | null> {
    await this.#indexTransactions();
    return this.#transactions.get(txId) ?? null;
  }

  async hasTransactions(txIds: readonly string[]): Promise<readonly boolean[]> {
    await this.#indexTransactions();
    return txIds.map((txId) => this.#transactions.has(txId));
  }

  async close(): Promise<void> {
    this.#numbers.clear();
    this.#transactions.clear();
  }

  /** The file of the last block. */
  get #file(): number {
    return this.#places.at(-PLACE) ?? 0;
  }

  async #readFirst(place: RecordPlace): Promise<void> {
    // A damaged ledger still opens. A later read of this block reports the error.
    this.#firstView = await readBlock(this.#files, place, this.#first).catch(() => null);
    this.#dialect = this.#firstView === null ? 'fabric' : likelyDialectOf(this.#firstView);
  }

  #skip(file: number, { first, last, size, lastHash, previousHash }: ArchivedFile): void {
    const { height } = this.#tip;
    if (first !== height) {
      throw new BlockStoreError('corrupt', `${nameOf(file, 0)} contains block ${first}, expected block ${height}`);
    }
    this.#skipped.set(file, { tip: this.#tip, scan: null });
    for (let number = first; number <= last; number++) {
      this.#places.push(file, 0, 0, 0);
    }
    this.#end = size;
    this.#tip = {
      height: last + 1,
      lastHash: Buffer.from(lastHash, 'hex'),
      previousHash: Buffer.from(previousHash, 'hex'),
    };
  }

  async #scanSkipped(file: number): Promise<void> {
    const skipped = this.#skipped.get(file);
    if (skipped === undefined) {
      return;
    }
    const scan = async (): Promise<void> => {
      let { tip } = skipped;
      for await (const { place, head } of scanFile(this.#files, file, 0)) {
        tip = this.#add(place, head, tip);
      }
      this.#skipped.delete(file);
    };
    await (skipped.scan ??= scan().finally(() => (skipped.scan = null)));
  }

  /** @returns the tip after the block */
  #add(place: RecordPlace, head: Uint8Array, tip: ChainTip): ChainTip {
    const name = nameOf(place.file, place.offset);
    let header: RecordHeader;
    try {
      header = decodeRecordHeader(head);
    } catch (cause) {
      throw new BlockStoreError('corrupt', `${name} does not contain a block`, { cause });
    }
    if (header.number !== tip.height) {
      throw new BlockStoreError('corrupt', `${name} contains block ${header.number}, expected block ${tip.height}`);
    }
    if (Buffer.compare(header.previousHash, tip.lastHash) !== 0) {
      this.#chainBreaks.push(header.number);
    }
    const hash = headerHashIn(this.#dialect, header);
    this.#numbers.set(nameOfHash(hash), header.number);
    this.#places.splice(
      (header.number - this.#first) * PLACE,
      PLACE,
      place.file,
      place.offset,
      place.prefix,
      place.length,
    );
    return { height: header.number + 1, lastHash: hash, previousHash: header.previousHash.slice() };
  }

  /** Only one scan runs at a time, and each starts where the previous one ended. */
  #indexTransactions(): Promise<void> {
    const done = this.#indexing.then(() => this.#indexTransactionsNow());
    this.#indexing = done.catch(() => undefined);
    return done;
  }

  async #indexTransactionsNow(): Promise<void> {
    for (; this.#indexed < this.#tip.height; this.#indexed++) {
      const place = (await this.place(this.#indexed)) as RecordPlace;
      const { number, txIds, codes } = indexedBlock(await readBlock(this.#files, place, this.#indexed), place, []);
      for (const [index, txId] of txIds.entries()) {
        if (!this.#transactions.has(txId)) {
          this.#transactions.set(txId, { block: number, index, code: codes[index] as number });
        }
      }
    }
  }
}

function nameOfHash(hash: Uint8Array): string {
  return Buffer.from(hash).toString('latin1');
}
