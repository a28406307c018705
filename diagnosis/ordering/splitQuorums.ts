import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { type Hypothesis, nodeList, seenIn, uniqueIds } from '../checks/hypothesis.ts';
import { type NodeHypothesis, nodeIncident } from '../outages/nodeIncidents.ts';
import type { Outage } from '../outages/outages.ts';
import { REMEDIES } from '../outages/outageTexts.ts';
import { mutualCutsOf } from '../reach/cuts.ts';
import { describeLinks, nodesOf } from '../reach/describeLinks.ts';
import type { Link } from '../reach/matrix.ts';
import { endOf, isWithin, type Period } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { consentersOf, quorumOf } from './consenters.ts';
import { isAwayAt, membersOf, quorumLost, standstillsOf, whatFailed } from './quorum.ts';

const TEXTS = defineTexts('incident.cut', {
  noQuorum: [
    '{needed} of the {count} orderers must all be able to reach each other, and no group of {needed} could.',
    '{count} 个排序节点中必须有 {needed} 个彼此都能访问，而当时没有。',
  ],
});

/** Periods in which enough BFT consenters were running, but too few of them could all reach each other. */
export function splitQuorums(timeline: Timeline, outages: readonly Outage[]): Hypothesis[] {
  const failed = outages.filter(({ isIsolated }) => !isIsolated).map((one) => nodeIncident(timeline, one));
  const channels = uniqueIds(mutualCutsOf(timeline).map(({ channel }) => channel));
  return channels.flatMap((channel) => lostQuorums(timeline, channel, failed));
}

/** Whether no broken link is left once at most `spare` consenters are set aside. */
function canAvoid(cuts: readonly Link[], spare: number): boolean {
  const without = (id: string) => cuts.filter(({ ends }) => !ends.includes(id));
  return cuts[0] === undefined || (spare > 0 && cuts[0].ends.some((id) => canAvoid(without(id), spare - 1)));
}

function lostQuorums(timeline: Timeline, channel: string, outages: readonly NodeHypothesis[]): Hypothesis[] {
  const consenters = consentersOf(timeline, channel);
  const all = mutualCutsOf(timeline).filter((cut) => cut.channel === channel);
  const members = membersOf(timeline, channel, outages);
  const stateAt = (at: number) => {
    const count = consenters.at(at).length;
    const needed = quorumOf(count, true);
    const away = members.filter((one) => isAwayAt(timeline, one, at) && one.to !== at);
    const absent = uniqueIds(away.map(({ outage }) => outage.node));
    const cuts = all.filter((cut) => isWithin(at, cut) && cut.to !== at && !cut.ends.some((id) => absent.includes(id)));
    const spare = count - needed - absent.length;
    return { count, needed, away, isLost: spare >= 0 && !canAvoid(cuts, spare) };
  };
  const describe = ({ from, to, back }: Period & { readonly back: number }): Hypothesis => {
    const { count, needed, away } = stateAt(from);
    const cuts = all.filter((cut) => cut.from < back && endOf(cut) > from);
    return {
      ...quorumLost(channel, { from, to }),
      nodes: uniqueIds([...nodesOf(cuts), ...away.flatMap(({ nodes }) => nodes)]),
      cause: paragraph(TEXTS.noQuorum({ count, needed }), describeLinks(cuts), whatFailed(away)),
      remedy: paragraph(REMEDIES.networkAmong({ nodes: nodeList(nodesOf(cuts)) }), ...away.map(({ remedy }) => remedy)),
      evidence: cuts.map(({ reports }) => seenIn(reports[0]!)),
    };
  };
  return standstillsOf(timeline, channel, [...all, ...members], (at) => stateAt(at).isLost).map(describe);
}
