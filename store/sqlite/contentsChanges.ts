import { randomUUID } from 'node:crypto';
import { statSync } from 'node:fs';
import type { ContentsChanges } from '#trace/reader.ts';
import { PAUSE, type Task } from '../core/task.ts';
import type { Database } from './database.ts';

/**
 * New and replaced contents get the highest key, so a cursor is a key. But a key alone proves nothing: SQLite reuses keys after a
 * deletion, and a restored file gives them to other rows. So the table `meta` divides the keys into epochs with random IDs, and a cursor
 * is valid only while its key has the same row and epoch.
 */
const EPOCH = 'contentsEpoch:';
const epochName = (firstKey: number): string => EPOCH + String(firstKey).padStart(16, '0');

const KEYS_PER_STEP = 5000;

const lastKey = (db: Database): number => db.number('SELECT max(key) FROM contents');

const startEpoch = (db: Database, firstKey: number) =>
  db.run('INSERT OR REPLACE INTO meta (name, value) VALUES (?, ?)', epochName(firstKey), randomUUID());

/** Each connection calls this in the transaction in which it first writes contents, because its file may have been restored. */
export function startContentsEpoch(db: Database, writtenRows: number): void {
  startEpoch(db, Math.max(1, lastKey(db) - writtenRows + 1));
}

/** Must be called in each transaction that deletes contents. */
export function invalidateContentsCursors(db: Database): void {
  db.run(`DELETE FROM meta WHERE name GLOB '${EPOCH}*'`);
  startEpoch(db, 0);
}

export function* contentsChanges(db: Database, channel: string, since: string | null): Task<ContentsChanges> {
  const last = lastKey(db);
  const cursor = cursorAt(db, last);
  const known = Number.parseInt(since ?? '', 10);
  if (!(known >= 0 && known <= last) || cursorAt(db, known) !== since) {
    return { cursor, firstBlock: 0 };
  }
  let first = Infinity;
  for (let after = known; after < last; after += KEYS_PER_STEP) {
    const sql = 'SELECT min(block) FROM contents NOT INDEXED WHERE key > ? AND key <= ? AND channel = ?';
    const [block] = db.get(sql, after, Math.min(last, after + KEYS_PER_STEP), channel) as [number | null];
    first = Math.min(first, block ?? Infinity);
    yield PAUSE;
  }
  return { cursor, firstBlock: first === Infinity ? null : first };
}

function cursorAt(db: Database, key: number): string {
  const sql = 'SELECT value FROM meta WHERE name > ? AND name <= ? ORDER BY name DESC LIMIT 1';
  const [epoch = withoutEpoch(db, key)] = db.get(sql, EPOCH, epochName(key)) ?? [];
  const [id = ''] = db.get('SELECT hex(id) FROM contents WHERE key = ?', key) ?? [];
  return [key, id, epoch].join(':');
}

/** Earlier releases write no epochs. The file's identity then shows a replacement, and the oldest time shows a deletion. */
function withoutEpoch(db: Database, key: number): string {
  const file = db.path === ':memory:' ? undefined : statSync(db.path, { throwIfNoEntry: false });
  return `${file?.ino ?? 0}-${key === 0 ? 0 : db.number('SELECT min(time) FROM contents')}`;
}
