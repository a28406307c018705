import type { ChosenMapping } from '#ledger/assets/chooseMapping.ts';
import type { Database } from '../../sqlite/database.ts';

/** The transfers and balances of one chaincode under one mapping. A changed mapping gets a new book, so it applies to the past. */
export interface Book {
  readonly db: Database;
  readonly id: number;
  readonly chaincode: string;
  readonly mapping: ChosenMapping;
}

/** Null if nobody has opened the book yet. */
export function findBook(db: Database, chaincode: string, mapping: ChosenMapping): Book | null {
  const id = db.number('SELECT id FROM book WHERE chaincode = ? AND mapping = ?', chaincode, JSON.stringify(mapping));
  return id === 0 ? null : { db, id, chaincode, mapping };
}

export function openBook(db: Database, chaincode: string, mapping: ChosenMapping): Book {
  const add = () => db.insert('INSERT INTO book VALUES (NULL, ?, ?, 0)', chaincode, JSON.stringify(mapping));
  const find = () => findBook(db, chaincode, mapping);
  return find() ?? db.write(() => find() ?? { db, id: add(), chaincode, mapping });
}

/** The book has all transactions before this place. */
export const bookedUntil = ({ db, id }: Book): number => db.number('SELECT until FROM book WHERE id = ?', id);

/** The row of an account, or 0 if the book does not have it. */
export const accountRow = ({ db, id }: Book, account: string): number =>
  db.number('SELECT id FROM account WHERE book = ? AND text = ?', id, account);

export const holderRow = ({ db, id }: Book, asset: string, account: number): number =>
  db.number('SELECT id FROM holder WHERE book = ? AND asset = ? AND account = ?', id, asset, account);

export type Totals = [amount: string, paid: string, received: string];

/** A holder's running totals up to and including a place. */
export function totalsAt({ db }: Book, holder: number, place: number): Totals {
  const sql = 'SELECT amount, paid, received FROM balance WHERE holder = ? AND place <= ? ORDER BY place DESC LIMIT 1';
  return (db.get(sql, holder, place) ?? ['0', '0', '0']) as Totals;
}
