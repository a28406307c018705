export interface Level {
  /** The width of a period in microseconds. Periods are counted from 1970. */
  readonly width: number;
  /** A period with fewer traces gets no sums, because scanning its summaries is about as fast as reading sums. */
  readonly minTraces: number;
}

const SECOND = 1_000_000;
const DAY = 86_400 * SECOND;

/** Each width must divide the previous width, and `minTraces` must not decrease. */
export const LEVELS: readonly Level[] = [
  { width: 30 * DAY, minTraces: 200 },
  { width: DAY, minTraces: 200 },
  { width: 3600 * SECOND, minTraces: 200 },
  { width: 60 * SECOND, minTraces: 500 },
  // This level serves the chart of a busy network's last minutes.
  { width: 5 * SECOND, minTraces: 1000 },
];

export const periodStart = (time: number, width: number): number => Math.floor(time / width) * width;

/** A trace at depth d of `sampled` belongs to the sample of one in 2 ^ d traces. The last depth includes all thinner samples. */
export const MIN_DEPTH = 3;
export const DEPTHS = Array.from({ length: 14 }, (_, n) => MIN_DEPTH + n);
