import type { TextTest } from '#trace/search/condition.ts';
import { MATCHES } from '#trace/search/predicate.ts';
import { keyUsesOf } from '../../core/keyUses.ts';
import type { Database } from '../database.ts';
import { textHash } from '../dictionary.ts';
import type { RecordDecoder } from '../recordDecoder.ts';
import type { Sql } from '../shapeSql.ts';
import { AFTER_PREFIX } from './keyTables.ts';

/** Each step of a search reads the users of its keys anew. Beyond this many, reading the records of the step's traces is faster. */
export const MAX_USERS = 50_000;

/** Keys do not depend on it. */
const ANY_ROW = { channel: '', txId: '', block: null, base: 0, traceId: '' } as const;

/** Adds the function of SQL that `recordsWithKeys` needs. */
export function defineUsesKey(db: Database, decoder: RecordDecoder): void {
  db.define('uses_key', (data, kind, values) => {
    const bytes = data as Uint8Array;
    const matches = MATCHES[kind as TextTest['kind']];
    const uses = decoder.mayHold(bytes, ['rw_sets', 'conflict'])
      ? keyUsesOf(decoder.decode('', bytes, ANY_ROW).record)
      : [];
    const wanted = uses.length === 0 ? [] : (JSON.parse(values as string) as string[]);
    return Number(uses.some(({ key }) => wanted.some((value) => matches(key, value))));
  });
}

/** Selects `tx` of the transactions that used one of the keys, or a key with one of the beginnings. */
export function usersOfKeys({ kind, values }: TextTest): Sql {
  if (kind === 'is') {
    const sql = `SELECT tx FROM key_use WHERE hash IN (${values.map(() => '?').join(', ')})`;
    return { sql, values: values.map(textHash) };
  }
  const names = values.map(() => `name >= ? AND name < ${AFTER_PREFIX}`).join(' OR ');
  return {
    sql: `SELECT tx FROM key_name CROSS JOIN key_use ON key_use.hash = key_name.hash WHERE ${names}`,
    values: values.flatMap((prefix) => [prefix, prefix]),
  };
}

/** The same test as a condition on one row of `summary`. */
export const recordsWithKeys = ({ kind, values }: TextTest): Sql => ({
  sql: 'EXISTS (SELECT 1 FROM record WHERE record.tx = summary.tx AND uses_key(record.data, ?, ?))',
  values: [kind, JSON.stringify(values)],
});
