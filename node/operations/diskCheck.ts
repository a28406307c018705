import { randomUUID } from 'node:crypto';
import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { FailedCheck, HealthCheck } from './healthChecks.ts';

/** Limits how often health requests, which need no authentication, cause a write to the disk. */
const REMEMBERED_MS = 1000;
/** The probe fills a block of the file system, because a smaller file might fit into a block that is already allocated. */
const PROBE = new Uint8Array(4096).fill(1);

/** Checks that the ledger folder is writable. Writes, syncs and deletes a small file. */
export function diskCheck(component: string, folder: string, now: () => number = Date.now): HealthCheck {
  let last: { readonly at: number; readonly result: Promise<readonly FailedCheck[]> } | null = null;
  return () => {
    if (last === null || now() - last.at >= REMEMBERED_MS) {
      last = { at: now(), result: probe(component, folder) };
    }
    return last.result;
  };
}

async function probe(component: string, folder: string): Promise<readonly FailedCheck[]> {
  const path = join(folder, `.healthz-${randomUUID()}`);
  try {
    const file = await open(path, 'wx', 0o600);
    try {
      await file.writeFile(PROBE);
      await file.datasync();
    } finally {
      await file.close();
      await rm(path, { force: true });
    }
    return [];
  } catch (error) {
    return [{ component, reason: `cannot write to ${folder}: ${(error as Error).message}` }];
  }
}
