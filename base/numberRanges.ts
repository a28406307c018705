/** Includes both ends. */
export type NumberRange = readonly [from: number, to: number];

/** A set of integers whose memory grows only with the gaps between them. */
export class NumberRanges {
  readonly #ranges: NumberRange[] = [];

  constructor(ranges: Iterable<NumberRange> = []) {
    for (const [from, to] of ranges) {
      this.add(from, to);
    }
  }

  /** The ranges in ascending order. No two ranges are adjacent. */
  get ranges(): readonly NumberRange[] {
    return this.#ranges;
  }

  get size(): number {
    return this.#ranges.reduce((sum, [from, to]) => sum + to - from + 1, 0);
  }

  has(number: number): boolean {
    return (this.#ranges.findLast(([from]) => from <= number)?.[1] ?? -Infinity) >= number;
  }

  add(from: number, to = from): void {
    if (from > to) {
      return;
    }
    const ranges = this.#ranges;
    const end = ranges.findLastIndex(([first]) => first <= to + 1) + 1;
    let start = end;
    while (start > 0 && ranges[start - 1]![1] >= from - 1) {
      start--;
    }
    const joined: NumberRange =
      start === end ? [from, to] : [Math.min(from, ranges[start]![0]), Math.max(to, ranges[end - 1]![1])];
    ranges.splice(start, end - start, joined);
  }

  without(others: Iterable<NumberRange>): NumberRanges {
    const removed = new NumberRanges(others).ranges;
    const rest = new NumberRanges();
    let at = 0;
    for (const [from, to] of this.#ranges) {
      let next = from;
      for (; at < removed.length && removed[at]![0] <= to; at++) {
        rest.add(next, removed[at]![0] - 1);
        next = Math.max(next, removed[at]![1] + 1);
        if (next > to) {
          break;
        }
      }
      rest.add(next, to);
    }
    return rest;
  }

  within(others: Iterable<NumberRange>): NumberRanges {
    return this.without(this.without(others).ranges);
  }
}
