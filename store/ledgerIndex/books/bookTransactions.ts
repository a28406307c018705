import { indexError } from '../../errors.ts';
import { beginStep, BRIEF_STEP, isBrief } from '../briefSteps.ts';
import { STEP_BYTES, startOf, TRANSACTIONS_PER_STEP } from '../indexDatabase.ts';
import type { Extent } from '../indexedLedger.ts';
import { readProgress } from '../progress.ts';
import { type Book, bookedUntil, isDropped } from './book.ts';
import { BookWriter } from './bookWriter.ts';

// The job that fills a book (book.ts) step by step, from the transactions that were copied into the ledger index.

/** Keeps the writer of each book between two steps. Its caches are valid only if nobody else has changed the book since. */
const PAUSED = new WeakMap<Book, { readonly writer: BookWriter; readonly until: number; readonly deletions: number }>();

/** Derives the transfers and balances of the next few transactions. Returns whether more follow within the extent. */
export function bookTransactions(book: Book, extent: Extent, limit = TRANSACTIONS_PER_STEP): boolean {
  const { db, id } = book;
  const paused = PAUSED.get(book);
  PAUSED.delete(book);
  if (bookedUntil(book) >= startOf(extent.lastBlock + 1)) {
    return false;
  }
  const step = db.write(() => {
    if (isDropped(book)) {
      throw indexError('index_changed');
    }
    const { held, gaps, deletions } = readProgress(db);
    const [start, end] = [bookedUntil(book), startOf(Math.min(held, extent.lastBlock) + 1)];
    const until = Math.max(start, endOfStep(book, start, end, limit));
    const writer = paused?.until === start && paused.deletions === deletions ? paused.writer : new BookWriter(book);
    writer.addRange(start, until, { gaps, isHidden: extent.isHidden });
    db.run('UPDATE book SET until = ? WHERE id = ?', until, id);
    return until < end ? { writer, until, deletions } : null;
  });
  if (step !== null) {
    PAUSED.set(book, step);
  }
  return step !== null;
}

/** The place before which a step of at most `limit` transactions ends. Only a single transaction can exceed `maxBytes`. */
export function endOfStep(
  { db }: Pick<Book, 'db'>,
  start: number,
  end: number,
  limit: number,
  maxBytes = STEP_BYTES,
): number {
  const sql = `SELECT count(*), total(size), max(place)
    FROM (SELECT place, size FROM tx WHERE place >= ? AND place < ? ORDER BY place LIMIT ?)`;
  for (let most = limit; ; most = Math.ceil(most / 2)) {
    const [count, bytes, last] = db.get(sql, start, end, most) as [number, number, number];
    if (bytes <= (isBrief() ? Math.min(maxBytes, BRIEF_STEP.bytes) : maxBytes) || most === 1) {
      beginStep({ bytes });
      return count < most ? end : last + 1;
    }
  }
}
