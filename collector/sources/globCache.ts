import { type Dirent, readdir, statSync } from 'node:fs';
import { type GlobOptions, glob } from 'tinyglobby';
import { tryOr } from '#base/tryOr.ts';
import { stateOfSync } from './fileState.ts';
import { TICK_MS } from './folderVersions.ts';
import { LocalFiles } from './localFiles.ts';

/** Checking more folders would block the thread noticeably. */
const MAX_FOLDERS = 500;

interface Search {
  readonly matches: string[];
  /** The state of each folder before it was read. */
  readonly folders: ReadonlyMap<string, string>;
}

/**
 * Repeats the search for a glob only if a folder that it read has changed. A search is not reused where that check could miss a file: on
 * other than local disks, beside symbolic links, and just after a change.
 */
export class GlobCache {
  readonly #searches = new Map<string, Search>();
  readonly #local: Pick<LocalFiles, 'has'>;
  readonly #now: () => number;

  constructor(local: Pick<LocalFiles, 'has'> = new LocalFiles(), now = Date.now) {
    this.#local = local;
    this.#now = now;
  }

  /** Pass the same options each time. */
  async glob(pattern: string, options: GlobOptions): Promise<string[]> {
    const last = this.#searches.get(pattern);
    if (last?.folders.entries().every(([folder, state]) => stateOfSync(folder) === state) === true) {
      return last.matches;
    }
    this.#searches.delete(pattern);
    const folders = new Map<string, string>();
    let isReusable = true;
    const read = (folder: string, _: unknown, done: (error: Error | null, entries: Dirent[]) => void): void => {
      if (folders.size < MAX_FOLDERS && this.#local.has(folder)) {
        folders.set(folder, stateOfSync(folder));
      }
      isReusable &&= folders.has(folder) && tryOr(() => this.#now() - statSync(folder).ctimeMs > TICK_MS, false);
      readdir(folder, { withFileTypes: true }, (error, entries) => {
        isReusable &&= error === null && !entries.some((entry) => entry.isSymbolicLink());
        done(error, entries);
      });
    };
    const matches = await glob(pattern, { ...options, fs: { readdir: read as typeof readdir } });
    if (isReusable && folders.size > 0) {
      this.#searches.set(pattern, { matches, folders });
    }
    return matches;
  }
}
