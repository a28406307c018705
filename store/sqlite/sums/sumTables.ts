export interface Level {
  /** Of a period, in microseconds. Periods are counted from 1970. */
  readonly width: number;
  /** Fewer traces are counted about as fast as their sums are read, so their period gets none. */
  readonly minTraces: number;
}

const SECOND = 1_000_000;
const DAY = 86_400 * SECOND;

/** Each width divides the one before, and `minTraces` does not fall. */
export const LEVELS: readonly Level[] = [
  { width: 30 * DAY, minTraces: 200 },
  { width: DAY, minTraces: 200 },
  { width: 3600 * SECOND, minTraces: 200 },
  { width: 60 * SECOND, minTraces: 500 },
  // For the bars of a busy network's last minutes.
  { width: 5 * SECOND, minTraces: 1000 },
];

export const periodStart = (time: number, width: number): number => Math.floor(time / width) * width;

/** The depths in `sampled`. The last one includes all deeper ones. */
export const MIN_DEPTH = 3;
export const DEPTHS = Array.from({ length: 14 }, (_, n) => MIN_DEPTH + n);
