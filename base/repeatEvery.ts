import { BACKGROUND_CLOCK, sleep } from './clock.ts';
import { untilTick } from './ticks.ts';

/** Runs `work` at once, and again on the shared ticks after each pause, until the signal aborts. Errors after that are not reported. */
export async function repeatEvery(
  pauseMs: number,
  signal: AbortSignal,
  work: () => Promise<unknown>,
  onError: (error: unknown) => void,
): Promise<void> {
  while (!signal.aborted) {
    try {
      await work();
    } catch (error) {
      if (!signal.aborted) {
        onError(error);
      }
    }
    await sleep(untilTick(pauseMs), signal, BACKGROUND_CLOCK);
  }
}
