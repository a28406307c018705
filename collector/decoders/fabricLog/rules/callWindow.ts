import { goDurationMs } from '#base/goDuration.ts';
import type { Entry } from '../entry.ts';

/** Rounding error of the durations in `finished chaincode` and of the timestamps in the console format. */
export const ROUNDING_MS = 2;

/**
 * The earliest time in milliseconds at which the call of an access log line can have begun. Undefined if the line has no duration.
 * @param end the time of the line
 */
export function startOfCall(entry: Entry, end: number): number | undefined {
  const took = millisecondsOf(entry.field('grpc.call_duration'));
  return took === undefined ? undefined : end - took - ROUNDING_MS;
}

/** Parses a duration in the JSON format (seconds) or the console format (`1m2.5s`). */
export function millisecondsOf(text: string | undefined): number | undefined {
  if (text === undefined) {
    return undefined;
  }
  // Parsing the usual form takes 0.1 µs of CPU time this way, and 0.8 µs with `goDurationMs`.
  if (/^[\d.]+ms$/.test(text)) {
    return Number.parseFloat(text);
  }
  if (/^[\d.eE+-]+$/.test(text)) {
    return Number(text) * 1000;
  }
  return goDurationMs(text) ?? undefined;
}
