import type { Movement } from '#ledger/assets/applyMapping.ts';
import { type Objection, OBJECTIONS } from '#ledger/assets/objections.ts';
import { testMapping, type TrialResult } from '#ledger/assets/testMapping.ts';
import { IN_LIST } from '../../sqlite/database/database.ts';
import { type Completeness, isComplete } from '../completeness.ts';
import { countWriting } from '../shapes.ts';
import { type Book, bookedUntil } from './book.ts';

// Without a configured mapping, FTL guesses which of its shipped mappings fits a chaincode. These functions check such a guess against the
// book (book.ts) that it produced.

/** Checks the guess against the whole book, so that queries about different periods all get the same mapping. */
export function checkGuessedMapping(book: Book): TrialResult {
  const { db, id, chaincode, mapping } = book;
  const doubts = `SELECT kind, count(*) FROM doubt WHERE book = ? AND kind ${IN_LIST} GROUP BY kind`;
  const payments = `SELECT count(*) FROM (SELECT DISTINCT place FROM (
      SELECT place FROM transfer WHERE book = ?1 AND +payer NOT NULL AND +payee NOT NULL
      UNION ALL SELECT place FROM doubt WHERE book = ?1 AND kind = 'unattributed') AS paid
    WHERE NOT EXISTS (SELECT 1 FROM doubt WHERE book = ?1 AND kind = 'unbalanced' AND place = paid.place) LIMIT ?2)`;
  const issues = `SELECT count(*) FROM (SELECT place FROM transfer INDEXED BY transfer_payer WHERE payer IS NULL AND book = ?1
    UNION SELECT place FROM transfer INDEXED BY transfer_payee WHERE payee IS NULL AND book = ?1 LIMIT ?2)`;
  return testMapping(mapping, {
    transactions: countWriting(db, chaincode, bookedUntil(book)),
    announced: db.number(`SELECT count(*) FROM doubt WHERE book = ? AND kind = 'announced'`, id),
    objections: Object.fromEntries(db.all(doubts, id, JSON.stringify(OBJECTIONS)) as [Objection, number][]),
    countPayments: (limit) => db.number(payments, id, limit),
    countIssues: (limit) => db.number(issues, id, limit),
  });
}

/**
 * Whether a transaction that was just booked has minted an item that somebody else holds. Only an item that several keys can stand for
 * can have two owners, and a missing transaction may have deleted the other key.
 * @param flush writes the balances that are still buffered
 */
export function mintsHeldItem(
  book: Book,
  completeness: Completeness,
  place: number,
  movements: readonly Movement[],
  flush: () => void,
): boolean {
  const { db, id, mapping } = book;
  const held = `SELECT total((SELECT amount FROM balance WHERE holder = holder.id ORDER BY place DESC LIMIT 1))
    FROM holder WHERE book = ? AND asset = ?`;
  const minted =
    mapping.kind === 'items' && mapping.moving !== undefined ? movements.filter(({ from }) => from === null) : [];
  if (minted.length === 0 || !isComplete(book, completeness, 0, place)) {
    return false;
  }
  flush();
  return minted.some(({ asset }) => db.number(held, id, asset) > 1);
}
