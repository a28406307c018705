import type { AnyReader } from '#trace/reader.ts';
import type { Database } from '../sqlite/database/database.ts';
import { beginStep } from './briefSteps.ts';
import { blockOf, rewind, startOf } from './indexDatabase.ts';
import { type Progress, readProgress, saveStep } from './progress.ts';
import { readBlocks } from './readBlocks.ts';
import { TransactionWriter } from './transactionWriter.ts';

/** The largest page of a search. */
const MAX_STEP = 1000;
/** Transactions that one step deletes. The write-ahead log must hold all that a step changes. */
const REWIND_STEP = 2000;

/**
 * Copies the transactions of a channel from the store into the ledger index, a few whole blocks in each step. If an earlier block has
 * changed, the index deletes its rows from that block on (`rewind`), and copies them again.
 */
export class BlockCopier {
  readonly #db: Database;
  readonly #reader: AnyReader;
  readonly #channel: string;
  #written: { readonly writer: TransactionWriter; readonly deletions: number } | undefined;
  /** Steps grow while the transactions turn out to be small. */
  #limit = 50;
  /**
   * Estimates how many blocks a step needs. Its search asks only for these blocks, because Elasticsearch would otherwise sort all later
   * transactions.
   */
  #blocksPerTransaction = Infinity;

  constructor(db: Database, reader: AnyReader, channel: string) {
    this.#db = db;
    this.#reader = reader;
    this.#channel = channel;
  }

  /** Copies the next few blocks. Returns whether more follow, up to `lastBlock`. */
  async step(lastBlock: number, maxTransactions: number): Promise<boolean> {
    const db = this.#db;
    const known = readProgress(db);
    // A few outdated blocks are replaced in one transaction, so that a running question does not miss them.
    if (known.next > lastBlock || firstToRewind(db, known) > known.next) {
      return dropOutdated(db);
    }
    const limit = Math.min(this.#limit, maxTransactions, MAX_STEP);
    const blocks = Math.max(1, Math.floor(limit * this.#blocksPerTransaction));
    const range = [known.next, Math.min(lastBlock, known.next + blocks - 1)] as const;
    const { transactions, lastBlock: held } = await readBlocks(this.#reader, this.#channel, range, limit);
    this.#blocksPerTransaction = (held + 1 - known.next) / transactions.length;
    this.#limit = 2 * transactions.length + 50;
    const deletions = known.deletions + Number(known.held >= known.next);
    const writer = this.#written?.deletions === deletions ? this.#written.writer : new TransactionWriter(db);
    const isSaved = saveStep(db, known, { next: held + 1, held, deletions }, () => {
      if (known.held >= known.next) {
        rewindStep(db, known.next);
      }
      writer.addBlocks(transactions);
    });
    this.#written = { writer, deletions };
    return !isSaved || held < lastBlock;
  }
}

/** Deletes the last few of the blocks that must be read again. Returns whether there were any. */
export function dropOutdated(db: Database): boolean {
  const known = readProgress(db);
  if (known.held < known.next) {
    return false;
  }
  const first = firstToRewind(db, known);
  saveStep(db, known, { held: first - 1, deletions: known.deletions + 1 }, () => rewindStep(db, first));
  return true;
}

function rewindStep(db: Database, block: number): void {
  beginStep({ transactions: db.number('SELECT count(*) FROM tx WHERE place > ?', startOf(block)) });
  rewind(db, block);
}

function firstToRewind(db: Database, { next }: Progress): number {
  const sql = 'SELECT place FROM tx WHERE place > ? ORDER BY place DESC LIMIT 1 OFFSET ?';
  return Math.max(next, blockOf(db.number(sql, startOf(next), REWIND_STEP)));
}
