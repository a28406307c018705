import { readdir, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { glob } from 'tinyglobby';
import type { GlobCache } from './globCache.ts';

const MAGIC = /[*?[\]{}!()]/;

/** Returns whether a path that does not exist is a glob. */
export function isPattern(path: string): boolean {
  return MAGIC.test(path);
}

/** A backslash is a separator on Windows, and an escape character on other systems. */
export function asGlob(pattern: string): string {
  return process.platform === 'win32' ? pattern.replaceAll('\\', '/') : pattern;
}

/**
 * Returns the absolute, sorted paths of all files that match paths, folders and globs. An existing path is never treated as a glob.
 * Subfolders are only included with `recursive`. Paths that do not exist are ignored.
 */
export async function listFiles(
  patterns: readonly string[],
  options: { readonly recursive?: boolean; readonly globs?: GlobCache } = {},
): Promise<string[]> {
  const found = new Set<string>();
  // Ask for all paths at once, because each answer takes a turn of the event loop, which is long when CPU time is scarce.
  const all = await Promise.all(patterns.map((pattern) => stat(pattern).catch(() => null)));
  for (const [index, pattern] of patterns.entries()) {
    const stats = all[index] ?? null;
    if (stats?.isDirectory() === true) {
      for (const file of await filesIn(resolve(pattern), options.recursive === true)) {
        found.add(file);
      }
    } else if (stats !== null) {
      found.add(resolve(pattern));
    } else if (isPattern(pattern)) {
      // The search begins at the common ancestor of the pattern and the working folder, unless the pattern lies below that folder.
      const cwd = process.platform !== 'win32' && pattern.startsWith('/') ? '/' : process.cwd();
      const matches = await (options.globs ?? { glob }).glob(asGlob(pattern), {
        cwd,
        absolute: true,
        expandDirectories: false,
      });
      for (const match of matches) {
        found.add(resolve(match));
      }
    }
  }
  return [...found].toSorted();
}

async function filesIn(folder: string, recursive: boolean): Promise<string[]> {
  const files: string[] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    if (entry.name.startsWith('.')) {
      continue;
    }
    const path = join(folder, entry.name);
    // Follow symbolic links.
    const stats = entry.isSymbolicLink() ? await stat(path).catch(() => null) : entry;
    if (stats?.isFile() === true) {
      files.push(path);
    } else if (recursive && entry.isDirectory()) {
      files.push(...(await filesIn(path, true)));
    }
  }
  return files;
}
