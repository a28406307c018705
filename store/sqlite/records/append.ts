import { atOnce } from '#base/steps.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import { changesSummaries } from '#trace/record/points.ts';
import type { StoredRecord, TraceRecord, TxRef } from '#trace/record/record.ts';
import { normalId } from '../../core/normalId.ts';
import { kindOf } from '../../core/recordKind.ts';
import { StoreError } from '../../errors.ts';
import type { AppendResult } from '../../traceStore.ts';
import type { BlockRow } from './blocks.ts';
import { addContents, prepareContents, type PreparedContents } from '../contents/contents.ts';
import { startContentsEpoch } from '../contents/contentsChanges.ts';
import { readCounter, writeCounter } from '../database/counters.ts';
import { deleteLedgerIndexes } from '../database/ledgerIndexFolder.ts';
import { listedKeys } from '../search/listedKeys.ts';
import type { Parts } from '../parts.ts';
import { RowBuffer } from '../database/rowBuffer.ts';
import { addSpan } from './spans.ts';
import { invalidate, IN_BLOCK_RANGE, UNDECIDED_NEAR_BLOCKS } from '../refresh/invalidations.ts';
import { TransactionBatch } from './transactionBatch.ts';
import type { Transaction } from './transactions.ts';
import { Watermarks } from './watermarks.ts';

const RECORD_ID = /^[0-9a-f]{16}$/;

type BlockReference = NonNullable<TraceRecord['ftl']['block']>;

/** Stores each record with its transaction, its block or the network, and notes which summaries the new records make outdated. */
export class Appender {
  readonly #parts: Parts;
  #hasWrittenContents = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  append(
    records: readonly StoredRecord[],
    checkpoints?: ReadonlyMap<string, string>,
    contents: PreparedContents = atOnce(prepareContents(records)),
  ): AppendResult {
    const { db } = this.#parts;
    const invalid = records.find(({ id }) => !RECORD_ID.test(id));
    if (invalid !== undefined) {
      throw new StoreError('invalid_record', `"${invalid.id}" is not a valid record ID.`);
    }
    const { hasReplacedContents, writtenContents, ...result } = this.#parts.write(() => {
      const batch = records.length === 0 ? null : new Batch(this.#parts, contents);
      const added = batch?.write(records) ?? 0;
      const written = batch?.writtenContents ?? 0;
      if (written > 0 && !this.#hasWrittenContents) {
        startContentsEpoch(db, written);
      }
      for (const [name, value] of checkpoints ?? []) {
        db.run('INSERT OR REPLACE INTO checkpoint (name, value) VALUES (?, ?)', name, value);
      }
      return {
        added,
        known: records.length - added,
        hasReplacedContents: batch?.hasReplacedContents,
        writtenContents: written,
      };
    });
    this.#hasWrittenContents ||= writtenContents > 0;
    if (hasReplacedContents === true) {
      deleteLedgerIndexes(db.path);
      db.emptyLog();
    }
    return result;
  }
}

/** The rows that one call of `append` writes. */
class Batch {
  readonly #parts: Parts;
  readonly #watermarks: Watermarks;
  readonly #transactions: TransactionBatch;
  readonly #records: RowBuffer;
  /** The transaction of each row in `#records`. */
  readonly #owners: Transaction[] = [];
  /** Time of the newest record of each block that has changed. */
  readonly #touchedBlocks = new Map<BlockRow, number>();
  /** First and last block with a new list of transactions, by channel. */
  readonly #listed = new Map<number, readonly [first: number, last: number]>();
  /** The transactions with new contents, whose numbers are part of the sums of behaviour. */
  readonly #withContents: TraceKey[] = [];
  readonly #contents: PreparedContents;
  hasReplacedContents = false;

  constructor(parts: Parts, contents: PreparedContents) {
    this.#contents = contents;
    this.#parts = parts;
    this.#watermarks = new Watermarks(parts.db);
    this.#transactions = new TransactionBatch(parts);
    this.#records = new RowBuffer(parts.db, 'INSERT OR IGNORE INTO record (tx, id, data)');
  }

  get writtenContents(): number {
    return this.#withContents.length;
  }

  /** Returns the number of new records. */
  write(records: readonly StoredRecord[]): number {
    const { db, keys } = this.#parts;
    keys.reset();
    this.#transactions.preload(records.map(({ record: { ftl } }) => ftl.tx_id ?? ftl.tx_id_prefix ?? ''));
    const ids = Buffer.from(records.map(({ id }) => id).join(''), 'hex');
    const { buffer, byteOffset } = ids;
    let added = 0;
    for (const [n, { record }] of records.entries()) {
      if (this.#add(new Uint8Array(buffer, byteOffset + n * 8, 8), record)) {
        added++;
      }
    }
    // If any row of a statement is new, all its transactions are enqueued. For those without a new record, refresh changes nothing.
    added += this.#records.flush((first, end) => {
      for (let n = first; n < end; n++) {
        this.#transactions.touch(this.#owners[n] as Transaction);
      }
    });
    keys.flush();
    this.#transactions.write();
    this.#writeBlocks();
    this.#watermarks.write();
    if (this.#withContents.length > 0) {
      this.#parts.counts.touch(listedKeys(this.#parts, this.#withContents));
    }
    if (added > 0) {
      writeCounter(db, 'records', readCounter(db, 'records') + added);
    }
    return added;
  }

  /** Returns whether the record was new. The records of transactions are counted when they are flushed. */
  #add(id: Uint8Array, record: TraceRecord): boolean {
    const { ftl } = record;
    // Spans are handled separately, because they are not part of a node's record stream.
    if (ftl.point === 'span') {
      return ftl.span === undefined ? this.#addLoose(id, record) : addSpan(this.#parts.db, id, record, ftl.span);
    }
    const row = this.#contents.get(record);
    if (row !== undefined) {
      const outcome = addContents(this.#parts.db, id, row);
      this.hasReplacedContents ||= outcome === 'replaced';
      if (outcome !== 'known') {
        this.#withContents.push(row.contents);
      }
      return outcome === 'added';
    }
    this.#watermarks.stream(record);
    const kind = kindOf(record);
    switch (kind) {
      case 'network':
        return this.#parts.facts.add(id, record);
      case 'full':
      case 'shortened':
        this.#addToTransaction(id, record, kind);
        return false;
      case 'block':
        return this.#addToBlock(id, record, ftl.block as BlockReference);
      case 'range':
        return this.#addRange(id, record, ftl.block as BlockReference);
      default:
        return this.#addLoose(id, record);
    }
  }

  #addToTransaction(id: Uint8Array, record: TraceRecord, kind: 'full' | 'shortened'): void {
    const { encoder, blocks, keys } = this.#parts;
    const { ftl } = record;
    const txId = (kind === 'full' ? ftl.tx_id : ftl.tx_id_prefix) as string;
    const tx = this.#transactions.ensure(kind, this.#channel(record), txId, record['@timestamp']);
    if (ftl.block !== undefined && tx.channelKey !== 0 && kind === 'full') {
      const row = blocks.ensure(tx.channelKey, ftl.block.number, tx.base);
      if (ftl.txs !== undefined) {
        this.#internList(row, ftl.txs);
      }
      this.#addMember(row, tx);
    }
    this.#transactions.noteOutcome(tx, ftl);
    keys.add(tx, record);
    this.#records.add(tx.key, id, encoder.encode(record, tx));
    this.#owners.push(tx);
  }

  #addToBlock(id: Uint8Array, record: TraceRecord, { number }: BlockReference): boolean {
    const { db, encoder, blocks } = this.#parts;
    const { txs, point } = record.ftl;
    const channel = this.#channel(record);
    const row = blocks.ensure(channel, number, approximateTime(record['@timestamp']));
    if (txs !== undefined && channel !== 0) {
      this.#internList(row, txs);
    }
    const sql = 'INSERT OR IGNORE INTO block_record (block, id, data) VALUES (?, ?, ?)';
    if (db.run(sql, row.key, id, encoder.encode(record, row)) === 0) {
      return false;
    }
    if (!changesSummaries(point)) {
      return true;
    }
    this.#touchBlock(row, encoder.time);
    if (txs !== undefined) {
      const [first, last] = this.#listed.get(channel) ?? [number, number];
      this.#listed.set(channel, [Math.min(first, number), Math.max(last, number)]);
    }
    if (point === 'gossip.commit' && channel !== 0) {
      this.#watermarks.commit(record, channel, number);
    }
    return true;
  }

  /** Adds a record about several blocks. `level` is the magnitude of the range's length, so that a lookup reads few rows per level. */
  #addRange(id: Uint8Array, record: TraceRecord, { number: first, last = first }: BlockReference): boolean {
    const channel = this.#channel(record);
    const added = this.#parts.db.run(
      'INSERT OR IGNORE INTO range_record (channel, level, first, id, last, time, json) VALUES (?, ?, ?, ?, ?, ?, ?)',
      channel,
      Math.floor(Math.log2(last - first + 1)),
      first,
      id,
      last,
      approximateTime(record['@timestamp']),
      JSON.stringify(record),
    );
    if (added === 0) {
      return false;
    }
    invalidate(this.#parts.db, IN_BLOCK_RANGE, channel, first, last);
    return true;
  }

  /** The table `loose` keeps the records that belong to no transaction, no block and no fact. No trace shows them. */
  #addLoose(id: Uint8Array, record: TraceRecord): boolean {
    const time = approximateTime(record['@timestamp']);
    const sql = 'INSERT OR IGNORE INTO loose (id, time, json) VALUES (?, ?, ?)';
    return this.#parts.db.run(sql, id, time, JSON.stringify(record)) === 1;
  }

  #internList(block: BlockRow, txs: readonly TxRef[]): void {
    this.#parts.txLists.intern(block, txs, () => {
      const rows = this.#transactions.ensureListed(block, txs);
      for (const tx of rows) {
        if (tx !== null) {
          this.#addMember(block, tx);
        }
      }
      return rows;
    });
  }

  #addMember(block: BlockRow, tx: Transaction): void {
    if (this.#transactions.addMember(block, tx)) {
      this.#touchBlock(block, block.base);
    }
  }

  #channel({ ftl }: TraceRecord): number {
    return this.#parts.channels.intern(normalId(ftl.channel ?? ''));
  }

  #touchBlock(row: BlockRow, time: number): void {
    const last = this.#touchedBlocks.get(row);
    if (last === undefined || time > last) {
      this.#touchedBlocks.set(row, time);
    }
  }

  /** Gives the changed blocks new revisions, and invalidates the summaries that these blocks affect. */
  #writeBlocks(): void {
    const { db } = this.#parts;
    if (this.#touchedBlocks.size > 0) {
      let revision = readCounter(db, 'revision');
      for (const [row, last] of this.#touchedBlocks) {
        db.run('UPDATE block SET last = max(last, ?), revision = ? WHERE key = ?', last, ++revision, row.key);
        if (!this.#transactions.isNewBlock(row)) {
          invalidate(db, IN_BLOCK_RANGE, row.channelKey, row.block, row.block);
        }
      }
      writeCounter(db, 'revision', revision);
    }
    for (const [channel, [first, last]] of this.#listed) {
      invalidate(db, UNDECIDED_NEAR_BLOCKS, channel, first, last);
    }
  }
}
