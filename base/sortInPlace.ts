const SHORT = 16;

/** Like `Array.prototype.sort`, and stable too. For a short list, that allocates more than the list takes, and costs more than sorting it. */
export function sortInPlace<T>(list: T[], compare: (a: T, b: T) => number): T[] {
  if (list.length > SHORT) {
    list.sort(compare);
    return list;
  }
  for (let next = 1; next < list.length; next++) {
    const moved = list[next] as T;
    let at = next;
    for (; at > 0 && compare(moved, list[at - 1] as T) < 0; at--) {
      list[at] = list[at - 1] as T;
    }
    list[at] = moved;
  }
  return list;
}
