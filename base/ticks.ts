import { BACKGROUND_CLOCK, type Timer } from './clock.ts';

/** The time between two rounds (`round.ts`). Periodic work whose interval is a multiple of it never wakes the process by itself. */
export const ROUND_MS = 2000;
/** The shortest time between two ticks, and between two rounds whose readers cannot ask for one. */
export const TICK_MS = 250;
/** Each of these intervals divides the one before, so rarer ticks coincide with all more frequent ones. */
const TICKS_MS = [ROUND_MS, 1000, 500];
/** A timer can fire this much too early, and must not then take its own tick for the next one. */
const EARLY_MS = 2;

/**
 * Shortens a pause so that it ends on a tick that all periodic work shares. In a quiet process, waking up costs more CPU time than most of
 * that work. It takes the rarest ticks that keep the interval of repeated pauses. A pause that is shorter than any tick is not changed.
 */
export function untilTick(pauseMs: number, now = Date.now()): number {
  const tickMs = TICKS_MS.find((ms) => pauseMs % ms === 0) ?? TICK_MS;
  return pauseMs < TICK_MS ? pauseMs : pauseMs + EARLY_MS - ((now + pauseMs + EARLY_MS) % tickMs);
}

/**
 * Returns the end of a pause for work that runs only in rounds. The pause ends at the last round that begins within it, because waiting for
 * the next round would make it longer than asked. A pause in which no round begins is not changed.
 */
export function endOfPause(pauseMs: number, now: number): number {
  const lastRound = intervalAt(ROUND_MS, now + pauseMs) * ROUND_MS - EARLY_MS;
  return lastRound > now ? lastRound : now + pauseMs;
}

/** Numbers the intervals of this length, which begin on the ticks. */
export const intervalAt = (everyMs: number, now: number): number => Math.floor((now + EARLY_MS) / everyMs);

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
