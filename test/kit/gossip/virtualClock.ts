import type { Clock, Timer } from '#base/clock.ts';

interface Entry extends Timer {
  readonly at: number;
  /** Entries of the same time run in the order in which they were made. */
  readonly order: number;
  run: (() => void) | null;
}

/** A clock that advances only in `run`, so that hours of network activity take seconds to simulate. */
export class VirtualClock implements Clock {
  /** A binary heap. */
  readonly #entries: Entry[] = [];
  #now = Date.parse('2030-01-01T00:00:00Z');
  #order = 0;

  now(): number {
    return this.#now;
  }

  after(ms: number, run: () => void): Timer {
    const entry: Entry = {
      at: this.#now + Math.max(0, ms),
      order: this.#order++,
      run,
      cancel: () => {
        entry.run = null;
      },
    };
    this.#push(entry);
    return entry;
  }

  /** The number of timers that have neither fired nor been cancelled. */
  get pending(): number {
    return this.#entries.filter(({ run }) => run !== null).length;
  }

  /** Advances the clock by `ms`. Pending promises settle before each step. */
  async run(ms: number): Promise<void> {
    const end = this.#now + ms;
    await settle();
    for (let first = this.#entries[0]; first !== undefined && first.at <= end; first = this.#entries[0]) {
      this.#now = first.at;
      while (this.#entries[0] !== undefined && this.#entries[0].at <= this.#now) {
        const entry = this.#pop();
        const { run } = entry;
        entry.run = null;
        run?.();
      }
      await settle();
    }
    this.#now = end;
  }

  /** Lets time pass until the condition holds. @throws Error if it does not hold within `ms` */
  async until(condition: () => boolean, ms = 120_000, stepMs = 50): Promise<void> {
    for (const end = this.#now + ms; !condition(); ) {
      if (this.#now >= end) {
        throw new Error(`not within ${ms} ms: ${String(condition)}`);
      }
      await this.run(stepMs);
    }
  }

  #push(entry: Entry): void {
    const entries = this.#entries;
    let at = entries.push(entry) - 1;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (isBefore(entries[parent] as Entry, entry)) {
        break;
      }
      entries[at] = entries[parent] as Entry;
      at = parent;
    }
    entries[at] = entry;
  }

  #pop(): Entry {
    const entries = this.#entries;
    const first = entries[0] as Entry;
    const last = entries.pop() as Entry;
    if (entries.length > 0) {
      let at = 0;
      for (;;) {
        let child = 2 * at + 1;
        if (child >= entries.length) {
          break;
        }
        if (child + 1 < entries.length && isBefore(entries[child + 1] as Entry, entries[child] as Entry)) {
          child++;
        }
        if (isBefore(last, entries[child] as Entry)) {
          break;
        }
        entries[at] = entries[child] as Entry;
        at = child;
      }
      entries[at] = last;
    }
    return first;
  }
}

function isBefore(one: Entry, other: Entry): boolean {
  return one.at < other.at || (one.at === other.at && one.order < other.order);
}

/** Resolves when all promises that do not wait for a timer have settled. */
export function settle(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
