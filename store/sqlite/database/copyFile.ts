import { closeSync, existsSync, openSync, readSync, rmSync, writeSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { syncFile, syncFolder } from '#base/durableFile.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { backup, DatabaseSync } from '#base/sqlite.ts';
import { StoreError } from '../../errors.ts';
import { asStoreError, BUSY_TIMEOUT_MS, readableLocation, removeUnusedLog } from './database.ts';
import { formatOfStore } from './openDatabase.ts';
import { unusedPartOf } from './unusedSpace.ts';

/** Pages per step (16 MB). Progress is reported after each step. */
const PAGES = 4096;
/** Suffixes of the files that SQLite keeps beside an open or crashed database. */
export const BESIDE = ['-wal', '-shm', '-journal'] as const;

/** Receives the number of copied pages, and the total number of pages. */
export type CopyProgress = (done: number, total: number) => void;

/** @throws StoreError `cannot_open` if a file, or a log that SQLite would apply to it, exists */
export function requireFreePath(target: string): void {
  for (const path of ['', ...BESIDE].map((end) => resolve(target) + end)) {
    if (existsSync(path)) {
      throw new StoreError('cannot_open', `${path} already exists. Choose another file, or move it.`);
    }
  }
}

/** Like `copyDatabase`, but rejects a file that is not a store or has a newer format. The copy of an older store keeps its format. */
export async function copyStoreFile(from: string, to: string, onProgress?: CopyProgress): Promise<void> {
  if (!existsSync(from)) {
    throw new StoreError('cannot_open', `${resolve(from)} does not exist.`);
  }
  formatOfStore(from);
  await copyDatabase(from, to, onProgress);
}

/**
 * Copies a consistent snapshot of an SQLite file while other processes may write to it. The copy is created atomically.
 * @throws StoreError `cannot_open`, `disk_full` …
 */
export async function copyDatabase(from: string, to: string, onProgress: CopyProgress = () => {}): Promise<void> {
  const [source, target] = [resolve(from), resolve(to)];
  requireFreePath(target);
  const unfinished = `${target}.unfinished`;
  const removeUnfinished = () => ['', ...BESIDE].forEach((end) => rmSync(unfinished + end, { force: true }));
  removeUnfinished();
  let db: DatabaseSync | undefined;
  try {
    makeFolder(dirname(target));
    db = new DatabaseSync(readableLocation(source), { readOnly: true, timeout: BUSY_TIMEOUT_MS });
    // The transaction provides a snapshot. Without it, each write of another process would restart the copy.
    db.exec('BEGIN');
    db.prepare('SELECT count(*) FROM sqlite_schema').get();
    await backup(db, unfinished, {
      rate: PAGES,
      progress: ({ totalPages, remainingPages }) => onProgress(totalPages - remainingPages, totalPages),
    });
    clearUnusedSpace(db, unfinished);
    await syncFile(unfinished);
    await rename(unfinished, target);
    await syncFolder(dirname(target));
  } catch (error) {
    removeUnfinished();
    throw asStoreError(error, target);
  } finally {
    db?.close();
    removeUnusedLog(source);
  }
}

/** Clears the unallocated part of the copy's pages, which can have remnants of deleted or masked rows. */
function clearUnusedSpace(snapshot: DatabaseSync, copy: string): void {
  const pages = snapshot.prepare("SELECT pgoffset, pgsize FROM dbstat WHERE pageno > 1 AND pagetype <> 'overflow'");
  const header = Buffer.alloc(8);
  const file = openSync(copy, 'r+');
  try {
    for (const { pgoffset, pgsize } of pages.iterate()) {
      const offset = Number(pgoffset);
      readSync(file, header, 0, header.length, offset);
      const [start, end] = unusedPartOf(header, Number(pgsize));
      writeSync(file, Buffer.alloc(end - start), 0, end - start, offset + start);
    }
  } finally {
    closeSync(file);
  }
}
