/**
 * A computation that can be paused. It yields the work that it has done since its last `yield`, where reading one character of JSON is
 * one unit. Run it with `atOnce`, or with `inTurns` where other work must not wait for it.
 */
export type Steps<T = void> = Generator<number, T, unknown>;

/** A loop yields after about this much work. */
export const STEP_WORK = 16_384;
/** The work for an item of a list, such as a scalar of JSON. */
const ITEM_WORK = 8;

export function atOnce<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) {
      return step.value;
    }
  }
}

export function* forEachInSteps<T>(items: Iterable<T>, visit: (item: T) => unknown): Steps {
  let work = 0;
  for (const item of items) {
    visit(item);
    if ((work += ITEM_WORK) >= STEP_WORK) {
      yield work;
      work = 0;
    }
  }
  yield work;
}
