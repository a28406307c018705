import { MINUTE_MS } from '../../../../base/timeUnits.ts';

/** A shorter absence continues the visit, so that a reload or a look at a transaction keeps the marks. */
export const VISIT_PAUSE_MS = 30 * MINUTE_MS;

/** Milliseconds since 1970. */
export interface Visits {
  /** When the page was last seen in the visit before this one. Null in the first visit. */
  readonly previous: number | null;
  readonly seen: number;
}

/** Reads what `JSON.stringify` made of `Visits`. Null for anything else. */
export function parseVisits(stored: string | null): Visits | null {
  const [, previous, seen] = /^\{"previous":(null|\d{1,15}),"seen":(\d{1,15})\}$/.exec(stored ?? '') ?? [];
  return seen === undefined ? null : { previous: previous === 'null' ? null : Number(previous), seen: Number(seen) };
}

export const visitedAt = (known: Visits | null, now: number): Visits => ({
  previous: known === null ? null : now - known.seen > VISIT_PAUSE_MS ? known.seen : known.previous,
  seen: now,
});
