import { TRAIT } from '#ledger/lineage/linkTraits.ts';
import { POSITIONS } from '../core/keyUses.ts';
import type { Database } from '../sqlite/database/database.ts';

// The schema of the ledger index: a SQLite database that is derived from either store, and has one channel's valid writes in ledger order
// (docs/internals/ledger-index.md). A place is a transaction's block and index as one sortable number. The table `name` has the keys, and
// `version` has their values. books/book.ts explains books, accounts and holders.

/** Part of an index's file name. Raise it whenever the tables or the rules of `ledger/assets/`, `ledger/cases/`, `ledger/habits/` or `ledger/lineage/` change, so that indexes are built again. */
export const INDEX_VERSION = 13;

/** A step of any job handles at most this many transactions, and about this many bytes of them. A block is never split. */
export const TRANSACTIONS_PER_STEP = 4000;
export const STEP_BYTES = 8 << 20;

/** Each row has the `place` (`placeOf`) of the transaction that caused it. That makes `rewind` simple. Only expiry changes rows. */
const TABLES = {
  // stored: the time of its contents in microseconds, if the store has them. size: the length of its call and its writes.
  // call: the arguments and the event as JSON. reads: see `lineage/storedReads.ts`. called: the function.
  tx: `(place INTEGER PRIMARY KEY, id TEXT, code TEXT, time TEXT, creator TEXT, chaincode TEXT, stored INTEGER, size INTEGER, call TEXT,
    reads TEXT, called TEXT)`,
  // The calls of invalid transactions, apart from `tx`, so that nothing takes them for valid ones. lacks: the kind of an omission.
  invalid: `(place INTEGER, chaincode TEXT, lacks TEXT, call TEXT, UNIQUE (chaincode, place))`,
  // What clients and nodes say about the time of a block (`blockDates.ts`). An ID is never used again, so new rows can be told from old ones.
  clock: `(id INTEGER PRIMARY KEY AUTOINCREMENT, place INTEGER, early INTEGER, late INTEGER, witnessed INTEGER, ordered INTEGER)`,
  name: `(id INTEGER PRIMARY KEY, place INTEGER, chaincode TEXT, key TEXT, UNIQUE (chaincode, key))`,
  // value: null for a deletion. read: the place of the version that the transaction read, 0 if it found none, null if it did not read.
  version: `(place INTEGER, name INTEGER, value TEXT, read INTEGER, UNIQUE (name, place))`,
  // The transactions whose writes may be missing.
  hole: `(place INTEGER, chaincode TEXT, kind TEXT, PRIMARY KEY (chaincode, place, kind)) WITHOUT ROWID`,
  // The values that occur in each transaction, valid or not, and why a transaction may have further ones (`cases/`).
  term: `(place INTEGER, hash INTEGER, PRIMARY KEY (hash, place)) WITHOUT ROWID`,
  unsearched: `(place INTEGER, kind TEXT, PRIMARY KEY (kind, place)) WITHOUT ROWID`,
  // The transactions whose values a job has skipped, for the log (`attempts.ts`).
  skipped: `(place INTEGER, job TEXT, reason TEXT, PRIMARY KEY (job, place)) WITHOUT ROWID`,
  // How many transactions of a block show a shape of a chaincode (`shapes.ts`). The place is the block's first.
  shape: `(place INTEGER, chaincode TEXT, name TEXT, count INTEGER, PRIMARY KEY (chaincode, name, place)) WITHOUT ROWID`,
  account: `(id INTEGER PRIMARY KEY, place INTEGER, book INTEGER, text TEXT, UNIQUE (book, text))`,
  holder: `(id INTEGER PRIMARY KEY, place INTEGER, book INTEGER, asset TEXT, account INTEGER, UNIQUE (book, asset, account))`,
  // Running totals after a transaction, and what the transaction added to each.
  balance: `(place INTEGER, holder INTEGER, amount TEXT, paid TEXT, received TEXT, added_amount TEXT, added_paid TEXT, added_received TEXT,
    PRIMARY KEY (holder, place)) WITHOUT ROWID`,
  transfer: `(place INTEGER, n INTEGER, book INTEGER, asset TEXT, payer INTEGER, payee INTEGER, amount TEXT,
    PRIMARY KEY (book, place, n)) WITHOUT ROWID`,
  discrepancy: `(place INTEGER, book INTEGER, asset TEXT, account INTEGER, claimed TEXT, written TEXT)`,
  // The transactions that each rule of a configured mapping applied to.
  matched: `(place INTEGER, book INTEGER, rule TEXT, PRIMARY KEY (book, rule, place)) WITHOUT ROWID`,
  // kind: an omission, an objection to a guessed mapping, the name of the rule that found an omission, or `announced` (booking.ts).
  doubt: `(place INTEGER, book INTEGER, kind TEXT, PRIMARY KEY (book, kind, place)) WITHOUT ROWID`,
  // The transactions that were booked on the assumption that nothing is missing since an earlier place.
  assumed: `(place INTEGER, book INTEGER, since INTEGER, PRIMARY KEY (book, since, place)) WITHOUT ROWID`,
  // The transactions that must be booked again, because something that they relied on has expired.
  redo: `(place INTEGER, book INTEGER, PRIMARY KEY (book, place)) WITHOUT ROWID`,
  // The statistics of a chaincode's links, for all places before this one (`lineage/linkProgress.ts`).
  checkpoint: `(place INTEGER, linked INTEGER, n INTEGER, statistics TEXT, UNIQUE (linked, n))`,
  // The counts of habits for all places before this one (`habits/chunks.ts`), and what each counter counts.
  habit_chunk: `(place INTEGER PRIMARY KEY, size INTEGER, opening BLOB, cases BLOB)`,
  habit_counter: `(id INTEGER PRIMARY KEY, place INTEGER, subject TEXT, outcome TEXT)`,
  // The nth key of a case, or the first use of an identifier (`habits/marks.ts`).
  habit_mark: `(hash INTEGER, place INTEGER, n INTEGER, name INTEGER, PRIMARY KEY (hash, n)) WITHOUT ROWID`,
} as const;

/** The rows of each chaincode in these tables are valid up to its last checkpoint. */
const LINKS = {
  // The names by which values can mean a record. A row with a mention is a name that no record had when it was written.
  alias: `(place INTEGER, linked INTEGER, text TEXT, rank INTEGER, name INTEGER, variant INTEGER, mention TEXT,
    PRIMARY KEY (linked, text, rank, name)) WITHOUT ROWID`,
  // A record names another. written: the place of the name, which is earlier if the named record did not exist yet.
  link: `(place INTEGER, linked INTEGER, written INTEGER, name INTEGER, named INTEGER, field INTEGER, spot TEXT, traits INTEGER)`,
  // From this place on, a key has its nth record (`ledger/lineage/lives.ts`). The first record has no row.
  life: `(place INTEGER, linked INTEGER, name INTEGER, n INTEGER, UNIQUE (name, place))`,
  // What a transaction did with a record, if it used one record and wrote another (`ledger/lineage/unnamedLinks.ts`).
  touch: `(place INTEGER, linked INTEGER, name INTEGER, variant INTEGER, traits INTEGER, PRIMARY KEY (name, place)) WITHOUT ROWID`,
} as const;
export const LINK_TABLES = Object.keys(LINKS);

/** The tables with the columns `book` and `place` whose rows belong to that one transaction. */
export const BOOK_TABLES = ['transfer', 'discrepancy', 'matched', 'doubt', 'assumed', 'redo'] as const;

/** SQL for a link whose name was written before the named record existed. All other links have the place at which they were written. */
export const IS_EARLY_LINK = `traits & ${TRAIT.early}`;

const INDEXES = [
  ...Object.keys(TABLES).flatMap((table) =>
    table === 'tx' || table === 'habit_chunk' ? [] : `${table}_place ON ${table} (place)`,
  ),
  ...LINK_TABLES.map(
    (table) => `${table}_place ON ${table} (linked, place${table === 'touch' ? ', variant, traits' : ''})`,
  ),
  ...['name', 'named'].flatMap((end) => [
    `link_${end} ON link (${end}, field, place)`,
    `early_link_${end} ON link (${end}, field, place) WHERE ${IS_EARLY_LINK}`,
  ]),
  'tx_stored ON tx (stored) WHERE stored NOT NULL',
  'discrepancy_account ON discrepancy (account, place)',
  'holder_account ON holder (account, asset)',
  'transfer_asset ON transfer (book, asset, place, n)',
  // These two have all columns, so that an account's transfers lie together on disk.
  'transfer_payer ON transfer (payer, book, place, n, payee, asset, amount)',
  'transfer_payee ON transfer (payee, book, place, n, payer, asset, amount)',
  'transfer_self ON transfer (book, asset, payer, place) WHERE payer = payee',
];

export const SCHEMA = [
  'CREATE TABLE progress (json TEXT)',
  // A book is the transfers of a chaincode under one mapping. They are derived for all places before `until`.
  'CREATE TABLE book (id INTEGER PRIMARY KEY, chaincode TEXT, mapping TEXT, until INTEGER, UNIQUE (chaincode, mapping))',
  // The holders whose running totals are wrong from a place on.
  'CREATE TABLE stale (holder INTEGER PRIMARY KEY, since INTEGER)',
  // The chaincodes whose links are derived.
  'CREATE TABLE linked (id INTEGER PRIMARY KEY, chaincode TEXT UNIQUE)',
  ...Object.entries({ ...TABLES, ...LINKS }).map(([table, columns]) => `CREATE TABLE ${table} ${columns}`),
  ...INDEXES.map((index) => `CREATE INDEX ${index}`),
];

/** All places of earlier blocks are below this number, and all places of the block itself are above it. */
export const startOf = (block: number): number => block * POSITIONS;
export const blockOf = (place: number): number => Math.floor(place / POSITIONS);
export const txIndexOf = (place: number): number => (place % POSITIONS) - 1;

/** Forgets a block and all later ones. Requires a write transaction. */
export function rewind(db: Database, block: number): void {
  for (const table of Object.keys(TABLES)) {
    db.run(`DELETE FROM ${table} WHERE place > ?`, startOf(block));
  }
  for (const table of LINK_TABLES) {
    db.run(`DELETE FROM ${table} WHERE linked IN (SELECT id FROM linked) AND place > ?`, startOf(block));
  }
  db.run('UPDATE book SET until = min(until, ?)', startOf(block));
}
