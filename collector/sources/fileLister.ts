import { dirname } from 'node:path';
import { FolderVersions } from './folderVersions.ts';
import { GlobCache } from './globCache.ts';
import { isPattern, listFiles } from './listFiles.ts';
import { LARGE_FOLDER } from './rotatedNames.ts';

/** Maximum age of a cached list. */
const TRUSTED_MS = 10_000;

/** Lists the files of the same patterns repeatedly. Large folders are only listed again after a change. */
export class FileLister {
  readonly #patterns: readonly string[];
  readonly #versions = new FolderVersions();
  readonly #globs = new GlobCache();
  #files: readonly string[] = [];
  #listedAt = 0;
  #version: string | null = null;

  constructor(patterns: readonly string[]) {
    this.#patterns = patterns;
  }

  /** Returns the same array if the files are unchanged. */
  async list(): Promise<readonly string[]> {
    const version = this.#files.length > LARGE_FOLDER ? await this.#currentVersion() : null;
    const at = performance.now();
    if (version !== null && version === this.#version && at - this.#listedAt < TRUSTED_MS) {
      return this.#files;
    }
    const files = await listFiles(this.#patterns, { globs: this.#globs });
    this.#version = version;
    this.#listedAt = at;
    const isSame = files.length === this.#files.length && files.every((file, index) => file === this.#files[index]);
    if (!isSame) {
      this.#files = files;
    }
    return this.#files;
  }

  /** Returns null if changes cannot be detected, for example for patterns with wildcards in folder names. */
  async #currentVersion(): Promise<string | null> {
    const versions: string[] = [];
    for (const pattern of this.#patterns) {
      for (const folder of [pattern, dirname(pattern)]) {
        if (folder !== pattern && isPattern(folder)) {
          return null;
        }
        const version = await this.#versions.of(folder);
        if (version === null) {
          return null;
        }
        versions.push(version);
      }
    }
    return versions.join();
  }
}
