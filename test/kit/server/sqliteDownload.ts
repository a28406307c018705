import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { temporaryFolder } from '../temporaryFolder.ts';

export type SqliteTables = Record<string, Record<string, unknown>[]>;

export const isSqlite = (response: Response): boolean =>
  response.headers.get('content-type') === 'application/vnd.sqlite3';

/** The rows of each table of a SQLite file. An INTEGER is a bigint. */
export function sqliteTables(bytes: Uint8Array): SqliteTables {
  using folder = temporaryFolder();
  const path = join(folder.path, 'download.sqlite');
  writeFileSync(path, bytes);
  using db = new DatabaseSync(path, { readBigInts: true });
  const names = db.prepare('SELECT name FROM sqlite_schema').all() as { name: string }[];
  return Object.fromEntries(names.map(({ name }) => [name, db.prepare(`SELECT * FROM "${name}"`).all()]));
}

/** The rows, in which numbers and long texts can be searched, and the bytes, which could hold more than the rows. */
export async function sqliteText(response: Response): Promise<string> {
  const bytes = Buffer.from(await response.arrayBuffer());
  const rows = JSON.stringify(sqliteTables(bytes), (_, value: unknown) =>
    typeof value === 'bigint' ? String(value) : value,
  );
  return rows + bytes.toString('latin1').replaceAll(/\0+/g, ' ');
}
