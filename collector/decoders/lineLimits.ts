import { type DecodeLimits, excessOfJson } from '#base/decodeLimits.ts';

/** The maximum number of JSON values in a log line, and in the event in which a shipper sends a line. */
export const MAX_LINE_VALUES = 1_000_000;
/** `JSON.parse` takes any depth, and the readers of the result have their own limits for it. */
const LIMITS: DecodeLimits = { maxParts: MAX_LINE_VALUES, maxDepth: Infinity };

/** Whether a line has too many values to be parsed as JSON. Only a line that is long enough to have that many is scanned. */
export const isTooWide = (line: string): boolean =>
  line.length > MAX_LINE_VALUES && excessOfJson(Buffer.from(line), LIMITS) !== null;
