import type { ChosenMapping } from '#ledger/assets/chooseMapping.ts';
import type { ChannelChoices } from '../../savedChoices.ts';
import { type Database, IN_LIST } from '../../sqlite/database/database.ts';
import { beginLongStep } from '../briefSteps.ts';
import { BOOK_TABLES } from '../indexDatabase.ts';
import { changeProgress } from '../progress.ts';

const ROWS_PER_STEP = 20_000;

/** The `mapping` of a book whose rows are being deleted. Such a book has no chaincode, so nothing finds it. */
const DROPPING = 'dropping';

/**
 * Takes one step of deleting the books (book.ts) of saved mappings that were changed or removed. Returns whether there was anything to do.
 * The books of mappings from `ftl.yaml` stay, because another process may use the index with another configuration file.
 */
export function dropRemovedBooks(db: Database, choices: ChannelChoices): boolean {
  const removed = () =>
    (db.all('SELECT id, chaincode, mapping FROM book WHERE chaincode NOT NULL') as [number, string, string][])
      .filter(([, chaincode, json]) => {
        const { name, saved } = JSON.parse(json) as ChosenMapping;
        return saved && !choices(chaincode).mappings.some((one) => one.name === name && one.saved.at === saved.at);
      })
      .map(([id]) => id);
  const dropping = () => db.number('SELECT min(id) FROM book WHERE mapping = ?', DROPPING);
  if (removed().length === 0 && dropping() === 0) {
    return false;
  }
  beginLongStep();
  db.write(() => {
    const ids = JSON.stringify(removed());
    db.run(`UPDATE book SET chaincode = NULL, mapping = ?, until = 0 WHERE id ${IN_LIST}`, DROPPING, ids);
    db.run(`DELETE FROM redo WHERE book ${IN_LIST}`, ids);
    const id = dropping();
    if (!deleteSomeRows(db, id)) {
      db.run('UPDATE book SET mapping = NULL WHERE id = ?', id);
      // The highest ID stays taken. A question that still reads a dropped book must not find a new book in its place.
      db.run('DELETE FROM book WHERE mapping IS NULL AND id < (SELECT max(id) FROM book)');
    }
    changeProgress(db, ({ deletions }) => ({ deletions: deletions + 1 }));
  });
  return true;
}

/** The columns that tell the rows of a table apart. */
const KEYS: Readonly<Record<(typeof BOOK_TABLES)[number], string>> = {
  transfer: 'book, place, n',
  discrepancy: 'rowid',
  matched: 'book, rule, place',
  doubt: 'book, kind, place',
  assumed: 'book, since, place',
  redo: 'book, place',
};

const deletion = (table: string, columns: string, where = 'book = ?1'): string =>
  `DELETE FROM ${table} WHERE (${columns}) IN (SELECT ${columns} FROM ${table} WHERE ${where} LIMIT ?2)`;

/** Rows are deleted before the holders and accounts that they refer to. */
const DELETIONS = [
  ...BOOK_TABLES.map((table) => deletion(table, KEYS[table])),
  deletion('balance', 'holder, place', 'holder IN (SELECT id FROM holder WHERE book = ?1)'),
  deletion('stale', 'holder', 'EXISTS (SELECT 1 FROM holder WHERE id = stale.holder AND book = ?1)'),
  deletion('holder', 'id'),
  deletion('account', 'id'),
];

/** Returns whether more may follow. */
function deleteSomeRows(db: Database, book: number): boolean {
  let left = ROWS_PER_STEP;
  return DELETIONS.some((sql) => (left -= db.run(sql, book, left)) <= 0);
}
