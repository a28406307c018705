import { formatDuration } from '../../shared/model/time.ts';
import type { Period } from '../model/timeline.ts';

/** Times in microseconds since 1970. */
export interface AxisRange {
  /** The period that the axis covers. */
  readonly period: Period;
  /** The time from which the axis counts. */
  readonly origin: number;
}

/** Describes a span's start and end if they lie beyond the axis, so that nobody mistakes its bar for the whole span. */
export function beyondAxis({ start, end }: Period, { period, origin }: AxisRange) {
  return {
    before: start < period.start ? `◂ ${formatDuration(start - origin)}` : null,
    after: end > period.end ? `+${formatDuration(end - origin)} ▸` : null,
  };
}
