import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';

/** Set while work with a low priority runs. The signal says that nobody waits for its result any more. */
const LOW = new AsyncLocalStorage<{ readonly signal: AbortSignal | undefined } | null>();

/**
 * Runs a query that may take long. A store may delay it, and all work that it starts, to keep capacity for other work.
 * @param signal ends the query at its next `giveWay`
 */
export const withLowPriority = <T>(work: () => T, signal?: AbortSignal): T => LOW.run({ signal }, work);

/** Restores normal priority for shared work that a low-priority query may start, and that the verdict or alerts then wait for. */
export const withNormalPriority = <T>(work: () => T): T => LOW.run(null, work);

/** An object that is the same in all steps of the running query with low priority. Null for other work. */
export const currentQuery = (): object | null => LOW.getStore() ?? null;

/** Aborts when nobody waits for the running query any more. */
export const querySignal = (): AbortSignal | undefined => LOW.getStore()?.signal;

export const hasLowPriority = (): boolean => currentQuery() !== null;

/** Resolves in the last turn of the event loop that a query with low priority has reserved. */
let lastTurn = Promise.resolve();
/** When a query last continued after `giveWay`. */
let turnBegan = 0;
const TURN_MS = 10;

/**
 * Lets other work run between two steps of a query, because `await` alone does not while SQLite answers at once. Queries with low priority
 * get one turn of the event loop each, so that a new request waits for one of their steps, however many of them run.
 * @throws the reason of the query's signal. Work that several queries share must not call it, or must run `withNormalPriority`
 */
export async function giveWay(): Promise<void> {
  await (hasLowPriority() ? (lastTurn = lastTurn.then(() => setImmediate())) : setImmediate());
  turnBegan = performance.now();
  LOW.getStore()?.signal?.throwIfAborted();
}

/** `giveWay` for a loop whose rounds can be very short or very long. It lets other work run once the thread has worked for `TURN_MS`. */
export const giveWayIfDue = (): Promise<void> | undefined =>
  performance.now() - turnBegan < TURN_MS ? undefined : giveWay();
