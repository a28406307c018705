import type { Steps } from '#base/steps.ts';
import { approximateTime } from '#base/timestamps.ts';
import type { Contents } from '#trace/record/contents.ts';
import { contentsOf, contentsSteps } from '#trace/contents/contentsRecord.ts';
import { hasEarlierContents, maskEarlierContents } from '#trace/contents/masks/earlierContents.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import type { ContentsTest, TraceKey } from '#trace/search/condition.ts';
import { clientHints, ID_STARTS } from '#trace/search/clientHints.ts';
import { isInDates } from '#trace/search/comparedDates.ts';
import { confirmsMatch } from '../../core/confirmsMatch.ts';
import { normalId } from '../../core/normalId.ts';
import type { ContentsRows } from '../../core/rows.ts';
import { contentsChanges, LAST_CONTENTS_KEY, noteDeletedContents } from './contentsChanges.ts';
import { columnSteps } from './searchedColumns.ts';
import type { SearchedColumns } from './terms.ts';
import { type Database, IN_LIST } from '../database/database.ts';
import { mayMissProtobuf } from './earlierProtobuf.ts';
import { joinSql, type Sql } from '../search/shapeSql.ts';
import { readEarlierMasks } from '../state/checkpoints.ts';
import { fromStoredId, type StoredTxId, toStoredId } from '../records/txId.ts';

// The table `contents` has the contents of transactions, one record for each. This file writes and reads the table, and compiles searches
// of contents to SQL.

/** The parts of a row that are costly to make. */
interface ContentsRow {
  readonly contents: Contents;
  readonly columns: SearchedColumns;
  readonly json: string;
}

export type PreparedContents = ReadonlyMap<TraceRecord, ContentsRow>;

/** Makes the rows for the records that have contents. It needs no transaction, so it holds no lock and can be paused. */
export function* prepareContents(records: readonly StoredRecord[]): Steps<PreparedContents> {
  const rows = new Map<TraceRecord, ContentsRow>();
  for (const { record } of records.filter(({ record: { ftl } }) => ftl.contents)) {
    const contents = yield* contentsSteps(record);
    if (contents !== null) {
      rows.set(record, { contents, columns: yield* columnSteps(contents), json: JSON.stringify(record) });
    }
  }
  return rows;
}

/** A new record for the same transaction and position replaces the stored record. */
export function addContents(
  db: Database,
  id: Uint8Array,
  { contents, columns, json }: ContentsRow,
): 'added' | 'replaced' | 'known' {
  const place = [toStoredId(normalId(contents.txId)), normalId(contents.channel), contents.block, contents.txIndex];
  const insert = () =>
    db.run(
      `INSERT OR IGNORE INTO contents (key, tx, channel, block, position, id, time, msp, numbers, texts, fields, json)
       VALUES (${LAST_CONTENTS_KEY} + 1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      ...place,
      id,
      approximateTime(contents.time),
      normalId(contents.msp ?? ''),
      ...columns,
      json,
    );
  if (insert() === 1) {
    return 'added';
  }
  const replaced = 'DELETE FROM contents WHERE tx = ? AND channel = ? AND block = ? AND position = ? AND id <> ?';
  const key = db.number(`${replaced} RETURNING key`, ...place, id);
  if (key === 0) {
    return 'known';
  }
  noteDeletedContents(db, key);
  insert();
  return 'replaced';
}

/** Deletes the oldest records first, and returns their transactions, at most `limit`. Requires a write transaction. */
export function dropContents(db: Database, before: number, limit: number): TraceKey[] {
  const sql = `DELETE FROM contents WHERE key IN (SELECT key FROM contents WHERE time < ? ORDER BY time LIMIT ?)
    RETURNING channel, tx, key`;
  const rows = db.all(sql, before, limit) as [string, StoredTxId, number][];
  if (rows.length > 0) {
    noteDeletedContents(db, Math.max(...rows.map((row) => row[2])));
  }
  return rows.map(([channel, id]) => ({ channel, txId: fromStoredId(id) }));
}

/** The record of a row, as it may leave the store. */
export function shownRecord(db: Database, json: string): TraceRecord {
  const record = JSON.parse(json) as TraceRecord;
  return hasEarlierContents(record) ? maskEarlierContents(record, readEarlierMasks(db)) : record;
}

/** In the order of the ledger. */
export const storedRecordsOf = (db: Database, { channel, txId }: TraceKey): TraceRecord[] =>
  db
    .all('SELECT json FROM contents WHERE tx = ? AND channel = ? ORDER BY block, position', toStoredId(txId), channel)
    .map(([json]) => shownRecord(db, json as string));

export const storedContentsOf = (db: Database, key: TraceKey): Contents[] =>
  storedRecordsOf(db, key).flatMap((record) => contentsOf(record) ?? []);

export function contentsRows(db: Database): ContentsRows {
  return {
    contents: (keys) => keys.flatMap((key) => storedContentsOf(db, key)),
    contentsChanges: (channel, cursor) => contentsChanges(db, channel, cursor),
    mayMissProtobuf: () => mayMissProtobuf(db),
    hasContents({ organizations, channels }) {
      const { sql, values } = joinSql('all', [...within('msp', organizations), ...within('channel', channels)]);
      const index = organizations === null && channels === null ? '' : 'INDEXED BY contents_owner';
      return db.get(`SELECT 1 FROM contents ${index} WHERE ${sql} LIMIT 1`, ...values) !== undefined;
    },
  };
}

const within = (column: string, names: readonly string[] | null | undefined): Sql[] =>
  names ? [{ sql: `contents.${column} ${IN_LIST}`, values: [JSON.stringify(names)] }] : [];

export interface ListedTest extends ContentsTest {
  /** The keys in `tx` of all transactions that can pass the test, if `ContentsScan` has found them. */
  readonly listed?: readonly number[];
}

/** A condition on `contents`. */
export function contentsRowSql(db: Database, { match, organizations }: ContentsTest): Sql {
  const masks = readEarlierMasks(db);
  const { sql, values } = matchSql(match);
  // The searched columns select only candidates for the name of a client, and if they may have values that are now hidden.
  const isExact = 'clients' in match ? 'FALSE' : "contents.json ->> '$.ftl.mask_rules' NOT NULL";
  const confirmed = {
    sql: `iif(${sql}, iif(${isExact}, 1, matches_record(contents.json, ?, ?)), 0)`,
    values: [...values, JSON.stringify(match, finite), JSON.stringify(masks)],
  };
  const needsRecords = 'clients' in match || masks.length > 0;
  return joinSql('all', [...within('msp', organizations), needsRecords ? confirmed : { sql, values }]);
}

/** JSON has no infinity, with which an open range ends. */
const finite = (_name: string, value: unknown): unknown =>
  typeof value === 'number' ? Math.max(-Number.MAX_VALUE, Math.min(value, Number.MAX_VALUE)) : value;

/** A condition on `tx`. */
export function contentsSql(db: Database, test: ContentsTest): Sql {
  const { sql, values } = contentsRowSql(db, test);
  return {
    sql: `EXISTS (SELECT 1 FROM contents INDEXED BY contents_tx WHERE contents.tx = tx.id AND ${sql}
      AND contents.channel = (SELECT name FROM channel WHERE channel.key = tx.channel))`,
    values,
  };
}

const anyTextSql = (texts: readonly string[]): Sql =>
  joinSql(
    'any',
    texts.map((text) => matchSql({ text })),
  );

/** The SQL function `matches_record`. All its arguments are JSON. */
export function matchesRecord(...values: unknown[]): number {
  const [record, match, masks] = values.map((json): unknown => JSON.parse(json as string));
  return Number(confirmsMatch(record as TraceRecord, match as ContentsTest['match'], masks as string[]));
}

function matchSql(match: ContentsTest['match']): Sql {
  if ('clients' in match) {
    return joinSql('all', [anyTextSql(ID_STARTS), anyTextSql(clientHints(match))]);
  }
  if ('text' in match) {
    return { sql: 'instr(texts, ?) > 0', values: [match.text] };
  }
  if ('exists' in match) {
    return { sql: 'instr(fields, ?) > 0', values: [match.exists === '' ? '\t' : `.${match.exists}\t`] };
  }
  const start = `.${match.name}\t`;
  if ('values' in match) {
    const sql = 'instr(fields, ?) > 0';
    return joinSql(
      'any',
      match.values.map((value) => ({ sql, values: [`${start}${value}\n`] })),
    );
  }
  if ('dates' in match) {
    const values = [start, start, match.dates.from ?? -Infinity, match.dates.to ?? Infinity];
    return { sql: 'instr(fields, ?) > 0 AND has_date(fields, ?, ?, ?)', values };
  }
  const sql = 'instr(numbers, ?) > 0 AND has_number(numbers, ?, ?, ?)';
  return { sql, values: [start, start, match.min, match.max] };
}

/** The SQL function `has_number`: whether a line whose path ends like `start` has a number in the range. */
export function hasNumber(...values: unknown[]): number {
  const [lines, start, min, max] = values as [string, string, number, number];
  return hasValue(lines, start, (text) => Number(text) >= min && Number(text) <= max);
}

/** The SQL function `has_date`, which is like `has_number`. */
export function hasDate(...values: unknown[]): number {
  const [lines, start, from, to] = values as [string, string, number, number];
  return hasValue(lines, start, (text) => isInDates(text, { from, to }));
}

function hasValue(lines: string, start: string, isWanted: (text: string) => boolean): number {
  for (let at = lines.indexOf(start); at !== -1; at = lines.indexOf(start, at + 1)) {
    if (isWanted(lines.slice(at + start.length, lines.indexOf('\n', at)))) {
      return 1;
    }
  }
  return 0;
}
