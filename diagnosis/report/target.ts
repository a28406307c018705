/** Availability in percent. */
export const DEFAULT_TARGET = 99.9;
