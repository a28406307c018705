import assert from 'node:assert';
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { endProcessesWith } from './leftProcesses.ts';

/** All programs of one test run have this variable in their environment, with the same value. */
export const RUN_VARIABLE = 'TEST_RUN_ID';

/** How long to wait for programs that got the signal too, so that they can exit by themselves. */
const GRACE_MS = 1000;

/**
 * Once this process exits, kills the programs that it starts from now on, and their children. Nodes of a local network have sessions of
 * their own, so Ctrl-C does not reach them, and it skips the hooks that would stop them.
 */
export function guardRun(): void {
  const id = randomUUID();
  // The guard runs in its own session, so that it outlives Ctrl-C. The system closes its input when this process exits, even after SIGKILL.
  const guard = spawn(process.execPath, [import.meta.filename, id], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    windowsHide: true,
  });
  guard.unref();
  (guard.stdin as Socket).unref();
  process.env[RUN_VARIABLE] = id;
}

if (import.meta.main) {
  const id = process.argv[2] ?? '';
  // Require a whole UUID, because a shorter text could be in the environment of any process.
  assert.match(id, /^[\da-f-]{36}$/);
  await text(process.stdin);
  while ((await endProcessesWith(id, GRACE_MS)).length > 0) {
    // Repeat, because a killed process may have started another meanwhile.
  }
}
