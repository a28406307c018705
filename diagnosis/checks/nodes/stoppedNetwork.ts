import { defineTexts } from '#trace/texts/templates.ts';
import { faultOf } from '../../hypotheses/hypothesis.ts';
import { nodeList, seenIn } from '../../signals/seen.ts';
import { between, byTime, firstAfter, timeValue } from '../../signals/time.ts';
import { APART_MS, SETTLING_MS, STALL_MS, STOPPING_MS } from '../../signals/durations.ts';
import type { Check } from '../../hypotheses/check.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { absencesOf } from '../../hypotheses/ofHarm/absences.ts';
import { REMEDIES } from '../../hypotheses/ofNodes/outageTexts.ts';
import type { NodeHistory, Timeline } from '../../signals/timeline.ts';

const TEXTS = defineTexts('incident.stopped', {
  title: ['All nodes whose logs FTL reads are stopped', 'FTL 读取其日志的所有节点均已停止'],
  cause: [
    '{nodes} received a signal to stop, starting at {time}, and none has started again.',
    '{nodes} 自 {time} 起收到停止信号，且均未再次启动。',
  ],
  remedy: ['Start the network, beginning with the orderers.', '请启动网络，先启动排序节点。'],
  noRecords: ['No records of {nodes}', '没有 {nodes} 的记录'],
  outage: ['Outage of {nodes}', '{nodes} 停止工作'],
  silent: [
    'FTL has no record of {nodes} after {time}. Later blocks contain no transactions or endorsements from their organisation, as happens when a host has failed.',
    '{time} 之后，FTL 没有 {nodes} 的记录。区块仍在产生，但其中没有其组织的交易或背书，可能是主机发生了故障。',
  ],
  wouldTell: [
    'A health check of the operations port may show whether they are down.',
    '对运维端口的健康检查可能说明它们是否已宕机。',
  ],
});

/**
 * Explains why all followed logs have stopped, when no node is left that could report an outage. This is not an incident afterwards, or at
 * the end of imported logs.
 */
export const stoppedNetwork: Check = ({ timeline, outages }) => {
  const logged = timeline.nodes.filter(({ life }) => life.length > 0);
  const ids = logged.map(({ id }) => id).filter((id) => !outages.some(({ node, to }) => to === null && node === id));
  const hasLasted = (since: number, ms: number) => timeline.isFollowedAt(since) && timeline.at - since >= ms;
  const stops = logged.flatMap((node) => finalStop(timeline, node)).toSorted(byTime);
  const areStopped = ids.length > 0 && ids.every((id) => stops.some(({ node }) => node === id));
  const down = { kind: 'node_down', to: null } as const;
  if (areStopped && hasLasted(stops.at(-1)!.at, STALL_MS)) {
    const from = stops[0]!.at;
    const cause = TEXTS.cause({ nodes: nodeList(ids), time: timeValue(from) });
    const told = { title: TEXTS.title(), cause, remedy: TEXTS.remedy(), evidence: stops.map(seenIn) };
    return [faultOf(timeline, ids, { ...down, ...told, severity: 'critical', from })];
  }
  // Without a logged stop, suspect the peers whose organisation disappeared from the blocks at the same time.
  const from = Math.max(...logged.map(({ life }) => life.at(-1)!.at));
  const hasStop = between(timeline.reports, from - STOPPING_MS, from).some(({ kind }) => kind === 'stopped');
  const absences = hasLasted(from, SETTLING_MS) && !hasStop ? absencesOf(timeline) : [];
  const begun = absences.filter((one) => one.to === null && Math.abs(one.from - from) <= SETTLING_MS);
  const peers = ids.filter((id) => begun.some(({ element }) => element?.organization === mspIdOf(id)));
  if (peers.length === 0) {
    return [];
  }
  const nodes = nodeList(peers);
  const told = {
    title: TEXTS.outage({ nodes }),
    observed: { title: TEXTS.noRecords({ nodes }), nodes: peers },
    cause: TEXTS.silent({ nodes, time: timeValue(from) }),
    wouldTell: TEXTS.wouldTell(),
    remedy: REMEDIES.reach({ node: nodes }),
  };
  return [faultOf(timeline, peers, { ...down, ...told, from, evidence: begun.flatMap(({ evidence }) => evidence) })];
};

/** FTL's own nodes are left to the probes, which know when `ftl network` stops them. */
function finalStop({ reports }: Timeline, { id, life, starts }: NodeHistory) {
  const stop = reports.findLast(({ node, kind, isEnd }) => node === id && kind === 'stopped' && !isEnd);
  return stop?.source === 'log' && life.at(-1)!.at < stop.at + APART_MS && !firstAfter(starts, stop.at) ? stop : [];
}
