import { BACKGROUND_CLOCK, type Timer } from './clock.ts';

const TICK_MS = 250;
/** A timer can fire this much too early, and must not then take its own tick for the next one. */
const EARLY_MS = 2;

/**
 * Shortens a pause so that it ends on a tick that all periodic work shares. In a quiet process, waking up costs more CPU time than most of
 * that work. A pause that is shorter than the time between two ticks is not changed.
 */
export function untilTick(pauseMs: number, now = Date.now()): number {
  return pauseMs < TICK_MS ? pauseMs : pauseMs + EARLY_MS - ((now + pauseMs + EARLY_MS) % TICK_MS);
}

/** Like `setInterval`, but on the shared ticks. */
export function onTicks(everyMs: number, run: () => void, clock = BACKGROUND_CLOCK): Timer {
  const schedule = (): Timer =>
    clock.after(untilTick(everyMs, clock.now()), () => {
      timer = schedule();
      run();
    });
  let timer = schedule();
  return { cancel: () => timer.cancel() };
}
