import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { absencesOf } from '../../harm/absences.ts';
import { between, timeValue } from '../../signals/time.ts';
import type { Check } from '../check.ts';
import { faultOf } from '../faultOf.ts';
import { nodeList } from '../hypothesis.ts';
import { REMEDIES } from '../../outages/outageTexts.ts';
import { SETTLING_MS, STOPPING_MS } from '../durations.ts';

const TEXTS = defineTexts('incident.silentPeers', {
  title: ['Outage of {nodes}', '{nodes} 停止工作'],
  cause: [
    'FTL has no record of {nodes} after {time}. Later blocks contain no transactions or endorsements from their organisation, as happens when a host has failed.',
    '{time} 之后，FTL 没有 {nodes} 的记录。区块仍在产生，但其中没有其组织的交易或背书，可能是主机发生了故障。',
  ],
  wouldTell: [
    'A health check of the operations port may show whether they are down.',
    '对运维端口的健康检查可能说明它们是否已宕机。',
  ],
});

/** Finds peers whose logs all stop when their organisation disappears from the blocks. No node is left that could report the outage. */
export const silentPeers: Check = ({ timeline, outages }) => {
  const logged = timeline.nodes.filter(({ life }) => life.length > 0);
  const from = Math.max(...logged.map(({ life }) => life.at(-1)!.at));
  // Apply this only to followed logs, because imported blocks may be newer than the end of every log.
  const absences = timeline.isFollowedAt(from) && timeline.at - from >= SETTLING_MS ? absencesOf(timeline) : [];
  const begun = absences.filter((one) => one.to === null && Math.abs(one.from - from) <= SETTLING_MS);
  const ids = logged
    .map(({ id }) => id)
    .filter((id) => begun.some(({ element }) => element?.organization === mspIdOf(id)))
    .filter((id) => !outages.some(({ node, to }) => node === id && to === null));
  // If the peers logged a stop, the cause is known and nothing has to be suspected.
  if (ids.length === 0 || between(timeline.reports, from - STOPPING_MS, from).some(({ kind }) => kind === 'stopped')) {
    return [];
  }
  const nodes = nodeList(ids);
  return [
    faultOf(timeline, ids, {
      kind: 'node_down',
      from,
      to: null,
      title: TEXTS.title({ nodes }),
      cause: TEXTS.cause({ nodes, time: timeValue(from) }),
      wouldTell: TEXTS.wouldTell(),
      remedy: REMEDIES.reach({ node: nodes }),
      evidence: begun.flatMap(({ evidence }) => evidence),
    }),
  ];
};
