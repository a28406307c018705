import { SECOND_MS } from '#base/timeUnits.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Outage } from './outage.ts';

/** The log of a witness may begin this long after the outage. */
const LATE_LOG_MS = SECOND_MS;

/**
 * Whether the node did not restart in the first `durationMs` of the outage, while another node kept running. Without such a witness, the
 * whole network may have been stopped, or the logs may end there.
 */
export const hasWitness = (timeline: Timeline, { node, from, starts }: Outage, durationMs: number): boolean =>
  (starts[0] ?? Infinity) >= from + durationMs &&
  timeline.nodes.some(({ id }) => id !== node && timeline.ranThrough(id, from + LATE_LOG_MS, from + durationMs));
