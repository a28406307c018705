/** Work on the shared ticks does not run at exact intervals. Without this allowance, it would often wait for a further interval. */
const EARLY_SHARE = 0.04;

/** Whether periodic work that last ran at `lastAt` should run now. A clock that was set back also makes it due. */
export const isDue = (lastAt: number, everyMs: number, now: number): boolean =>
  Math.abs(now - lastAt) >= everyMs * (1 - EARLY_SHARE);
