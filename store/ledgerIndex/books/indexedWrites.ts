import type { ChangedKey } from '#ledger/assets/applyMapping.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { blockOf } from '../indexDatabase.ts';
import { type Extent, storedValue } from '../indexedLedger.ts';
import type { Book } from './book.ts';

export interface IndexedWrite extends ChangedKey {
  /** The row of the key. */
  readonly name: number;
  /** The last earlier version that the index has. Unlike `before`, it may be outdated by a missing transaction. */
  readonly known: { readonly place: number; readonly value: ContentValue | null };
}

type WriteRow = [
  name: number,
  key: string,
  value: string | null,
  read: number | null,
  earlier: number | null,
  earlierValue: string | null,
];

const WRITES = `SELECT name.id, key, own.value, own.read, earlier.place, earlier.value FROM version AS own
  CROSS JOIN name ON name.id = own.name LEFT JOIN version AS earlier
    ON earlier.rowid = (SELECT rowid FROM version WHERE name = own.name AND place < own.place ORDER BY place DESC LIMIT 1)
  WHERE own.place = ? AND chaincode = ? ORDER BY own.rowid`;

/** The writes of a transaction in the book's chaincode, each with its earlier value if that is certain. */
export function indexedWrites(book: Book, extent: Extent, place: number): IndexedWrite[] {
  return (book.db.all(WRITES, place, book.chaincode) as WriteRow[]).map(([name, key, value, read, earlier, json]) => {
    const known = { place: earlier ?? 0, value: storedValue(json) };
    // Validation guarantees that the version that a valid transaction read was the last one.
    const isCertain =
      read === known.place || (hasSameValue(book, known, read) && isComplete(book, extent, known.place, place));
    return {
      name,
      key,
      value: storedValue(value),
      known,
      before: read === 0 ? null : isCertain ? known.value : undefined,
    };
  });
}

/** A change of a key's policy makes a new version with the same value. Any other unknown version is a missing write. */
const hasSameValue = ({ db }: Book, known: IndexedWrite['known'], read: number | null): boolean =>
  read === null || (known.value !== null && db.get('SELECT 1 FROM tx WHERE place = ?', read) !== undefined);

/** Whether the index has every write of the chaincode between two places. */
export const isComplete = (
  { db, chaincode }: Book,
  { gaps, isHidden }: Extent,
  after: number,
  before: number,
): boolean =>
  !isHidden &&
  !gaps.some(({ firstBlock, lastBlock }) => lastBlock >= blockOf(after) && firstBlock <= blockOf(before)) &&
  db.get('SELECT 1 FROM hole WHERE chaincode = ? AND place > ? AND place < ?', chaincode, after, before) === undefined;
