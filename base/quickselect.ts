/**
 * Moves the value with this rank to its place in the sorted order, with all lower values before it and all higher values after it. The
 * values before `from` must already be the lowest. This is Hoare's algorithm, written for numbers because a general version with a
 * comparator takes longer to compile than this version takes to run.
 */
export function quickselect(values: Float64Array, rank: number, from: number): void {
  let left = from;
  let right = values.length - 1;
  while (left < right) {
    // The pivot is random, so that no order of the values takes quadratic time.
    const split = partition(values, left, right, left + Math.floor(Math.random() * (right - left)));
    if (rank <= split) {
      right = split;
    } else {
      left = split + 1;
    }
  }
}

/** Returns the last position of the lower part, which is before `right` if `pivotAt` is. */
function partition(values: Float64Array, left: number, right: number, pivotAt: number): number {
  const pivot = values[pivotAt]!;
  let low = left - 1;
  let high = right + 1;
  for (;;) {
    while (values[++low]! < pivot) {}
    while (values[--high]! > pivot) {}
    if (low >= high) {
      return high;
    }
    const value = values[low]!;
    values[low] = values[high]!;
    values[high] = value;
  }
}
