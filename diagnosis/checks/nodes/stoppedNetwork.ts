import { defineTexts } from '#trace/texts/templates.ts';
import { nodeList, seenIn, uniqueIds } from '../hypothesis.ts';
import { byTime, timeValue } from '../../signals/time.ts';
import { APART_MS, STALL_MS } from '../durations.ts';
import type { Check } from '../check.ts';
import { faultOf } from '../faultOf.ts';

const TEXTS = defineTexts('incident.stopped', {
  title: ['All nodes whose logs FTL reads are stopped', 'FTL 读取其日志的所有节点均已停止'],
  cause: [
    '{nodes} received a signal to stop, starting at {time}, and none has started again.',
    '{nodes} 自 {time} 起收到停止信号，且均未再次启动。',
  ],
  remedy: ['Start the network, beginning with the orderers.', '请启动网络，先启动排序节点。'],
});

/**
 * Reports a network that was stopped on purpose, but only while a collector is waiting for its records. It is not an incident afterwards,
 * or at the end of imported logs. FTL's own nodes are left to the probes, which know when `ftl network` stops them.
 */
export const stoppedNetwork: Check = ({ timeline, outages }) => {
  const observed = timeline.nodes.filter(({ life }) => life.length > 0);
  const stops = observed
    .flatMap(({ id, life, starts }) => {
      const stop = timeline.reports.findLast(({ node, kind, isEnd }) => node === id && kind === 'stopped' && !isEnd);
      const isLast =
        stop?.source === 'log' && life.at(-1)!.at < stop.at + APART_MS && !starts.some(({ at }) => at > stop.at);
      return isLast ? stop : [];
    })
    .toSorted(byTime);
  const isAway = (id: string) => outages.some(({ node, to }) => to === null && node === id);
  const nodes = uniqueIds(stops.map(({ node }) => node)).filter((id) => !isAway(id));
  const areAll = nodes.length > 0 && observed.every(({ id }) => nodes.includes(id) || isAway(id));
  if (!areAll || !timeline.isFollowedAt(stops.at(-1)!.at) || timeline.at - stops.at(-1)!.at < STALL_MS) {
    return [];
  }
  return [
    faultOf(timeline, nodes, {
      kind: 'node_down',
      severity: 'critical',
      from: stops[0]!.at,
      to: null,
      title: TEXTS.title(),
      cause: TEXTS.cause({ nodes: nodeList(nodes), time: timeValue(stops[0]!.at) }),
      remedy: TEXTS.remedy(),
      evidence: stops.map(seenIn),
    }),
  ];
};
