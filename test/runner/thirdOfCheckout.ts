import { hash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { BACKEND_FOLDERS } from '../../build/lint/architecture.ts';
import { git } from './git.ts';
import { type Third, THIRDS } from './thirds.ts';

function hashOfSources(root: string): string {
  const pattern = `{${BACKEND_FOLDERS.join(',')},test,web/src}/**/*.{ts,tsx}`;
  const files = globSync(pattern, { cwd: root, exclude: ['**/node_modules/**'] }).toSorted();
  return hash('sha1', Buffer.concat(files.map((file) => readFileSync(join(root, file)))));
}

/** The commit's hash. Without Git, it is the hash of the sources, so that it still changes with the code. */
const digestOf = (root: string): bigint => BigInt(`0x${git(root, 'rev-parse', 'HEAD') ?? hashOfSources(root)}`);

export const thirdOfCheckout = (root: string): Third => THIRDS[Number(digestOf(root) % BigInt(THIRDS.length))]!;

/** Another number for each commit, which does not depend on its third. */
export const turnOfCheckout = (root: string): bigint => digestOf(root) / BigInt(THIRDS.length);
