import { globSync } from 'node:fs';
import { sep } from 'node:path';
import { ROOT } from './launch.ts';
import type { Suite } from './suites.ts';

/** Returns the sorted paths of the matching files, relative to the checkout. */
export function filesOf({ include, exclude = [] }: Pick<Suite, 'include' | 'exclude'>): string[] {
  return globSync([...include], { cwd: ROOT, exclude: ['**/node_modules/**', ...exclude] })
    .map((file) => file.replaceAll(sep, '/'))
    .toSorted();
}
