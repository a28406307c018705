import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { RUN_VARIABLE } from '../processes/runGuard.ts';

/**
 * The file in which the programs that this test file starts record their refused connections. Its name also passes the run's ID to programs
 * that get their own environment.
 */
export const REPORT = join(tmpdir(), `ftl-refused-${process.env[RUN_VARIABLE] ?? ''}-${randomUUID()}`);
const here: string[] = [];

export function addRefused(target: string): void {
  here.push(target);
}

/** Returns the targets beyond loopback that tests and their programs tried to reach since the last call. */
export function takeRefused(): readonly string[] {
  let children: readonly string[] = [];
  try {
    children = readFileSync(REPORT, 'utf8').split('\n').slice(0, -1);
    rmSync(REPORT, { force: true });
  } catch {
    // There is no report file, so no child process was refused anything.
  }
  return [...new Set([...here.splice(0), ...children])];
}
