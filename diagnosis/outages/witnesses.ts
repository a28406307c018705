import { memoised } from '#base/memoised.ts';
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
  timeline.nodes.some(
    ({ id }) =>
      id !== node &&
      timeline.ranThrough(id, from + LATE_LOG_MS, from + durationMs) &&
      !isStopped(timeline, id, from + durationMs),
  );

/** A later record of a stopped node does not show that it kept running: it may be of a new process whose start has not been read yet. */
const isStopped = (timeline: Timeline, id: string, at: number): boolean =>
  stopsOf(timeline)
    .get(id)
    ?.some((stop) => stop.at <= at && stop.at >= timeline.lastStart(id, at)) === true;

const stopsOf = memoised(({ reports }: Timeline) =>
  Map.groupBy(
    reports.filter(({ kind, isEnd }) => kind === 'stopped' && !isEnd),
    ({ node }) => node,
  ),
);
