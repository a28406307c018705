import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { faultOf, type Hypothesis } from '../../hypotheses/hypothesis.ts';
import { nodeList, seenAt, seenIn } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { SECOND, timeValue } from '../../signals/time.ts';
import type { ReadTransaction } from '../../signals/readTransaction.ts';
import { consentersOf, type Removal } from '../../signals/consenters.ts';
import { didOrderingFail, fitOfStandstill, submittedAt } from '../../hypotheses/ofOrdering/orderingFit.ts';
import type { Check, Signals } from '../../hypotheses/check.ts';
import { IN_FLIGHT_MS, STOPPING_MS } from '../../signals/durations.ts';
import { ledChannels } from '../../hypotheses/ofNodes/nodeIncidents.ts';
import { CHANGE_REACH_MS } from '../../signals/changes.ts';

const TEXTS = defineTexts('incident.removal', {
  title: ['{node} was removed from the consenters of {channel}', '{node} 已从通道 {channel} 的共识节点中移除'],
  inBlock: [
    'The configuration update in block {block} removed {node} from the consenters',
    '区块 {block} 中的配置更新将 {node} 从共识节点中移除',
  ],
  byUpdate: ['A configuration update removed {node} from the consenters', '一次配置更新将 {node} 从共识节点中移除'],
  cause: ['{what} at {time}.', '{time}，{what}。'],
  wasLeader: [
    'It was the leader, so the others had to elect a new one.',
    '它当时是领导者，因此其他排序节点必须重新选举。',
  ],
  stillCalled: [
    '{peers} still sent it transactions until {time}, and it rejected them.',
    '直到 {time}，{peers} 仍在向它发送交易，这些交易均被拒绝。',
  ],
  remedy: [
    'If the removal was intended, remove the channel from {node} (`osnadmin channel remove` deletes its ledger, so back that up first) or stop it, so that no gateway or client sends it transactions. Otherwise add it again with a configuration update.',
    '如果这是有意的移除，请从 {node} 上移除该通道（`osnadmin channel remove` 会删除其账本，请先备份）或停止它，以免网关或客户端向它发送交易。否则请通过配置更新重新添加它。',
  ],
});

/** Finds orderers that a configuration update removed from the consenters. */
export const removedOrderer: Check = (signals) =>
  signals.timeline.channels.flatMap((channel) =>
    consentersOf(signals.timeline, channel).removals.map((removal) => removalIncident(signals, channel, removal)),
  );

function removalIncident({ timeline, transactions }: Signals, channel: string, removal: Removal): Hypothesis {
  const { at, orderer, block, reports } = removal;
  const node = { node: orderer };
  const what = block === null ? TEXTS.byUpdate({ node }) : TEXTS.inBlock({ block, node });
  const wasLeader = ledChannels(timeline, { node: orderer, from: at - SECOND }).includes(channel);
  const takeOver = fitOfStandstill(channel, { from: at, to: at });
  const isSentThere = (one: ReadTransaction): boolean =>
    (one.summary.state === 'rejected' || didOrderingFail(one)) &&
    one.orderers.at(-1) === orderer &&
    submittedAt(one) > at - IN_FLIGHT_MS &&
    submittedAt(one) < at + CHANGE_REACH_MS;
  const rejected = transactions.filter((one) => one.summary.state === 'rejected' && isSentThere(one));
  const peers = uniqueIds(rejected.map(({ gateway }) => gateway));
  return faultOf(timeline, [orderer], {
    kind: 'orderer_removed',
    severity: 'warning',
    channel,
    from: at,
    // End at the next block after the update's own block. If the channel stops afterwards, that is a separate incident.
    to: Math.min(timeline.blockAfter(channel, at + SECOND) ?? at, at + STOPPING_MS),
    title: TEXTS.title({ node, channel }),
    cause: paragraph(
      TEXTS.cause({ what, time: timeValue(at) }),
      wasLeader ? TEXTS.wasLeader() : null,
      peers.length === 0 ? null : TEXTS.stillCalled({ peers: nodeList(peers), time: timeValue(rejected.at(-1)!.at) }),
    ),
    remedy: TEXTS.remedy({ node }),
    evidence: [...(block === null ? [] : [seenAt(at, null, what)]), ...reports.map(seenIn)],
    fit: (transaction) => (isSentThere(transaction) ? 'by_node' : wasLeader ? takeOver(transaction) : null),
  });
}
