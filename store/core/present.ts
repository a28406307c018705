/** Data counts as old if it is this much older than the newest summary. A day exceeds any error from a log's unknown time zone. */
export const PRESENT_US = 86_400_000_000;
