import { chownSync, closeSync, fsyncSync, openSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { makeFolder } from '#base/makeFolder.ts';

export interface FileContent {
  readonly path: string;
  readonly text: string | Uint8Array;
  /** Only the owner may read it. */
  readonly secret?: boolean;
}

/** Gives files written by root to the folder's owner. Otherwise a node could not read its renewed key. */
export function inheritOwner(path: string, folder: string): void {
  if (process.getuid?.() === 0) {
    const { uid, gid } = statSync(folder);
    chownSync(path, uid, gid);
  }
}

/**
 * Replaces each file atomically, in this order. All are on disk before the first one is replaced, so that a full disk changes no file.
 * @param staging folder for the unfinished files, on the same file system. Nodes read every file in the subfolders of an MSP
 */
export function writeDurably(staging: string, files: readonly FileContent[]): void {
  const staged = files.map((file, index) => ({
    file,
    partial: join(staging, `.${basename(file.path)}.${process.pid}-${index}.partial`),
  }));
  try {
    for (const { file, partial } of staged) {
      makeFolder(dirname(file.path));
      rmSync(partial, { force: true });
      writeFileSync(partial, file.text, { flag: 'wx', mode: file.secret === true ? 0o600 : 0o644, flush: true });
      inheritOwner(partial, staging);
    }
    for (const { file, partial } of staged) {
      renameSync(partial, file.path);
    }
  } finally {
    for (const { partial } of staged) {
      rmSync(partial, { force: true });
    }
  }
  // Sync the folders, except on Windows, which cannot open a folder.
  for (const folder of process.platform === 'win32' ? [] : new Set(files.map(({ path }) => dirname(path)))) {
    const descriptor = openSync(folder, 'r');
    try {
      fsyncSync(descriptor);
    } finally {
      closeSync(descriptor);
    }
  }
}
