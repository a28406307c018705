import { existsSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolder } from '#base/makeFolder.ts';
import { sha256Hex } from '#base/sha256.ts';
import { tryOr } from '#base/tryOr.ts';
import { type AnyReader, isLimited } from '#trace/reader.ts';
import { asStoreError, type Database } from '../sqlite/database.ts';
import { ledgerIndexFolder } from '../sqlite/ledgerIndexFolder.ts';
import { INDEX_VERSION, openIndexDatabase } from './indexDatabase.ts';

/** A smaller channel is indexed in about a second, which is not worth a file. */
const MIN_TRANSACTIONS = 2000;

/** Opens the index that is kept beside a store, and that all its processes share. Null if the index should be temporary. */
export async function openIndexFile(storeFile: string, reader: AnyReader, channel: string): Promise<Database | null> {
  const path = join(ledgerIndexFolder(storeFile), `${sha256Hex(channel).slice(0, 16)}-${INDEX_VERSION}.db`);
  const owner = tryOr(() => statSync(storeFile).uid, null);
  // The store's owner must be able to delete the index together with the contents.
  if (isLimited(reader) || owner === null || owner !== (process.getuid?.() ?? owner)) {
    return null;
  }
  if (!existsSync(path) && (await reader.countTraces({ channel }, MIN_TRANSACTIONS)) < MIN_TRANSACTIONS) {
    return null;
  }
  try {
    makeFolder(dirname(path), 0o700);
    return openIndexDatabase(path);
  } catch (error) {
    // A read-only medium or a damaged file only costs time.
    deleteIfDamaged(path, error);
    return null;
  }
}

/** Returns whether the error shows that the file was damaged. */
export function deleteIfDamaged(path: string, error: unknown): boolean {
  const isDamaged = ['corrupt', 'not_a_store'].includes(asStoreError(error, path).code);
  for (const suffix of isDamaged ? ['', '-wal', '-shm'] : []) {
    tryOr(() => rmSync(path + suffix, { force: true }), undefined);
  }
  return isDamaged;
}

/** Changes when the file is deleted or replaced. */
export const fileIdentity = (path: string): number | null => tryOr(() => statSync(path).ino, null);
