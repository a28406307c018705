import { createHash } from 'node:crypto';
import { appendFileSync, createReadStream, statSync, writeFileSync } from 'node:fs';
import { z } from 'zod';
import { NETWORK_NAME } from '#app/config/networks.ts';
import { tryParseJson } from '#base/json.ts';
import { LETTER_FILE_ENDING } from '#collector/pipeline/expireDeadLetters.ts';
import { StoreError } from '#store/errors.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import { formatOfStore } from '#store/sqlite/database/openDatabase.ts';

// A backup is a copy of the store with two more tables, which hold the other files of the data folder. So it is one file, and FTL can
// still read it as a store. Without a store in SQLite, it has only these tables. Backups of 0.5.0 and earlier have only the store.

const FORMAT = 1;
const CHUNK_BYTES = 1 << 20;

/** Says which file of a data folder a part is. It has no path, so that it can be restored under other settings, and nowhere else. */
const PartName = z.object({
  /** Null for the unnamed network. */
  network: z.string().regex(NETWORK_NAME).nullable(),
  kind: z.enum(['store', 'lines', 'accounts', 'evidence-key', 'dead-letters']),
  /** For the store and the lines of an earlier network: when it ended, in milliseconds since 1970. */
  until: z.int().min(0).max(8.64e15).optional(),
  /** For a rotated file of dead letters. */
  ending: z.string().regex(LETTER_FILE_ENDING).optional(),
});
export type PartName = z.infer<typeof PartName>;

const Part = PartName.extend({
  mode: z.int().min(0).max(0o777),
  /** Null for the store that the backup itself is. */
  sha256: z.string().nullable(),
});
export type Part = z.infer<typeof Part>;

const Manifest = z.object({
  format: z.literal(FORMAT),
  /** ISO 8601. */
  time: z.string(),
  parts: z.array(Part).min(1),
  /** Sentences that say what the backup lacks. */
  gaps: z.array(z.string()),
});
export type Manifest = z.infer<typeof Manifest>;

export const modeOf = (path: string): number => statSync(path).mode & 0o777;

/** Removes the other files from a copy of a backup, also from its free space, so that only the store is left. */
export function dropParts(db: Database): void {
  db.exec(`PRAGMA journal_mode = DELETE; PRAGMA secure_delete = FAST;
    DROP TABLE IF EXISTS backup_manifest; DROP TABLE IF EXISTS backup_chunk; PRAGMA incremental_vacuum`);
}

export function beginBackup(db: Database): void {
  // The store may be a backup that somebody has copied into place.
  dropParts(db);
  db.exec(`PRAGMA synchronous = OFF; CREATE TABLE backup_manifest (json TEXT NOT NULL);
    CREATE TABLE backup_chunk (part INTEGER NOT NULL, n INTEGER NOT NULL, data BLOB NOT NULL, PRIMARY KEY (part, n))`);
}

/** Returns the file's hash. @param index the position of the part in the manifest */
export async function addPart(db: Database, index: number, file: string): Promise<string> {
  const hash = createHash('sha256');
  let n = 0;
  for await (const chunk of createReadStream(file, { highWaterMark: CHUNK_BYTES }) as AsyncIterable<Buffer>) {
    hash.update(chunk);
    db.run('INSERT INTO backup_chunk VALUES (?, ?, ?)', index, n++, chunk);
  }
  return hash.digest('hex');
}

export function endBackup(db: Database, manifest: Omit<Manifest, 'format'>): void {
  db.run('INSERT INTO backup_manifest VALUES (?)', JSON.stringify({ format: FORMAT, ...manifest }));
}

export const damagedBackup = (path: string, reason: string): StoreError =>
  new StoreError('corrupt', `${path} is damaged: ${reason}. Restore another backup. Nothing was changed.`);

/** @throws StoreError if the file is not a backup, or one of a later release */
export function readManifest(db: Database): Manifest {
  if (db.get("SELECT 1 FROM sqlite_schema WHERE name = 'backup_manifest'") === undefined) {
    formatOfStore(db.path);
    const store = { network: null, kind: 'store', mode: modeOf(db.path) | 0o600, sha256: null } as const;
    return { format: FORMAT, time: statSync(db.path).mtime.toISOString(), parts: [store], gaps: [] };
  }
  const json = tryParseJson(String(db.get('SELECT json FROM backup_manifest')?.[0]));
  if (z.object({ format: z.number().gt(FORMAT) }).safeParse(json).success) {
    throw new StoreError('newer_version', `${db.path} is the backup of a later release. Update FTL.`);
  }
  const manifest = Manifest.safeParse(json);
  if (!manifest.success) {
    throw damagedBackup(db.path, 'its list of files cannot be read');
  }
  return manifest.data;
}

/** Writes a part to a new private file. @throws StoreError `corrupt` */
export function extractPart(db: Database, index: number, { kind, sha256 }: Part, file: string): void {
  const hash = createHash('sha256');
  writeFileSync(file, '', { mode: 0o600, flag: 'wx' });
  for (const row of db.prepare('SELECT data FROM backup_chunk WHERE part = ? ORDER BY n').iterate(index)) {
    const [chunk] = row as unknown as [Uint8Array];
    hash.update(chunk);
    appendFileSync(file, chunk);
  }
  if (hash.digest('hex') !== sha256) {
    throw damagedBackup(db.path, `its part "${kind}" has the wrong checksum`);
  }
}
