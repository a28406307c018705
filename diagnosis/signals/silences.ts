import { memoised } from '#base/memoised.ts';
import { APART_MS, IN_FLIGHT_MS, NOTICE_MS, REPORT_HOLDS_MS, STALL_MS } from './durations.ts';
import { probeFailuresOf } from './probeFailures.ts';
import type { Report } from './reports.ts';
import { type Period, runsBy } from './time.ts';
import type { Timeline } from './timeline.ts';

/** A period in which a node did not respond to FTL, on its operations port or to `--probe`. */
export interface Silence extends Period {
  readonly node: string;
  /** The first failure. */
  readonly report: Report;
  /** The time of the last recorded failure. A failure that lasts is recorded once a minute. */
  readonly failedAt: number;
}

/** A failure that has not been repeated by this time is no longer checked. */
const LAPSE_MS = 2 * REPORT_HOLDS_MS;

export const isSilence = ({ source, kind }: Report): boolean => source === 'probe' && kind === 'not_answering';

export const silencesOf = memoised((timeline: Timeline): Silence[] => {
  const runs = runsBy(timeline.reports.filter(isSilence), ['node'], (a, b) => a.isEnd || b.at - a.at > LAPSE_MS);
  const ofOperations = runs.flatMap((run): Silence | [] => {
    const [report, last, failed] = [run[0]!, run.at(-1)!, run.findLast(({ isEnd }) => !isEnd)];
    const to = last.isEnd || timeline.at - last.at > LAPSE_MS ? last.at : null;
    return failed === undefined ? [] : { node: report.node, report, from: report.at, to, failedAt: failed.at };
  });
  const ofProbes = probeFailuresOf(timeline)
    .filter(({ topic }) => topic === 'silence' || topic === 'own_link')
    .map((report) => ({ node: report.node, report, from: report.from, to: report.to, failedAt: report.failedAt }));
  return [...ofOperations, ...ofProbes];
});

/** Whether the node's process logged or endorsed while it was silent. A late sign does not count, because the node may have come back. */
export function workedDuring(timeline: Timeline, { node, from, to, failedAt }: Silence): boolean {
  const after = from + IN_FLIGHT_MS;
  // FTL notices a node's return only with its next request.
  const until = Math.max(failedAt, from + APART_MS, Math.min(from + NOTICE_MS, (to ?? timeline.at) - STALL_MS));
  const next = timeline.nextLife(node, after);
  return next === null
    ? (timeline.evidence.firstSuccess({ after, participant: node, hasResponded: true }) ?? Infinity) < until
    : !next.isStart && next.at < until;
}
