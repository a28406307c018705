import { DAY_US } from '#base/timeUnits.ts';

/**
 * Fabric did not exist before 2015, so any span of a real network is later, however late it is imported. A time in seconds, milliseconds or
 * microseconds that is read as nanoseconds lies in January 1970.
 */
export const EARLIEST_SPAN_US = Date.UTC(2015, 0) * 1000;

/** A day allows for a sender whose clock is set to local time. */
export const latestPlausibleUs = (nowUs: number): number => nowUs + DAY_US;

/** Whether a time that an application reported can be true. Both times are in microseconds. */
export const isPlausibleTime = (atUs: number, nowUs = Infinity): boolean =>
  atUs >= EARLIEST_SPAN_US && atUs <= latestPlausibleUs(nowUs);
