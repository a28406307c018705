const TICK_MS = 100;
/** A shorter delay of a timer is ordinary load, under which the event loop still turns often enough to finish a request. */
const MIN_STALL_MS = 250;
/** Less lost time explains no timeout, and an attempt that fails sooner has not waited for one. */
const MIN_STARVED_MS = 1000;

/**
 * Measures how long this thread could not run during one attempt to reach another process. A timeout says nothing about that process if
 * this thread had no chance to send the request or to read the response.
 */
export class StarvationWatch implements Disposable {
  // Unlike the monotonic clock, the wall clock also advances while the machine is suspended.
  readonly #startedAt = Date.now();
  readonly #timer = setInterval(() => this.#tick(), TICK_MS).unref();
  #tickedAt = this.#startedAt;
  #stalledMs = 0;

  /** Whether the thread has lost at least half of the time so far, for example to other processes, its own work or SIGSTOP. */
  get isStarved(): boolean {
    // After a stall, the attempt's timeout may fire before this watch's timer.
    this.#tick();
    return this.#stalledMs >= Math.max(MIN_STARVED_MS, (this.#tickedAt - this.#startedAt) / 2);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #tick(): void {
    const now = Date.now();
    const lateMs = now - this.#tickedAt - TICK_MS;
    this.#stalledMs += lateMs >= MIN_STALL_MS ? lateMs : 0;
    this.#tickedAt = now;
  }
}
