import { defineTexts } from '#trace/texts/templates.ts';
import type { Signals } from '../check.ts';
import { faultOf, type Hypothesis } from '../hypothesis.ts';
import { nodeList } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { isBeyond } from '../../outages/restarts.ts';
import { endOfAll, groupsOf, timeValue } from '../../signals/time.ts';
import { HARM } from './texts.ts';
import { SLOT_MS } from '../../signals/traffic.ts';

const TEXTS = defineTexts('incident.unexplainedOutage', {
  title: ['Outage of {nodes}', '{nodes} 服务中断'],
  remedy: ['Read the logs of {nodes} around {time}.', '请阅读 {nodes} 在 {time} 前后的日志。'],
});

/** The outages for which no check has a hypothesis. Calls to an unavailable node leave no record, so no other harm shows these outages. */
export function unexplainedOutages(
  { timeline, outages, harms }: Signals,
  offered: readonly Hypothesis[],
): Hypothesis[] {
  const explained = new Set(offered.map((one) => ('outage' in one ? one.outage : null)));
  const rest = outages.filter((one) => !explained.has(one) && !one.isIsolated && !isBeyond(one, harms));
  return groupsOf(rest, (a, b) => b.from - a.from < (a.node === b.node ? 3 * SLOT_MS : SLOT_MS)).map((group) => {
    const { from } = group[0]!;
    // Prefer to blame nodes with other symptoms, because a node that only lacks blocks may be waiting for one of them.
    const failed = group.filter(({ symptoms }) => symptoms.some(({ type }) => type !== 'lag'));
    const nodes = uniqueIds((failed.length > 0 ? failed : group).map(({ node }) => node));
    return faultOf(timeline, nodes, {
      kind: 'node_unreachable',
      area: nodes.every((id) => timeline.isOrderer(id)) ? 'ordering' : 'peers',
      ifHarmless: group.length === 1 && group[0]!.isBrief && group[0]!.starts.length < 2 ? 'drop' : 'warn',
      from,
      to: endOfAll(group),
      title: TEXTS.title({ nodes: nodeList(nodes) }),
      cause: HARM.unknown(),
      remedy: TEXTS.remedy({ nodes: nodeList(nodes), time: timeValue(from) }),
      evidence: group.flatMap(({ symptoms }) => symptoms.map(({ seen }) => seen)),
    });
  });
}
