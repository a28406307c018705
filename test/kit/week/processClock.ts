/** Shorter timers only let other work run, so they stay real. */
const MIN_VIRTUAL_MS = 20;

/**
 * Replaces the time and the timers of the whole process for good. Call it before FTL's modules load, because some keep `Date.now`.
 * Unlike with mocked timers, a timer fires only once however far the clock advances, so a week does not cost millions of idle polls.
 *
 * @returns a function that advances the clock, and fires the timers that are due
 */
export function installProcessClock(start: number): (ms: number) => void {
  const real = { setTimeout, clearTimeout };
  const pending = new Map<VirtualTimer, number>();
  let now = start;

  class VirtualTimer {
    readonly fire: () => void;
    readonly refresh: () => this;
    readonly ref = () => this;
    readonly unref = () => this;

    constructor(run: () => void, ms: number, repeats: boolean) {
      this.refresh = () => {
        pending.set(this, now + ms);
        return this;
      };
      this.fire = () => {
        if (repeats) {
          this.refresh();
        }
        run();
      };
      this.refresh();
    }
  }

  const clear = (timer?: VirtualTimer | NodeJS.Timeout) =>
    timer instanceof VirtualTimer ? pending.delete(timer) : real.clearTimeout(timer);
  Date.now = () => now;
  performance.now = () => now - start;
  Object.assign(globalThis, {
    Date: new Proxy(Date, {
      construct: (target, values) => Reflect.construct(target, values.length === 0 ? [now] : values) as Date,
    }),
    setTimeout: (run: (...values: unknown[]) => void, ms = 0, ...values: unknown[]) =>
      ms < MIN_VIRTUAL_MS ? real.setTimeout(run, ms, ...values) : new VirtualTimer(() => run(...values), ms, false),
    setInterval: (run: () => void, ms: number) => new VirtualTimer(run, ms, true),
    clearTimeout: clear,
    clearInterval: clear,
  });
  return (ms) => {
    now += ms;
    for (const [timer] of [...pending].filter(([, at]) => at <= now).toSorted((a, b) => a[1] - b[1])) {
      if (pending.delete(timer)) {
        timer.fire();
      }
    }
  };
}
