/** Data counts as past if it is this much older than the newest summary. A log in an unknown time zone is off by less. */
export const PRESENT_US = 86_400_000_000;
