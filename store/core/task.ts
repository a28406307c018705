import { setImmediate } from 'node:timers/promises';

/**
 * Code that reads the store is a generator, so that it runs on both back ends. SQLite returns rows at once and must not be interrupted
 * within a snapshot, which rules out `await`. Elasticsearch returns promises. Read `yield* load(rows.network())` as `await rows.network()`.
 *
 * A long task also yields numbers: the work that it has done since its last `yield`, where counting one trace is one unit. The runner may
 * pause the task there, so the code after such a `yield` may see a later snapshot.
 */
export type Task<T = void> = Generator<Promise<unknown> | number, T, unknown>;

/** Rows that a back end returns, either at once or as a promise. */
export type Loaded<T> = T | Promise<T>;

/** The units of work between two pauses. They take about 10 ms. */
export const STEP = 20_000;
/** A task that does not count its work yields this value to end the current step. */
export const PAUSE = Infinity;

export function* load<T>(rows: Loaded<T>): Task<T> {
  return rows instanceof Promise ? ((yield rows) as T) : rows;
}

/** A read of several steps. A synchronous back end implements it as a task, and an asynchronous back end as a promise. */
export type Pending<T> = Task<T> | Promise<T>;

export const complete = <T>(pending: Pending<T>): Task<T> => (pending instanceof Promise ? load(pending) : pending);

/** Runs tasks that do not pause, all at the same time if the back end is asynchronous. */
export function* together<T>(tasks: readonly Task<T>[]): Task<T[]> {
  const results = tasks.map((task): Loaded<T> => {
    const step = task.next();
    return step.done === true ? step.value : runAsync(task, step);
  });
  return results.some((result) => result instanceof Promise) ? yield* load(Promise.all(results)) : (results as T[]);
}

/** Continues a task on a synchronous back end until it ends or has done at least `maxWork`. */
export function advance<T>(task: Task<T>, maxWork: number): { work: number; end?: { result: T } } {
  let work = 0;
  while (work < maxWork) {
    const step = task.next();
    if (step.done === true) {
      return { work, end: { result: step.value } };
    }
    work += step.value as number;
  }
  return { work };
}

/** Runs a task on a synchronous back end, without pauses. */
export function runSync<T>(task: Task<T>): T {
  for (;;) {
    const { end } = advance(task, PAUSE);
    if (end !== undefined) {
      return end.result;
    }
  }
}

/** Runs a function whose reads all see the same snapshot. */
export type InSnapshot = <T>(read: () => T) => T;

/** Runs a task on a synchronous back end. Each step has its own snapshot, and other requests are served between the steps. */
export async function runInSteps<T>(task: Task<T>, inSnapshot: InSnapshot, step = STEP): Promise<T> {
  for (;;) {
    const { end } = inSnapshot(() => advance(task, step));
    if (end !== undefined) {
      return end.result;
    }
    await setImmediate();
  }
}

/**
 * Runs a task on an asynchronous back end.
 * @param first the result of the first step, if it was already taken
 */
export async function runAsync<T>(task: Task<T>, first = task.next()): Promise<T> {
  let step = first;
  while (step.done !== true) {
    step = task.next(await step.value);
  }
  return step.value;
}
