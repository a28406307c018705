import { readFileSync, writeFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { gunzipSync } from 'node:zlib';
import { vectorPath } from '../setup/vectorPath.ts';

/** Writes a store of `test/vectors/stores/` to a path, and returns its bytes. */
export function unpackStore(name: string, path: string): Buffer {
  const bytes = gunzipSync(readFileSync(vectorPath(`stores/${name}.db.gz`)));
  writeFileSync(path, bytes);
  return bytes;
}

/** Undoes the tables of format 9. */
export const AS_FORMAT_8 = `CREATE TABLE uncounted (last INTEGER NOT NULL);
  INSERT INTO uncounted SELECT coalesce(max(position), 0) FROM backfill WHERE name = 'counts';
  DROP TABLE backfill; PRAGMA user_version = 8;`;

/** Removes the sums that format 8 added. */
export const WITHOUT_SUMS = ['period_sum', 'unsummed', 'sampled', 'channel_total', 'uncounted']
  .map((table) => `DROP TABLE ${table};`)
  .join('');

/**
 * Gives a current store the number of an older format. Close the store first, because a store that is open elsewhere is not converted.
 * @param sql removes the parts that the older store should lack
 */
export function downgradeStore(path: string, format: number, sql = ''): void {
  using db = new DatabaseSync(path);
  db.exec(`${AS_FORMAT_8} ${sql}; PRAGMA user_version = ${format}`);
}
