/** The minimum time range of a chart. Shorter charts would show only noise. */
const MIN_RANGE_MS = 2 * 60_000;

export interface TimeWindow {
  /** Milliseconds since 1970. */
  readonly from: number;
  readonly to: number;
}

/** The part of a time range to draw, without the time before the first data and without the future. */
export function knownPart({ from, to }: TimeWindow, sinceMillis: number | null, nowMillis: number): TimeWindow {
  const end = Math.max(from + MIN_RANGE_MS, Math.min(to, nowMillis));
  return { from: Math.max(from, Math.min(sinceMillis ?? from, end - MIN_RANGE_MS)), to: end };
}
