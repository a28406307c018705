import { join } from 'node:path';
import { fillOnce } from '../fillOnce.ts';
import { SHIPPED_RECORDING, VECTORS } from '../setup/vectorPath.ts';
import { runFtl } from './ftlProcess.ts';

/** The URL of the store in a folder that `importInto` has filled. */
export const storeIn = (folder: string): string => `sqlite:${join(folder, 'ftl.db')}`;

async function runImport(folder: string, files: readonly string[]): Promise<void> {
  const { status, stdout, stderr } = await runFtl(['import', '--quiet', '--store', storeIn(folder), ...files]);
  if (status !== 0) {
    throw new Error(`import failed: ${stderr}${stdout}`);
  }
}

/** Fills a new store as `ftl import` does. A test run imports each recording once, and each test file gets a copy. */
export async function importInto(folder: string, files: readonly string[]): Promise<void> {
  const isUnchanging = files.every((file) => file.startsWith(VECTORS) || file.startsWith(SHIPPED_RECORDING));
  await (isUnchanging
    ? fillOnce(folder, files.toSorted().join('\n'), (work) => runImport(work, files))
    : runImport(folder, files));
}
