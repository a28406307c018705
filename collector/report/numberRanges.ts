/** A set of integers whose memory grows only with the gaps between them. */
export class NumberRanges {
  readonly #ranges: [from: number, to: number][] = [];

  /** The ranges in ascending order. No two ranges are adjacent. */
  get ranges(): readonly (readonly [from: number, to: number])[] {
    return this.#ranges;
  }

  get size(): number {
    return this.#ranges.reduce((sum, [from, to]) => sum + to - from + 1, 0);
  }

  add(number: number): void {
    const ranges = this.#ranges;
    const at = ranges.findLastIndex(([from]) => from <= number) + 1;
    const before = ranges[at - 1];
    const to = ranges[at]?.[0] === number + 1 ? ranges.splice(at, 1)[0]![1] : number;
    if (before !== undefined && before[1] >= number - 1) {
      before[1] = Math.max(before[1], to);
    } else {
      ranges.splice(at, 0, [number, to]);
    }
  }
}
