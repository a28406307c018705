import { chownSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { tryOr } from './tryOr.ts';

/**
 * Creates a folder and its missing parents. Use it for configured paths, because `mkdir` with `recursive` never returns if the
 * parent exists but the file system reports ENOENT for the new folder (`/proc`).
 *
 * Synchronous, because few folders are created, and most of them at start-up.
 *
 * @param mode permissions of the created folders
 * @throws errors of the file system
 */
export function makeFolder(path: string, mode = 0o777): void {
  if (isFolder(path)) {
    return;
  }
  const parent = dirname(path);
  if (parent !== path) {
    makeFolder(parent, mode);
  }
  try {
    mkdirSync(path, { mode });
  } catch (error) {
    // Another process may have created it meanwhile.
    if (!isFolder(path)) {
      throw error;
    }
  }
}

/** A command under `sudo` must not take a file away from the service that owns its folder. */
export function giveToFolderOwner(path: string): void {
  const { uid, gid } = statSync(dirname(path));
  if (process.getuid?.() === 0 && uid !== 0) {
    chownSync(path, uid, gid);
  }
}

function isFolder(path: string): boolean {
  return tryOr(() => statSync(path).isDirectory(), false);
}
