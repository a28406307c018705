/** Returns the result of a synchronous function, or the fallback if it throws. */
export function tryOr<T, Fallback>(compute: () => T, fallback: Fallback): T | Fallback {
  try {
    return compute();
  } catch {
    return fallback;
  }
}
