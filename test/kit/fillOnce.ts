import { hash } from 'node:crypto';
import { cpSync, existsSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

/** Fills a folder. A test run calls `fill` once per key, and each test file gets a copy of the result. */
export async function fillOnce(folder: string, key: string, fill: (folder: string) => Promise<void>): Promise<void> {
  const scratch = process.env['TEST_FILLED'];
  if (scratch === undefined) {
    await fill(folder);
    return;
  }
  // Another version of Node fills its own folders, because filling them is a part of what it has to prove.
  const filled = join(scratch, hash('sha256', `${process.version} ${key}`).slice(0, 16));
  if (!existsSync(filled)) {
    const work = mkdtempSync(`${filled}-`);
    await fill(work);
    try {
      renameSync(work, filled);
    } catch {
      // Another test file has filled the folder first.
      rmSync(work, { recursive: true });
    }
  }
  cpSync(filled, folder, { recursive: true });
}
