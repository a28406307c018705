/** Returns the result of a synchronous function, or the fallback if it throws. */
export function tryOr<T, Fallback>(compute: () => T, fallback: Fallback): T | Fallback {
  try {
    return compute();
  } catch {
    return fallback;
  }
}

/** Like `tryOr`, but only for one class of errors. All others are thrown. */
export function catching<T, F>(expected: new (...args: never[]) => Error, compute: () => T, fallback: F): T | F {
  try {
    return compute();
  } catch (error) {
    if (error instanceof expected) {
      return fallback;
    }
    throw error;
  }
}
