import { closeSync, existsSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { makeFolder } from '#base/makeFolder.ts';
import { asStoreError, Database } from '../sqlite/database/database.ts';
import { type FileFormat, formatOf, isCurrent, migrate } from '../sqlite/database/fileFormat.ts';
import { format1 } from './migrations/format1.ts';

// Opens the SQLite file with the raw log lines (chunk.ts). It is separate from the store, and has its own format and size limit.

/** The application ID spells "FTLl". */
const LINES_FORMAT: FileFormat = { applicationId: 0x46544c6c, migrations: [format1] };

/** The timeout is short, because waiting for the lock also blocks tracing. */
const CONNECTION = { busyTimeoutMs: 500, cacheKiB: 1024 };

/** The log lines of an SQLite store are in a file beside it. */
export const linesFileOf = (storeFile: string): string => `${storeFile}.lines`;

/** Opens the file for writing, and creates it if needed. */
export function openLinesFile(path: string): Database {
  if (!existsSync(path)) {
    makeFolder(dirname(path));
    closeSync(openSync(path, 'a', 0o600));
  }
  const db = new Database(path, CONNECTION);
  try {
    if (!isCurrent(db, LINES_FORMAT)) {
      db.exec('PRAGMA auto_vacuum = INCREMENTAL; PRAGMA journal_mode = WAL');
      migrate(db, LINES_FORMAT);
    }
    db.exec('PRAGMA synchronous = NORMAL; PRAGMA journal_size_limit = 4194304; PRAGMA secure_delete = FAST');
    return db;
  } catch (error) {
    db.close();
    throw asStoreError(error, path);
  }
}

/** Opens the file for one task. Returns null if no line has been kept. @throws StoreError */
export function withLinesFile<T>(path: string, mode: 'read' | 'write', work: (db: Database) => T): T | null {
  if (!existsSync(path)) {
    return null;
  }
  const db = mode === 'write' ? openLinesFile(path) : new Database(path, { ...CONNECTION, readOnly: true });
  try {
    const result = formatOf(db, LINES_FORMAT) > 0 ? db[mode](() => work(db)) : null;
    if (mode === 'write') {
      // Deleted lines would stay in the file and its log for as long as a collector has it open.
      db.emptyLog();
    }
    return result;
  } catch (error) {
    throw asStoreError(error, path);
  } finally {
    db.close();
  }
}
