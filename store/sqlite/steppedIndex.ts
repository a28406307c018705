import type { Addition } from './addition.ts';
import type { Database } from './database.ts';

// `CREATE INDEX` holds the write lock while it reads a whole table and sorts it in memory. But an index is stored exactly like a table
// WITHOUT ROWID of its columns and the row's key (https://www.sqlite.org/imposter.html). Such a table is filled in steps while triggers
// keep it current, and then declared to be the index.

/** Rows per step, which takes some 10 ms. */
export const INDEX_STEP = 10_000;

interface Definition {
  readonly name: string;
  /** No statement may write to it with `OR REPLACE`, which deletes rows without running triggers. */
  readonly table: string;
  /** Plain columns that are never null, with commas. */
  readonly columns: string;
  /** The first column of the table's primary key (`key`), without `columns`. Any others must be in `columns`. */
  readonly key?: string;
  /** Of a partial index. It may use only `columns`. */
  readonly where?: string;
}

export type SteppedIndex = Definition & Addition;

/** `hasAddition` is false until it is finished. */
export const steppedIndex = (index: Definition): SteppedIndex => ({
  ...index,
  create: (db) => {
    if (filledUntil(db, index) !== undefined) {
      return '';
    }
    const isSmall = db.get(`SELECT 1 FROM ${index.table} LIMIT 1 OFFSET ${INDEX_STEP}`) === undefined;
    return isSmall ? indexSql(index) : beginningSql(index);
  },
});

const indexSql = ({ name, table, columns, where }: Definition): string =>
  `CREATE INDEX ${name} ON ${table} (${columns})${where === undefined ? '' : ` WHERE ${where}`}`;

/** Its row of `meta` exists while the index is built, and has the key up to which it is filled. */
const progressOf = ({ name }: Definition): string => `index:${name}`;
const filledUntil = (db: Database, index: Definition) =>
  db.get('SELECT value FROM meta WHERE name = ?', progressOf(index))?.[0];

const fillSql = ({ name, table, columns, key = 'key', where = 'true' }: Definition, rows: string): string =>
  `INSERT OR IGNORE INTO ${name}_unfinished SELECT ${columns}, ${key} FROM ${table} NOT INDEXED WHERE ${rows} AND (${where})`;

function beginningSql(index: Definition): string {
  const { name, table, columns, key = 'key' } = index;
  const entry = `${columns}, ${key}`;
  const isEntryOf = (row: string) => `(${entry}) = (${entry.replaceAll(/\w+/g, `${row}.$&`)})`;
  const lowest = `(SELECT min(${key}) FROM ${table})`;
  const add = fillSql(index, isEntryOf('new'));
  const remove = `DELETE FROM ${name}_unfinished WHERE ${isEntryOf('old')}`;
  return `
CREATE TABLE ${name}_unfinished (${entry}, PRIMARY KEY (${entry})) WITHOUT ROWID;
CREATE TRIGGER ${name}_insert AFTER INSERT ON ${table} BEGIN ${add}; END;
CREATE TRIGGER ${name}_update AFTER UPDATE OF ${entry} ON ${table} BEGIN ${remove}; ${add}; END;
CREATE TRIGGER ${name}_delete AFTER DELETE ON ${table} BEGIN ${remove}; END;
INSERT INTO meta (name, value) VALUES ('${progressOf(index)}', ${lowest});`;
}

/** Performs a step of the first unfinished index. Returns false if there was none. */
export function continueIndexes(db: Database, indexes: readonly Definition[]): boolean {
  if (db.readOnly || db.get(`SELECT 1 FROM meta WHERE name GLOB 'index:*'`) === undefined) {
    return false;
  }
  return db.write(() => indexes.some((index) => step(db, index)));
}

function step(db: Database, index: Definition): boolean {
  const { name, table, key = 'key' } = index;
  const after = filledUntil(db, index);
  if (after === undefined) {
    return false;
  }
  const sql = `SELECT ${key} FROM ${table} WHERE ${key} > ? ORDER BY ${key} LIMIT 1 OFFSET ${INDEX_STEP - 1}`;
  const until = db.get(sql, after)?.[0];
  if (until !== undefined) {
    db.run(fillSql(index, `${key} >= ? AND ${key} <= ?`), after, until);
    db.run('UPDATE meta SET value = ? WHERE name = ?', until, progressOf(index));
    return true;
  }
  db.run(fillSql(index, `${key} >= ?`), after);
  db.run('DELETE FROM meta WHERE name = ?', progressOf(index));
  // This also makes other connections read the schema again.
  db.exec(`DROP TRIGGER ${name}_insert; DROP TRIGGER ${name}_update; DROP TRIGGER ${name}_delete`);
  const declare = `UPDATE sqlite_schema SET type = 'index', name = ?, tbl_name = ?, sql = ? WHERE name = ?`;
  db.editSchema(declare, name, table, indexSql(index), `${name}_unfinished`);
  return true;
}
