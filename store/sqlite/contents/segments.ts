import { forEachInSteps, STEP_WORK, type Steps } from '#base/steps.ts';
import { ByteReader, ByteWriter } from '../database/bytes.ts';
import type { Database } from '../database/database.ts';
import { RowBuffer } from '../database/rowBuffer.ts';
import { type SearchedColumns, type TermRange, visitFields, visitNumbers, visitTexts } from './terms.ts';

// An inverted index of `contents`, in segments of consecutive rows. When a row is deleted, a trigger deletes the pages of its segment in
// the same transaction, so nothing remains of a masked or expired value. FTS5 needs milliseconds for each row to do that (`secure-delete`).

/** A segment ends at one of these limits, which bound the memory for building it. */
export const SEGMENT_ROWS = 4096;
const MAX_CHARACTERS = 1_000_000;
const MAX_TERMS = 100_000;
/** A page ends after the term that brings it to this many bytes. */
const PAGE_BYTES = 700;

/** The keys of the rows with each term, ascending, by list. */
type Postings = Map<number, Map<number, number[]>>;

/** Returns the next rows to index, or null if only the newest rows are unindexed and they are too few for a segment. */
function nextToIndex(db: Database, size: number): { readonly after: number; readonly until: number } | null {
  const stale = db.number('SELECT min(last) FROM contents_segment WHERE stale');
  if (stale > 0) {
    return { after: db.number('SELECT max(last) FROM contents_segment WHERE last < ?', stale), until: stale };
  }
  const after = db.number('SELECT max(last) FROM contents_segment');
  const until = db.number('SELECT max(key) FROM contents');
  return until - after >= size ? { after, until } : null;
}

/** Builds a segment if one is due. Returns whether another segment is due. It takes the write lock only to save the finished pages. */
export function* indexContents(db: Database, size = SEGMENT_ROWS): Steps<boolean> {
  const due = db.readOnly ? null : db.read(() => readDueRows(db, size));
  if (due === null) {
    return false;
  }
  const { after, rows } = due;
  const { postings, last } = yield* postingsOf(rows, after);
  const pages = yield* pagesOf(last, postings);
  return db.write(() => {
    // Keys are never used again, so the count shows whether a row was deleted or replaced meanwhile.
    const count = db.number('SELECT count(*) FROM contents WHERE key > ? AND key <= ?', after, last);
    if (nextToIndex(db, size)?.after === after && count === rows.filter(([key]) => key <= last).length) {
      saveSegment(db, after, last, pages);
    }
    return nextToIndex(db, size) !== null;
  });
}

type KeyedColumns = readonly [key: number, ...SearchedColumns];
type Page = readonly [list: number, highest: number, data: Uint8Array];

function readDueRows(db: Database, size: number): { readonly after: number; readonly rows: KeyedColumns[] } | null {
  const keys = nextToIndex(db, size);
  if (keys === null) {
    return null;
  }
  const rows: KeyedColumns[] = [];
  let characters = 0;
  const sql = 'SELECT key, numbers, texts, fields FROM contents WHERE key > ? AND key <= ? ORDER BY key LIMIT ?';
  for (const row of db
    .prepare(sql)
    .iterate(keys.after, keys.until, size) as Iterable<unknown> as Iterable<KeyedColumns>) {
    rows.push(row);
    if ((characters += row[2].length + row[3].length) >= MAX_CHARACTERS) {
      break;
    }
  }
  return { after: keys.after, rows };
}

function saveSegment(db: Database, after: number, last: number, pages: readonly Page[]): void {
  // Also deletes the stale segments that have no rows left. Retention leaves many of them.
  const next = db.number('SELECT min(key) FROM contents WHERE key > ?', last) || Infinity;
  db.run('DELETE FROM contents_segment WHERE stale AND last < ?', next);
  if (last > after) {
    db.run('INSERT INTO contents_segment (last, stale) VALUES (?, 0)', last);
    const buffer = new RowBuffer(db, 'INSERT OR FAIL INTO contents_page (segment, list, highest, data)');
    pages.forEach((page) => buffer.add(last, ...page));
    buffer.flush();
  }
}

/** Divides a column between two lines, because no term spans two. */
function* piecesOf(lines: string): Generator<string> {
  for (let start = 0; start < lines.length; ) {
    const end = lines.indexOf('\n', start + STEP_WORK) + 1 || lines.length;
    yield lines.slice(start, end);
    start = end;
  }
}

function* postingsOf(rows: readonly KeyedColumns[], after: number): Steps<{ postings: Postings; last: number }> {
  const postings: Postings = new Map();
  let [last, count] = [after, 0];
  const add = (list: number, term: number) => {
    const terms = postings.get(list) ?? postings.set(list, new Map()).get(list)!;
    const keys = terms.get(term);
    if (keys === undefined) {
      terms.set(term, [last]);
      count++;
    } else if (keys.at(-1) !== last) {
      keys.push(last);
    }
  };
  for (const [key, numbers, texts, fields] of rows) {
    last = key;
    for (const [lines, visit] of [
      [texts, visitTexts],
      [fields, visitFields],
      [numbers, visitNumbers],
    ] as const) {
      for (const piece of piecesOf(lines)) {
        visit(piece, add);
        yield piece.length;
      }
    }
    if (count >= MAX_TERMS) {
      break;
    }
  }
  return { postings, last };
}

function* pagesOf(segment: number, postings: Postings): Steps<Page[]> {
  const pages: Page[] = [];
  const writer = new ByteWriter(65_536);
  for (const [list, terms] of postings) {
    const sorted = Float64Array.from(terms.keys()).toSorted();
    yield* forEachInSteps(sorted, (term) => {
      writer.float(term);
      let previous = segment + 1;
      for (const key of terms.get(term)!.toReversed()) {
        writer.uint(previous - key);
        previous = key;
      }
      writer.uint(0);
      if (writer.length >= PAGE_BYTES || term === sorted.at(-1)) {
        pages.push([list, term, writer.cut()]);
      }
    });
  }
  return pages;
}

/** The keys of a segment's rows with a term in the range, once for each such term. */
export function rowsWithTerms(db: Database, segment: number, { list, min, max }: TermRange): number[] {
  const keys: number[] = [];
  const sql = 'SELECT data FROM contents_page WHERE segment = ? AND list = ? AND highest >= ? ORDER BY highest';
  for (const row of db.prepare(sql).iterate(segment, list, min)) {
    for (const reader = new ByteReader((row as unknown as [Uint8Array])[0]); !reader.atEnd; ) {
      const term = reader.float();
      if (term > max) {
        return keys;
      }
      for (let key = segment + 1, gap = reader.uint(); gap > 0; gap = reader.uint()) {
        key -= gap;
        if (term >= min) {
          keys.push(key);
        }
      }
    }
  }
  return keys;
}
