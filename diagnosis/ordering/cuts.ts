import { memoised } from '#base/memoised.ts';
import type { Report } from '../signals/reports.ts';
import { between, endOf, firstAfter, isWithin, lastUntil, runsBy, SECOND } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { consentersOf } from './consenters.ts';
import { APART_MS, REPORT_HOLDS_MS } from '../checks/durations.ts';
import type { Link } from '../checks/nodes/links.ts';

/**
 * Two of FTL's BFT consenters each report that the other does not respond. Both were therefore running, and their connection was broken.
 */
export interface Cut extends Link {
  readonly channel: string;
}

/** Sorted by start. */
export const cutsOf: (timeline: Timeline) => readonly Cut[] = memoised(findCuts);

/** Whether, at this time, all these nodes were ends of the same broken link. */
export const wereCut = (timeline: Timeline, nodes: readonly string[], at: number): boolean =>
  cutsOf(timeline).some((cut) => nodes.every((id) => cut.ends.includes(id)) && isDuring(at, cut));

export const isDuring = (at: number, cut: Cut): boolean => isWithin(at, cut, APART_MS, APART_MS);

function findCuts(timeline: Timeline): Cut[] {
  const reports = timeline.reports.filter(
    ({ kind, source, other, channel }) =>
      kind === 'consenter_unreachable' &&
      source === 'node' &&
      other !== null &&
      channel !== null &&
      consentersOf(timeline, channel).isBft,
  );
  const isApart = (a: Report, b: Report) => a.isEnd || between(timeline.node(a.node).starts, a.at, b.at).length > 0;
  const silences = runsBy(reports, ['channel', 'node', 'other'], isApart).flatMap((run) => silenceOf(timeline, run));
  return [...Map.groupBy(silences, ({ channel, ends }) => [channel, ...ends.toSorted()].join('\0')).values()]
    .flatMap((all) =>
      all.flatMap((one) => all.flatMap((other) => (one.ends[0] < other.ends[0] ? mutual(timeline, one, other) : []))),
    )
    .toSorted((a, b) => a.from - b.from);
}

/** One direction of a broken link: the process at the first end did not hear from the other end. */
function silenceOf(timeline: Timeline, run: readonly Report[]): Cut | [] {
  const [{ at, node, other, channel, waitedMs, isEnd }, last] = [run[0]!, run.at(-1)!];
  const { starts, life } = timeline.node(node);
  // Without a reported end, the silence ends when the report lapses, because an exited or frozen process stops repeating it.
  const lapse = Math.min(firstAfter(starts, last.at)?.at ?? Infinity, last.at + REPORT_HOLDS_MS);
  const to = last.isEnd ? last.at : lapse <= timeline.at ? (lastUntil(life, lapse - SECOND)?.at ?? last.at) : null;
  const reports = run.filter((one) => !one.isEnd);
  return isEnd ? [] : { channel: channel!, ends: [node, other!], from: at - (waitedMs ?? 0), to, reports };
}

/**
 * The overlap of two silences, if both ends were running during it. One end may have failed with an open report before the other was
 * started.
 */
function mutual(timeline: Timeline, one: Cut, other: Cut): Cut | [] {
  const from = Math.round(Math.max(one.from, other.from));
  const end = Math.min(endOf(one), endOf(other));
  const ran = ({ ends: [by], reports }: Cut) =>
    reports[0]!.at > from || (firstAfter(timeline.node(by).life, from)?.at ?? Infinity) < end - APART_MS;
  const reports = [...one.reports, ...other.reports];
  return from < end && ran(one) && ran(other) ? { ...one, from, to: end === Infinity ? null : end, reports } : [];
}
