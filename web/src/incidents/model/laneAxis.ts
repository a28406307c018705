import type { Incident } from '../../shared/api/types.ts';
import { TIME_STEPS, timeTicks } from '../../shared/metrics/timeTicks.ts';
import type { TimeWindow } from '../../shared/model/range.ts';

const MIN_MARGIN_MS = 5000;
/** The lanes that the API returns extend this far beyond the incident. */
const MAX_MARGIN_MS = 15_000;
const MAX_TICKS = 7;

export interface LaneAxis extends TimeWindow {
  /** The incident itself. */
  readonly period: TimeWindow;
  readonly ticks: readonly number[];
}

/**
 * The time axis of an incident, with a margin on both sides. For an open incident, it ends at the last known time.
 *
 * @param openAt the time at which an open incident is known to be open
 */
export function laneAxis(
  { from, to, lanes }: Pick<Incident, 'from' | 'to' | 'lanes'>,
  openAt: number | null,
): LaneAxis {
  const start = Date.parse(from);
  const known = lanes.flatMap(({ periods }) => periods.map((period) => Date.parse(period.to)));
  const end = to === null ? Math.max(start, ...(known.length > 0 ? known : [openAt ?? start])) : Date.parse(to);
  const margin = Math.max(MIN_MARGIN_MS, Math.min(MAX_MARGIN_MS, (end - start) / 2));
  const axis = { from: start - margin, to: to === null ? Math.max(end, start + 1000) : end + margin };
  const step = TIME_STEPS.find((one) => one >= 1000 && (axis.to - axis.from) / one <= MAX_TICKS) ?? TIME_STEPS.at(-1)!;
  return { ...axis, period: { from: start, to: end }, ticks: timeTicks(axis.from, axis.to, step) };
}
