import { setImmediate } from 'node:timers/promises';
import type { Steps } from './steps.ts';

/** This work takes about 10 ms for ordinary values, and some tens for the most costly ones. */
export const TURN_WORK = 131_072;

/** Runs a computation, and lets other work run after each `TURN_WORK`. A small one needs no turn of the event loop. */
export async function inTurns<T>(steps: Steps<T>): Promise<T> {
  for (let work = 0; ; ) {
    const step = steps.next();
    if (step.done === true) {
      return step.value;
    }
    if ((work += step.value) >= TURN_WORK) {
      await setImmediate();
      work = 0;
    }
  }
}
