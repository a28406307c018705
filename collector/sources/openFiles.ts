import { readFileSync } from 'node:fs';
import { tryOr } from '#base/tryOr.ts';

/** More open files would save little work, but need memory for their decoders. */
const MAX_OPEN_FILES = 2000;

/**
 * Returns the maximum number of open files: at most half of the process limit, because the store and the server also need file descriptors.
 */
export function openFilesAllowed(): number {
  // Node raises its soft limit to the hard limit. Other systems do not have this file and have higher limits.
  const limits = tryOr(() => readFileSync('/proc/self/limits', 'utf8'), '');
  const [, limit] = /^Max open files\s+(\d+)/m.exec(limits) ?? [];
  return limit === undefined ? MAX_OPEN_FILES : Math.min(MAX_OPEN_FILES, Math.floor(Number(limit) / 2));
}
