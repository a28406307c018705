/** The past ends this long before the newest summary. A log in an unknown time zone is off by less. */
export const PRESENT_US = 86_400_000_000;
