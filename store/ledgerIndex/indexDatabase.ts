import { add } from '#ledger/tables/decimal.ts';
import { POSITIONS } from '../core/keyUses.ts';
import { Database, TEMPORARY } from '../sqlite/database.ts';

/** Part of an index's file name. Raise it whenever the tables or the rules of `ledger/assets/` change, so that indexes are built again. */
export const INDEX_VERSION = 2;

/** In a long history, each holder's last balance is on another page. Temporary indexes get less, because there can be many. */
const FILE_CACHE_KIB = 65_536;

/** Each row has the `place` (`placeOf`) of the transaction that caused it, and never changes. That makes `rewind` simple. */
const TABLES = {
  // call: the arguments and the event as JSON, if they are stored.
  tx: `(place INTEGER PRIMARY KEY, id TEXT, code TEXT, time TEXT, creator TEXT, chaincode TEXT, call TEXT)`,
  // What clients and nodes say about the time of a block (`blockDates.ts`). An ID is never used again, so new rows can be told from old ones.
  clock: `(id INTEGER PRIMARY KEY AUTOINCREMENT, place INTEGER, early INTEGER, late INTEGER, witnessed INTEGER, ordered INTEGER)`,
  name: `(id INTEGER PRIMARY KEY, place INTEGER, chaincode TEXT, key TEXT, UNIQUE (chaincode, key))`,
  // value: null for a deletion. read: the place of the version that the transaction read, 0 if it found none, null if it did not read.
  version: `(place INTEGER, name INTEGER, value TEXT, read INTEGER, UNIQUE (name, place))`,
  // The transactions whose writes may be missing.
  hole: `(place INTEGER, chaincode TEXT, kind TEXT, PRIMARY KEY (chaincode, place, kind)) WITHOUT ROWID`,
  // How many transactions of a block show a shape of a chaincode (`shapes.ts`). The place is the block's first.
  shape: `(place INTEGER, chaincode TEXT, name TEXT, count INTEGER, PRIMARY KEY (chaincode, name, place)) WITHOUT ROWID`,
  account: `(id INTEGER PRIMARY KEY, place INTEGER, book INTEGER, text TEXT, UNIQUE (book, text))`,
  holder: `(id INTEGER PRIMARY KEY, place INTEGER, book INTEGER, asset TEXT, account INTEGER, UNIQUE (book, asset, account))`,
  // Running totals after a transaction.
  balance: `(place INTEGER, holder INTEGER, amount TEXT, paid TEXT, received TEXT, PRIMARY KEY (holder, place)) WITHOUT ROWID`,
  transfer: `(place INTEGER, n INTEGER, book INTEGER, asset TEXT, payer INTEGER, payee INTEGER, amount TEXT,
    PRIMARY KEY (book, place, n)) WITHOUT ROWID`,
  discrepancy: `(place INTEGER, book INTEGER, asset TEXT, account INTEGER, claimed TEXT, written TEXT)`,
  // The first transaction that each rule of a configured mapping applied to.
  matched: `(place INTEGER, book INTEGER, rule TEXT, PRIMARY KEY (book, rule)) WITHOUT ROWID`,
  // kind: an omission, or an objection to a guessed mapping.
  doubt: `(place INTEGER, book INTEGER, kind TEXT, PRIMARY KEY (book, kind, place)) WITHOUT ROWID`,
} as const;

const INDEXES = [
  ...Object.keys(TABLES).flatMap((table) => (table === 'tx' ? [] : `${table}_place ON ${table} (place)`)),
  'holder_account ON holder (account, asset)',
  'transfer_asset ON transfer (book, asset, place, n)',
  // These two have all columns, so that an account's transfers lie together on disk.
  'transfer_payer ON transfer (payer, book, place, n, payee, asset, amount)',
  'transfer_payee ON transfer (payee, book, place, n, payer, asset, amount)',
];

const SCHEMA = [
  'CREATE TABLE progress (json TEXT)',
  // A book is the transfers of a chaincode under one mapping. They are derived for all places before `until`.
  'CREATE TABLE book (id INTEGER PRIMARY KEY, chaincode TEXT, mapping TEXT, until INTEGER, UNIQUE (chaincode, mapping))',
  ...Object.entries(TABLES).map(([table, columns]) => `CREATE TABLE ${table} ${columns}`),
  ...INDEXES.map((index) => `CREATE INDEX ${index}`),
];

/** All places of earlier blocks are below this number, and all places of the block itself are above it. */
export const startOf = (block: number): number => block * POSITIONS;
export const blockOf = (place: number): number => Math.floor(place / POSITIONS);
export const txIndexOf = (place: number): number => (place % POSITIONS) - 1;

/** @param path a file, or `TEMPORARY` */
export function openIndexDatabase(path: string): Database {
  const db = new Database(path, path === TEMPORARY ? {} : { cacheKiB: FILE_CACHE_KIB });
  try {
    // Large sorts go to disk, so that memory does not grow with the ledger.
    db.exec(
      'PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA temp_store = FILE; PRAGMA wal_autocheckpoint = 10000',
    );
    db.defineAggregate('exact_sum', '0', add);
    const isEmpty = () => db.number('SELECT count(*) FROM sqlite_schema') === 0;
    if (isEmpty()) {
      db.write(() => isEmpty() && db.exec(SCHEMA.join(';')));
    }
    return db;
  } catch (error) {
    db.close();
    throw error;
  }
}

/** Forgets a block and all later ones. Requires a write transaction. */
export function rewind(db: Database, block: number): void {
  for (const table of Object.keys(TABLES)) {
    // Without a condition, SQLite frees whole pages instead of deleting each row.
    db.run(`DELETE FROM ${table} ${block === 0 ? '' : 'WHERE place > ?'}`, ...(block === 0 ? [] : [startOf(block)]));
  }
  db.run('UPDATE book SET until = min(until, ?)', startOf(block));
}
