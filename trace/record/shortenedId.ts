/**
 * A shortened ID is matched with a transaction only within this time. Three days cover a wrong time zone, a clock that is a day off, and a
 * proposal that was signed offline before a weekend. A longer window raises the chance that two transactions share a prefix.
 */
export const SHORTENED_ID_WINDOW_MS = 3 * 86_400_000;

/** Whether an ID is a shortened ID with a date that distinguishes it from an earlier transaction, such as `abcdef01-20251203`. */
export const isDated = (txId: string, prefix: string): boolean => txId.startsWith(`${prefix}-`);
