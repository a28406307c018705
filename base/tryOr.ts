/** Returns the result of a synchronous function, or the fallback if it throws. */
export function tryOr<T, Fallback>(compute: () => T, fallback: Fallback): T | Fallback {
  try {
    return compute();
  } catch {
    return fallback;
  }
}

type ErrorClass<E> = new (...args: never[]) => E;

/** Like `tryOr`, but only for one class of errors. All others are thrown. */
export function catching<T, F>(expected: ErrorClass<Error>, compute: () => T, fallback: F): T | F {
  return recovering(expected, compute, () => fallback);
}

/** Like `catching`, but derives the fallback from the error. */
export function recovering<T, E, F>(expected: ErrorClass<E>, compute: () => T, recover: (error: E) => F): T | F {
  try {
    return compute();
  } catch (error) {
    if (error instanceof expected) {
      return recover(error);
    }
    throw error;
  }
}
