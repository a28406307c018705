import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { explained, type Hypothesis } from '../hypothesis.ts';
import type { Report } from '../../signals/reports.ts';
import {
  between,
  endOfAll,
  firstAfter,
  groupsOf,
  isWithin,
  MINUTE,
  overlaps,
  runsBy,
  SECOND,
  timeValue,
} from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { consentersOf, wasRemoved } from '../../ordering/consenters.ts';
import { wereCut } from '../../ordering/cuts.ts';
import { CAUSES, REMEDIES, TITLES } from '../../outages/outageTexts.ts';
import { BACKOFF_MS, BRIEF_MS, IN_FLIGHT_MS, REPORT_HOLDS_MS, STALL_MS, STOPPING_MS } from '../durations.ts';
import { centresOf, cutOff, type Link, nodesOf, othersOf, sentencesOf } from './links.ts';
import type { Check } from '../check.ts';
import { theOnly } from '../faultOf.ts';

const TEXTS = defineTexts('incident.link', {
  bothRan: ['Both nodes were running.', '两端都在运行。'],
  noEndorsements: [
    'It is a committer, and its endorsers refuse proposals while it is unavailable.',
    '它是提交节点，其背书节点在没有它时会拒绝提案。',
  ],
});

/** Finds connections that fail although both nodes are running. */
export const brokenLink: Check = ({ timeline, outages }) => {
  const links = linksOf(timeline).filter(({ ends, from, to, reports }) => {
    const reach = reports[0]!.source === 'log' ? BACKOFF_MS : IN_FLIGHT_MS;
    const isExplained = outages.some(
      (outage) =>
        ends.includes(outage.node) &&
        (isWithin(from, outage, STOPPING_MS, reach) ||
          (outage.from > from && outage.from < from + MINUTE && outage.from < (to ?? Infinity))),
    );
    return !isExplained && !wereCut(timeline, ends, from) && !wasRemoved(timeline, ends[1], from);
  });
  return groupsOf(
    links.toSorted((a, b) => a.from - b.from),
    (a, b) => overlaps(a, b) && a.ends.some((id) => b.ends.includes(id)),
  ).map((group) => incidentOf(timeline, group));
};

const hasLapsed = (last: Report, at: number) => last.source === 'log' && at - last.at > 2 * REPORT_HOLDS_MS;

/** The first end of each link is the caller. */
function linksOf(timeline: Timeline): Link[] {
  const calls = timeline.reports.filter(
    ({ kind, other, source, isEnd, failure }) =>
      kind.endsWith('_unreachable') &&
      other !== null &&
      source !== 'probe' &&
      (isEnd || source === 'node' || (failure ?? 'inactive') !== 'inactive'),
  );
  return runsBy(calls, ['node', 'other'], (a, b) => a.isEnd || hasLapsed(a, b.at)).flatMap((run) => {
    const [first, last] = [run[0]!, run.at(-1)!];
    const { node, other, source, at: from } = first;
    const reports = run.filter(({ isEnd }) => !isEnd);
    const restart = firstAfter(timeline.node(node).starts, last.at)?.at ?? null;
    const to = last.isEnd || hasLapsed(last, timeline.at) ? last.at : restart;
    const failedAt = reports.at(-1)?.at ?? from;
    const isProved =
      source === 'node'
        ? (to ?? timeline.at) - from >= BRIEF_MS
        : failedAt - from >= MINUTE - SECOND &&
          between(timeline.node(other!).life, from + BRIEF_MS, failedAt).length > 0;
    return isProved ? calledIn(timeline, first, to).map((id): Link => ({ ends: [node, id], from, to, reports })) : [];
  });
}

/** The nodes that a report is about. FTL's peers name only the first orderer, but report only when they can reach none. */
function calledIn(timeline: Timeline, { at, kind, source, channel, other }: Report, to: number | null): string[] {
  const isOfAll = kind === 'orderer_unreachable' && source === 'node' && channel !== null;
  const all = isOfAll ? consentersOf(timeline, channel).at(at) : [];
  return [
    other!,
    ...all.filter((id) => id !== other && between(timeline.node(id).life, at, to ?? Infinity).length > 0),
  ];
}

function incidentOf(timeline: Timeline, links: readonly Link[]): Hypothesis {
  const { from, ends, reports } = links[0]!;
  const [caller, called] = ends;
  const [to, all] = [endOfAll(links), nodesOf(links)];
  const isSilent = (id: string) =>
    between(timeline.node(id).life, from + SECOND, to ?? Infinity).length === 0 &&
    !links.some((link) => link.ends[0] === id);
  // An endorser polls its committer every second, so a committer that does not respond is the cause.
  const isLostCommitter = reports[0]!.says.has('committer_silent') && isSilent(called);
  const centre = theOnly(centresOf(links)) ?? (isLostCommitter ? called : caller);
  const values = { node: { node: centre }, others: othersOf(links, centre), time: timeValue(from) };
  const what = all.some(isSilent) ? [CAUSES.cutOff(values)] : [...sentencesOf(links), TEXTS.bothRan()];
  return {
    ...cutOff(links, centre),
    area: all.some((id) => timeline.names.kindOf(id) === 'orderer') && isSilent(called) ? 'ordering' : 'peers',
    severity: 'warning',
    channel: theOnly(timeline.channels.filter((channel) => all.every((id) => timeline.node(id).channels.has(channel)))),
    cause: paragraph(...what, explained(null, reports[0]!)),
    fit: ({ at, errors, summary }) =>
      (summary.state === 'rejected' || summary.state === 'valid') &&
      isWithin(at, { from, to }, STALL_MS) &&
      errors.some((error) => links.some((link) => link.ends[0] === error.by && link.ends[1] === error.called))
        ? 'by_node'
        : null,
    ...(isSilent(centre) && {
      kind: 'node_unreachable',
      severity: 'error',
      nodes: [centre],
      title: (to === null ? TITLES.unreachable : TITLES.wasUnreachable)({ node: values.node }),
      cause: paragraph(CAUSES.unreachable(values), isLostCommitter ? TEXTS.noEndorsements() : null),
      remedy: REMEDIES.reach({ node: values.node }),
    }),
  };
}
