import { defineTexts } from '#trace/texts/templates.ts';
import { PROBE_TEXTS } from '../observations/ofNodes/probeTexts.ts';
import { isOnlyProbed } from '../outages/outageSignal.ts';
import { nodeList } from '../signals/seen.ts';
import { durationValue } from '../signals/time.ts';
import { checkOf } from './candidate.ts';
import { downText, subjectOfOutage } from './nodeWords.ts';

const TEXTS = defineTexts('incident.process', {
  frozen: ['{node} is frozen', '{node} 已挂起'],
  froze: ['{node} froze', '{node} 曾挂起'],
  mayBeCut: ['A firewall or a broken network would look the same.', '防火墙或网络故障也会有同样的表现。'],
  outage: ['Outage of {nodes}', '{nodes} 停止工作'],
  wouldTell: [
    'A health check of the operations port may show whether they are down.',
    '对运维端口的健康检查可能说明它们是否已宕机。',
  ],
  fast: ['The clock of {node} is {offset} fast', '{node} 的时钟快了 {offset}'],
  slow: ['The clock of {node} is {offset} slow', '{node} 的时钟慢了 {offset}'],
  differ: ['The clocks of {node} and {other} differ by {offset}', '{node} 与 {other} 的时钟相差 {offset}'],
  orLate: ['Blocks that reach the node with a constant delay would look the same.', '区块始终晚到相同的时间也会如此。'],
  remedy: [
    'Synchronise the clocks of the hosts with NTP. Nodes refuse requests whose time is off by more than 15 minutes (`authentication.timewindow`).',
    '使用 NTP 同步各主机的时钟。时间偏差超过 15 分钟的请求会被节点拒绝（`authentication.timewindow`）。',
  ],
});

/** Guesses what became of the process of a node that refused connections or was silent. */
export const lostProcess = checkOf('outage', ({ fact }) => {
  const { outage, state } = fact;
  const [node, isOpen] = [subjectOfOutage(fact), outage.to === null];
  const isOfProbes = state.name !== 'resumed' && isOnlyProbed(outage.signals);
  const doubt = state.isAmbiguous && { against: isOfProbes ? PROBE_TEXTS.onlyProbed() : TEXTS.mayBeCut() };
  if (state.kind === 'node_frozen') {
    return { name: (isOpen && state.name !== 'resumed' ? TEXTS.frozen : TEXTS.froze)({ node }), reasons: [], ...doubt };
  }
  // The failed contacts of other nodes alone show no more than that one address is closed.
  return state.name === 'refusing' && doubt ? { name: downText(node, isOpen), reasons: [], ...doubt } : null;
});

/** Peers whose logs end while their organisation disappears from the blocks may have lost their host. */
export const failedHost = checkOf('silence', ({ nodes }) => ({
  name: TEXTS.outage({ nodes: nodeList(nodes) }),
  reasons: [],
  against: TEXTS.wouldTell(),
}));

export const wrongClock = checkOf('clock', ({ fact: { node, comparedWith, offset }, isAmbiguous }) => {
  const values = { node: { node }, offset: durationValue(Math.abs(offset)) };
  const ofOne = offset > 0 ? TEXTS.fast : TEXTS.slow;
  return {
    name: comparedWith === null ? ofOne(values) : TEXTS.differ({ ...values, other: { node: comparedWith } }),
    reasons: [],
    ...(isAmbiguous && { against: TEXTS.orLate() }),
    remedy: TEXTS.remedy(),
  };
});
