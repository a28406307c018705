/** A scheduled call. */
export interface Timer {
  cancel(): void;
}

/** The time and timers. Simulations and tests use a virtual clock. */
export interface Clock {
  /** Milliseconds since 1970. */
  now(): number;
  /** Calls `run` once. */
  after(ms: number, run: () => void): Timer;
}

/** The longest delay of `setTimeout`. Longer delays are capped, because Node would fire the timer immediately. */
export const MAX_TIMEOUT_MS = 2 ** 31 - 1;

function systemClock(keepsRunning: boolean): Clock {
  return {
    now: Date.now,
    after: (ms, run) => {
      const timer = setTimeout(run, Math.min(ms, MAX_TIMEOUT_MS));
      if (!keepsRunning) {
        timer.unref();
      }
      return { cancel: () => clearTimeout(timer) };
    },
  };
}

/** A clock whose timers do not keep the process running. */
export const BACKGROUND_CLOCK = systemClock(false);
/** A clock whose timers keep the process running, for example while a graceful stop waits for them. */
export const FOREGROUND_CLOCK = systemClock(true);

/** Resolves after this time, or when the signal aborts. Never rejects. */
export function sleep(ms: number, signal?: AbortSignal, clock = FOREGROUND_CLOCK): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted === true) {
      resolve();
      return;
    }
    const done = (): void => {
      timer.cancel();
      signal?.removeEventListener('abort', done);
      resolve();
    };
    const timer = clock.after(ms, done);
    signal?.addEventListener('abort', done, { once: true });
  });
}
