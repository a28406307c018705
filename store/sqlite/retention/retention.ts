import { isNear, type Occurrence } from '../../core/occurrences.ts';
import { retentionTime } from '../../core/retention.ts';
import { dropBlockPeriods } from '../records/blockPeriods.ts';
import { dropContents } from '../contents/contents.ts';
import { readCounter, writeCounter } from '../database/counters.ts';
import { IN_LIST } from '../database/database.ts';
import { dropDependences } from '../refresh/dependences.ts';
import { enqueueSelected, NORMAL } from '../refresh/refreshQueue.ts';
import { countExpired, type KeptSums } from './countExpired.ts';
import { dropExpiredDay } from './expiredTables.ts';
import { Expiry } from './expiry.ts';
import { listedKeys } from '../search/listedKeys.ts';
import type { Parts } from '../parts.ts';
import { timeOf } from '../records/recordDecoder.ts';
import { invalidate, IN_BLOCK_RANGE } from '../refresh/invalidations.ts';
import { TransactionBatch } from '../records/transactionBatch.ts';
import type { Transaction } from '../records/transactions.ts';
import { sweepEdges } from './unusedEdges.ts';

/** Maximum number of rows checked per transaction, and maximum time for which the write lock is held. */
const CHUNK = 500;
const LONGEST_MS = 30;
/** Pages released to the file system per step. */
const PAGES = 2000;

/** The transactions of a block that are in the refresh queue. */
const WAITING_IN_BLOCK = 'SELECT dirty.tx FROM member CROSS JOIN dirty ON dirty.tx = member.tx WHERE block = ?';
/** Selects a transaction if it is in the refresh queue and has no summary yet. */
const WAITING_FOR_FIRST = 'SELECT tx FROM dirty WHERE tx = ?1 AND NOT EXISTS (SELECT 1 FROM summary WHERE tx = ?1)';

type Candidate = readonly [base: number, key: number];
const FIRST: Candidate = [-Infinity, 0];

/** Deletes in chunks what core/retention.ts does not keep. Each call of `step` is one short transaction. */
export class Retention {
  readonly #parts: Parts;
  readonly #before: number;
  readonly #chunk: number;
  #phase: 'contents' | 'blocks' | 'transactions' | 'spans' | 'rest' | 'edges' | 'space' | 'done' = 'contents';
  #afterContents: 'blocks' | 'space' = 'blocks';
  #after = FIRST;
  /** Prefixes whose rows were examined and partly kept. */
  readonly #examined = new Set<string>();
  /** Keys of duplicate transactions that are in the refresh queue only because one of their blocks was deleted. */
  readonly #enqueued = new Set<unknown>();
  #sums: KeptSums | null = null;
  records = 0;
  traces = 0;

  constructor(parts: Parts, before: string, chunk = CHUNK) {
    this.#parts = parts;
    this.#before = retentionTime(before);
    this.#chunk = chunk;
  }

  /** Creates a retention run that deletes only contents. */
  static ofContents(parts: Parts, before: string): Retention {
    const retention = new Retention(parts, before);
    retention.#afterContents = 'space';
    return retention;
  }

  /** Makes retention count the traces that it deletes. Traces that are not summarised yet stay until the next run. */
  keeping(sums: KeptSums | null): this {
    this.#sums = sums;
    return this;
  }

  /** Performs a step. Returns whether more steps are needed. After an error, the next retention run resumes the work. */
  step(): boolean {
    const { db } = this.#parts;
    if (this.#phase === 'done') {
      return false;
    }
    if (this.#phase === 'space') {
      db.exec(`PRAGMA incremental_vacuum(${PAGES})`);
      if (db.number('PRAGMA freelist_count') === 0) {
        this.#phase = 'done';
        // Until a checkpoint, the file has the deleted records, and the log has earlier versions of its pages.
        if (this.records > 0) {
          db.emptyLog();
        }
      }
      return this.#phase !== 'done';
    }
    const before = this.records;
    this.#parts.write(() => {
      this.#work();
      const dropped = this.records - before;
      if (dropped > 0) {
        writeCounter(db, 'records', Math.max(0, readCounter(db, 'records') - dropped));
        writeCounter(db, 'unswept', readCounter(db, 'unswept') + dropped);
      }
    });
    return true;
  }

  #work(): void {
    if (this.#phase === 'contents') {
      this.#contents();
    } else if (this.#phase === 'blocks') {
      this.#blocks();
    } else if (this.#phase === 'transactions') {
      this.#transactions();
    } else if (this.#phase === 'spans') {
      this.#spans();
    } else if (this.#phase === 'rest') {
      this.#rest();
    } else if (!sweepEdges(this.#parts.db, this.#chunk)) {
      this.#next('space');
    }
  }

  #next(phase: 'blocks' | 'transactions' | 'spans' | 'rest' | 'edges' | 'space'): void {
    this.#phase = phase;
    this.#after = FIRST;
  }

  #contents(): void {
    const transactions = dropContents(this.#parts.db, this.#before, this.#chunk);
    this.#parts.counts.touch(listedKeys(this.#parts, transactions));
    const dropped = transactions.length;
    this.records += dropped;
    if (dropped === 0) {
      this.#next(this.#afterContents);
    }
  }

  #blocks(): void {
    const { db } = this.#parts;
    const expiry = new Expiry(this.#parts, this.#before);
    const candidates = this.#candidates('block');
    this.#visit(candidates, (block) => {
      if (expiry.keepsBlock(block) || this.#awaitsSummary(WAITING_IN_BLOCK, block)) {
        return;
      }
      // Summarise transactions with a duplicate ID again, because their other block may keep them.
      const duplicates = `SELECT own.tx FROM member AS own CROSS JOIN member AS other ON other.tx = own.tx
        WHERE own.block = ?1 AND other.block <> ?1`;
      enqueueSelected(db, this.#parts.now(), NORMAL, duplicates, block);
      if (this.#sums !== null) {
        db.all(duplicates, block).forEach(([tx]) => this.#enqueued.add(tx));
      }
      this.records += db.run('DELETE FROM block_record WHERE block = ?', block);
      db.run('DELETE FROM member WHERE block = ?', block);
      db.run('DELETE FROM tx_list WHERE block = ?', block);
      db.run('DELETE FROM block WHERE key = ?', block);
    });
    if (candidates.length === 0) {
      this.#next('transactions');
    }
  }

  /** Decides about all rows that share a shortened ID at once, because deleting one of them changes what the others resolve to. */
  #transactions(): void {
    const candidates = this.#candidates('tx');
    const keys = candidates.map(([, key]) => key);
    const expiry = new Expiry(this.#parts, this.#before);
    const { reader } = expiry;
    const { ids } = reader;
    const loaded = reader.preload(keys);
    const dropped: Transaction[] = [];
    const decided = new Set<number>();
    const changed = new Set<string>();
    this.#visit(candidates, (key) => {
      const { txId } = loaded.get(key)!;
      const prefix = ids.sharedPrefix(txId);
      if (decided.has(key) || (prefix !== undefined && this.#examined.has(prefix))) {
        return;
      }
      const rows = ids.related(txId);
      if (rows.some((row) => this.#awaitsSummary(WAITING_FOR_FIRST, row.key))) {
        return;
      }
      const { rows: expired, occurrences, traces } = expiry.of(rows);
      for (const one of occurrences) {
        this.#dropOccurrence(ids.row('shortened', one.channel, one.txId)!, one);
      }
      this.traces += traces;
      rows.forEach((row) => decided.add(row.key));
      expired.forEach((row) => dropped.push(row));
      if (expired.length < rows.length) {
        if (prefix !== undefined) {
          this.#examined.add(prefix);
        }
        [...expired, ...occurrences].forEach((row) => changed.add(row.txId));
      }
    });
    for (const tx of dropped) {
      this.#parts.keys.drop(tx, reader.loaded(tx.key).records.bytesOf(tx.key));
    }
    this.#drop(JSON.stringify(dropped.map(({ key }) => key)));
    // Resolve the related IDs again, because after a deletion one of them may be the only candidate for a shortened ID.
    const batch = new TransactionBatch(this.#parts);
    changed.forEach((txId) => batch.reconsider(txId));
    batch.write();
    if (keys.length === 0 && !dropDependences(this.#parts.db, this.#before, this.#chunk)) {
      this.#next('spans');
    }
  }

  /**
   * Returns the next rows that may be old. The base time is that of a record of the row, of its block or of one of its transactions, so a
   * row with a recent base time is kept.
   */
  #candidates(table: 'block' | 'tx'): Candidate[] {
    const sql = `SELECT base, key FROM ${table} WHERE (base, key) > (?, ?) AND base < ? ORDER BY base, key LIMIT ?`;
    return this.#parts.db.all(sql, ...this.#after, this.#before, this.#chunk) as unknown as Candidate[];
  }

  /** Whether rows must stay until refresh has summarised them, because deleted traces are counted from their summaries. */
  #awaitsSummary(sql: string, key: number): boolean {
    return this.#sums !== null && this.#parts.db.all(sql, key).some(([tx]) => !this.#enqueued.has(tx));
  }

  /** Visits as many rows as the step has time for. */
  #visit(candidates: readonly Candidate[], visit: (key: number) => void): void {
    const deadline = performance.now() + LONGEST_MS;
    for (const [base, key] of candidates) {
      if (performance.now() > deadline) {
        return;
      }
      this.#after = [base, key];
      visit(key);
    }
  }

  /** Deletes some of the records of a shortened ID. */
  #dropOccurrence(tx: Transaction, occurrence: Occurrence): void {
    const { db, keys } = this.#parts;
    for (const [id, data] of db.all('SELECT id, data FROM record WHERE tx = ?', tx.key) as [Uint8Array, Uint8Array][]) {
      if (isNear(occurrence, timeOf(data, tx.base))) {
        keys.drop(tx, [data]);
        this.records += db.run('DELETE FROM record WHERE tx = ? AND id = ?', tx.key, id);
      }
    }
  }

  #spans(): void {
    const sql = 'DELETE FROM span WHERE key IN (SELECT key FROM span WHERE time < ? LIMIT ?)';
    const dropped = this.#parts.db.run(sql, this.#before, this.#chunk);
    this.records += dropped;
    if (dropped === 0) {
      this.#next('rest');
    }
  }

  /** @param keys of `tx`, as JSON */
  #drop(keys: string): void {
    const { db } = this.#parts;
    this.records += db.run(`DELETE FROM record WHERE tx ${IN_LIST}`, keys);
    if (this.#sums !== null) {
      countExpired(this.#parts, keys, this.#sums);
    }
    this.#parts.counts.beforeDelete(keys);
    for (const table of ['summary', 'unsettled', 'read_basis', 'dirty']) {
      db.run(`DELETE FROM ${table} WHERE tx ${IN_LIST}`, keys);
    }
    db.run(`DELETE FROM tx WHERE key ${IN_LIST}`, keys);
  }

  #rest(): void {
    const { db } = this.#parts;
    if (dropExpiredDay(db, this.#sums?.since ?? Infinity)) {
      return;
    }
    const ranges = db.all('DELETE FROM range_record WHERE time < ? RETURNING channel, first, last', this.#before);
    this.records += ranges.length;
    for (const [channel, first, last] of ranges as [number, number, number][]) {
      invalidate(db, IN_BLOCK_RANGE, channel, first, last);
    }
    this.records += db.run('DELETE FROM loose WHERE time < ?', this.#before);
    // With sums, keep the summaries near these events, which expire next. Without the events, a lost transaction would be counted as
    // unknown.
    this.records += this.#parts.facts.dropEvents(this.#before, this.#sums !== null);
    db.run(`DELETE FROM shape WHERE NOT EXISTS (SELECT 1 FROM summary WHERE shape = shape.key)
      AND key NOT IN (SELECT shape FROM unsettled)`);
    dropBlockPeriods(db, this.#before);
    this.#next('edges');
  }
}
