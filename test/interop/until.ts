import { setTimeout as delay } from 'node:timers/promises';

const LIMIT_MS = 60_000;
const PAUSE_MS = 100;

/**
 * Polls until a condition holds.
 * @throws Error on timeout. If the condition throws an error with the cause `final`, it is rethrown at once.
 */
export async function until(
  what: string,
  holds: () => Promise<boolean> | boolean,
  limitMs = LIMIT_MS,
  pauseMs = PAUSE_MS,
): Promise<void> {
  const deadline = performance.now() + limitMs;
  let last: unknown;
  while (performance.now() < deadline) {
    try {
      if (await holds()) {
        return;
      }
    } catch (error) {
      last = error;
      if (error instanceof Error && error.cause === 'final') {
        throw error;
      }
    }
    await delay(pauseMs);
  }
  throw new Error(`not within ${limitMs / 1000} s: ${what}`, { cause: last });
}
