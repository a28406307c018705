import { BoundedMap } from '#base/boundedMap.ts';
import type { Clock } from '#base/clock.ts';

/** The same problem is logged again after this time. */
const REPEAT_MS = 600_000;
const MAX_PROBLEMS = 1000;

/** Keeps a problem that persists from filling the log. */
export class RecentProblems {
  readonly #clock: Pick<Clock, 'now'>;
  readonly #loggedAt = new BoundedMap<string, number>(MAX_PROBLEMS);

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
  }

  /** Whether to log the problem, because it has not been logged recently. */
  isNew(what: string, detail: Readonly<Record<string, unknown>>): boolean {
    const key = JSON.stringify([what, detail], withoutPort);
    const now = this.#clock.now();
    const before = this.#loggedAt.get(key);
    if (before !== undefined && now - before < REPEAT_MS) {
      return false;
    }
    this.#loggedAt.set(key, now);
    return true;
  }
}

/** Removes the port from an address, because each connection of a client has a different port. */
function withoutPort(name: string, value: unknown): unknown {
  return name === 'address' && typeof value === 'string' ? value.replace(/:\d+$/, '') : value;
}
