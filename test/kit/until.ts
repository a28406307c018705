import { setTimeout as delay } from 'node:timers/promises';

const PAUSE_MS = 2;

/** Resolves when the condition holds. Only the test's own timeout limits the wait. */
export async function until(so: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await so())) {
    await delay(PAUSE_MS);
  }
}
