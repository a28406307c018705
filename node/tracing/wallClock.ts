/** Returns the time for a record in microseconds since 1970. */
export interface RecordClock {
  now(): number;
}

const ORIGIN = performance.timeOrigin;

/**
 * Combines the wall clock at the start of the process with the monotonic clock since then. Times within a process never go backwards, and
 * their differences are correct even if the system's clock is changed.
 */
export const ANCHORED_CLOCK: RecordClock = { now: () => Math.floor((ORIGIN + performance.now()) * 1000) };

/** Formats times as UTC with microseconds, such as `2026-01-01T00:00:00.000000Z`. Times close together are the fastest. */
export class TimeText {
  #second = Number.NaN;
  #prefix = '';

  /** @param micros since 1970 */
  of(micros: number): string {
    const second = Math.floor(micros / 1_000_000);
    if (second !== this.#second) {
      this.#second = second;
      this.#prefix = new Date(second * 1000).toISOString().slice(0, 20);
    }
    return `${this.#prefix}${String(micros - second * 1_000_000).padStart(6, '0')}Z`;
  }
}
