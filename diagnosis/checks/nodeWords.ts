import { defineTexts } from '#trace/texts/templates.ts';
import type { Text, TextValue } from '#trace/texts/text.ts';
import type { OutageFact } from '../observations/ofNodes/outageCase.ts';
import type { Outage } from '../outages/outage.ts';
import { keptUp } from '../signals/lags.ts';
import type { Timeline } from '../signals/timeline.ts';
import { endList } from '../reach/describeLinks.ts';

const TEXTS = defineTexts('incident.node.title', {
  unreachable: ['{node} is unreachable', '无法访问 {node}'],
  wasUnreachable: ['{node} was unreachable', '曾无法访问 {node}'],
  leader: ['Leader {node}', '领导者 {node}'],
  orderers: ['the other orderers', '其他排序节点'],
  another: ['another orderer', '另一个排序节点'],
  ordering: ['the ordering service', '排序服务'],
  down: ['{node} is down', '{node} 已宕机'],
  wasDown: ['{node} was down', '{node} 曾宕机'],
  cutOff: ['{node} is cut off from {others}', '{node} 与 {others} 的连接中断'],
  wasCutOff: ['{node} was cut off from {others}', '{node} 与 {others} 的连接曾中断'],
});

export const NODE_STEPS = defineTexts('incident.node.remedy', {
  reach: [
    'Check whether {node} is running, and whether its callers can reach its port. Start it if it is down.',
    '检查 {node} 是否在运行，以及调用方能否访问其端口。如果它已宕机，请启动它。',
  ],
  network: [
    'Check the network, firewall and DNS on the path from {node} to {others}.',
    '检查从 {node} 到 {others} 的网络、防火墙和 DNS。',
  ],
  networkAmong: ['Check the network, firewall and DNS among {nodes}.', '检查 {nodes} 之间的网络、防火墙和 DNS。'],
});

/** Names the node of an outage, with its role if it was a leader. */
export const subjectOfOutage = ({
  outage: { node },
  wasLeader,
}: Pick<OutageFact, 'wasLeader'> & { outage: { node: string } }) =>
  wasLeader ? TEXTS.leader({ node: { node } }) : { node };

export const downText = (node: TextValue, isOpen: boolean): Text => (isOpen ? TEXTS.down : TEXTS.wasDown)({ node });

export const unreachableText = (node: TextValue, isOpen: boolean): Text =>
  (isOpen ? TEXTS.unreachable : TEXTS.wasUnreachable)({ node });

export const cutOffText = (node: TextValue, others: TextValue, isOpen: boolean): Text =>
  (isOpen ? TEXTS.cutOff : TEXTS.wasCutOff)({ node, others });

/** Names the nodes that a node called in vain. Its log may not say which they were. */
export function calledInVain(timeline: Timeline, outage: Outage, called: readonly string[]): TextValue {
  const unnamed = timeline.channels.some((one) => keptUp(timeline, outage, one)) ? TEXTS.another : TEXTS.orderers;
  return called.length > 0 ? endList(called) : timeline.isOrderer(outage.node) ? unnamed() : TEXTS.ordering();
}
