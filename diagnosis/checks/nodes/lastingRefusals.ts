import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { causeOf } from '../../signals/causeOf.ts';
import type { Check } from '../check.ts';
import { explained, type Hypothesis, nodeList, seenIn, uniqueIds } from '../hypothesis.ts';
import type { Report } from '../../signals/reports.ts';
import { between, firstAfter, MINUTE, runsBy, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { consentersOf } from '../../ordering/consenters.ts';
import { NODE_QUIET_MS } from '../requests/episodes.ts';
import { APART_MS, NOTICE_MS } from '../durations.ts';
import { faultOf } from '../faultOf.ts';
import { reasonOf } from '../../outages/outageCase.ts';

const TEXTS = defineTexts('incident.refusal', {
  blocks: ['{node} is denied the blocks of {channel}', '{node} 获取通道 {channel} 的区块被拒绝'],
  hadNoBlocks: ['{node} was denied the blocks of {channel}', '{node} 获取通道 {channel} 的区块曾被拒绝'],
  handshakes: ['TLS handshakes between {node} and {others} fail', '{node} 与 {others} 的 TLS 握手失败'],
  hadNoHandshakes: ['TLS handshakes between {node} and {others} failed', '{node} 与 {others} 的 TLS 握手曾失败'],
  since: ['{node} first reported this at {time}.', '{node} 自 {time} 起报告此问题。'],
  blocksRemedy: [
    'The orderer’s log says why it refuses. Check that it has joined the channel, and that the node satisfies the channel’s `Readers` policy.',
    '排序节点的日志会说明拒绝的原因。请检查它是否已加入该通道，以及该节点是否满足通道的 `Readers` 策略。',
  ],
  handshakesRemedy: [
    'Compare the TLS certificates and trusted CAs of both sides. The log of the other side shows the error from that side.',
    '比较双方的 TLS 证书和信任的 CA。对方的日志中有该错误的另一半信息。',
  ],
});

/** Excludes expired certificates and wrong host names, which are incidents immediately. */
const isOfHandshake = ({ kind, other, failure, message }: Report): boolean =>
  kind === 'handshake_failed' && other !== null && failure === null && causeOf(message)?.incident == null;

/** Whether a refusal was reported for about a minute. A refusal during a start or a configuration change ends sooner. */
const lasts = (run: readonly Report[]) => run.at(-1)!.at - run[0]!.at >= MINUTE - APART_MS;

/** Finds a node that can reach other nodes, but is persistently refused by them. */
export const lastingRefusal: Check = ({ timeline }) => {
  const reports = timeline.reports.filter(({ isEnd }) => !isEnd);
  const ofBlocks = reports.filter(
    ({ says, channel, node, at }) =>
      says.has('blocks_denied') && channel !== null && !consentersOf(timeline, channel).isRemovedAt(node, at),
  );
  return [
    ...runsBy(ofBlocks, ['node', 'channel'], (a, b) => (deliveredAfter(timeline, a) ?? Infinity) < b.at)
      .filter(lasts)
      .map((run) => refusal(timeline, run, deliveredAfter(timeline, run.at(-1)!))),
    ...runsBy(reports.filter(isOfHandshake), ['node'], (a, b) => b.at - a.at > NODE_QUIET_MS)
      .filter(lasts)
      .map((run) => refusal(timeline, run, connectedAfter(timeline, run.at(-1)!))),
  ];
};

/** When the node next received a block of the channel. On an idle channel, a subscription that was not refused counts instead. */
function deliveredAfter(timeline: Timeline, { node, channel, at }: Report): number | null {
  const work = between(timeline.node(node).work, at, Infinity).find(({ block }) => block.channel === channel);
  const last = timeline.evidence.network.subscriptions(channel!).findLast(({ peer }) => peer === node);
  const subscribed = last === undefined ? -Infinity : Date.parse(last.from);
  // Wait longer if the subscription came within a minute of the last report, because its refusal would not have been recorded.
  const wait = subscribed - at < MINUTE ? NODE_QUIET_MS : NOTICE_MS;
  return work?.at ?? (subscribed > at && timeline.at - subscribed > wait ? subscribed : null);
}

/** When the connection worked again. The evidence is work after a restart of either side, or any record after the reports have stopped. */
function connectedAfter(timeline: Timeline, { node, other, at }: Report): number | null {
  const { work, life } = timeline.node(node);
  const restart = Math.min(...[node, other!].map((id) => firstAfter(timeline.node(id).starts, at)?.at ?? Infinity));
  const renewed = firstAfter(work, restart)?.at;
  return renewed ?? (timeline.at - at > NODE_QUIET_MS ? (firstAfter(life, at)?.at ?? null) : null);
}

function refusal(timeline: Timeline, run: readonly Report[], to: number | null): Hypothesis {
  const first = run[0]!;
  const { channel, at: from } = first;
  const node = { node: first.node };
  const cause = reasonOf(first);
  const others = uniqueIds(run.map(({ other }) => other));
  const isHandshake = first.kind === 'handshake_failed';
  return faultOf(timeline, [first.node], {
    kind: 'misconfiguration',
    ...(isHandshake && { area: 'certificates' }),
    channel,
    affectedNodes: others,
    subject: `${first.kind} ${first.node} ${channel}`,
    from,
    to,
    title: isHandshake
      ? (to === null ? TEXTS.handshakes : TEXTS.hadNoHandshakes)({ node, others: nodeList(others) })
      : (to === null ? TEXTS.blocks : TEXTS.hadNoBlocks)({ node, channel: channel! }),
    cause: paragraph(explained(cause, first), TEXTS.since({ node, time: timeValue(from) })),
    remedy: cause?.remedy ?? (isHandshake ? TEXTS.handshakesRemedy() : TEXTS.blocksRemedy()),
    evidence: run.map(seenIn),
  });
}
