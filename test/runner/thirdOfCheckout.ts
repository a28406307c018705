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

/** Chooses a third from the commit's hash. Without Git, it uses the hash of the sources, so that the third still changes with the code. */
export function thirdOfCheckout(root: string): Third {
  const digest = BigInt(`0x${git(root, 'rev-parse', 'HEAD') ?? hashOfSources(root)}`);
  return THIRDS[Number(digest % BigInt(THIRDS.length))]!;
}
