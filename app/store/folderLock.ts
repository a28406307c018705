import { closeSync, existsSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { giveToFolderOwner, makeFolder } from '#base/makeFolder.ts';
import { DatabaseSync } from '#base/sqlite.ts';
import { StoreError } from '#store/errors.ts';
import { asStoreError } from '#store/sqlite/database/database.ts';

// Keeps a restore and a running FTL apart. The lock is SQLite's on an empty file, because that works on all systems and between
// containers, and ends with its process. The store's own lock is not enough: the store may have been moved away, or be in Elasticsearch.

function lock(folder: string, statements: string, busy: string): Disposable {
  const path = join(folder, 'ftl.lock');
  if (!existsSync(path)) {
    makeFolder(folder);
    closeSync(openSync(path, 'a'));
    giveToFolderOwner(path);
  }
  using closing = new DisposableStack();
  try {
    closing.use(new DatabaseSync(path, { timeout: 200 })).exec(statements);
  } catch (error) {
    const failure = asStoreError(error, path);
    throw failure.code === 'busy' ? new StoreError('busy', busy) : failure;
  }
  return closing.move();
}

/**
 * Marks a data folder as used by this process. Returns null if the folder cannot have a lock, which must not stop FTL.
 * @throws StoreError `busy` during a restore
 */
export function useFolder(folder: string): Disposable | null {
  try {
    const busy = `A backup is being restored into ${folder}. Start FTL when that has ended.`;
    return lock(folder, 'BEGIN; SELECT 1 FROM sqlite_schema', busy);
  } catch (error) {
    if (error instanceof StoreError && error.code === 'busy') {
      throw error;
    }
    return null;
  }
}

/** Keeps FTL from starting on a data folder. @throws StoreError `busy` if it runs there */
export const reserveFolder = (folder: string): Disposable =>
  lock(
    folder,
    'PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE',
    `FTL is running on ${folder}. Stop it, and run this command again. Nothing was changed.`,
  );
