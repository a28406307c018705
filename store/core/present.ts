/** Data counts as old if it is this much older than the newest summary. The error of a log in an unknown time zone is smaller. */
export const PRESENT_US = 86_400_000_000;
