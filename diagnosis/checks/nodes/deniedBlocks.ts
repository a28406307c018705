import { defineTexts } from '#trace/texts/templates.ts';
import type { Check } from '../../hypotheses/check.ts';
import { explained, seenIn } from '../../signals/seen.ts';
import { faultOf, type Hypothesis } from '../../hypotheses/hypothesis.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import type { Report } from '../../signals/reports.ts';
import { MINUTE, runsBy } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { consentersOf } from '../../signals/consenters.ts';
import { NODE_QUIET_MS } from '../../signals/episodes.ts';
import { APART_MS, NOTICE_MS } from '../../signals/durations.ts';
import { reasonOf } from '../../hypotheses/ofNodes/outageCase.ts';

const TEXTS = defineTexts('incident.refusal', {
  blocks: ['{node} is denied the blocks of {channel}', '{node} 获取通道 {channel} 的区块被拒绝'],
  hadNoBlocks: ['{node} was denied the blocks of {channel}', '{node} 获取通道 {channel} 的区块曾被拒绝'],
  blocksRemedy: [
    'The orderer’s log says why it refuses. Check that it has joined the channel, and that the node satisfies the channel’s `Readers` policy.',
    '排序节点的日志会说明拒绝的原因。请检查它是否已加入该通道，以及该节点是否满足通道的 `Readers` 策略。',
  ],
});

/** Whether a refusal was reported for about a minute. A refusal during a start or a configuration change ends sooner. */
const lasts = (run: readonly Report[]) => run.at(-1)!.at - run[0]!.at >= MINUTE - APART_MS;

/** Finds a node that reaches the orderers, but is persistently denied their blocks. */
export const deniedBlocks: Check = ({ timeline }) => {
  const denials = timeline.reports.filter(
    ({ says, channel, node, at, isEnd }) =>
      !isEnd && says.has('blocks_denied') && channel !== null && !consentersOf(timeline, channel).isRemovedAt(node, at),
  );
  return runsBy(denials, ['node', 'channel'], (a, b) => (deliveredAfter(timeline, a) ?? Infinity) < b.at)
    .filter(lasts)
    .map((run) => refusal(timeline, run, deliveredAfter(timeline, run.at(-1)!)));
};

/** When the node next received a block of the channel. On an idle channel, a subscription that was not refused counts instead. */
function deliveredAfter(timeline: Timeline, { node, channel, at }: Report): number | null {
  const work = timeline.workAfter(node, channel, at);
  const last = timeline.evidence.network.subscriptions(channel!).findLast(({ peer }) => peer === node);
  const subscribed = last === undefined ? -Infinity : Date.parse(last.from);
  // Wait longer if the subscription came within a minute of the last report, because its refusal would not have been recorded.
  const wait = subscribed - at < MINUTE ? NODE_QUIET_MS : NOTICE_MS;
  return work?.at ?? (subscribed > at && timeline.at - subscribed > wait ? subscribed : null);
}

function refusal(timeline: Timeline, run: readonly Report[], to: number | null): Hypothesis {
  const first = run[0]!;
  const { node, channel, at: from } = first;
  const cause = reasonOf(first);
  return faultOf(timeline, [node], {
    kind: 'misconfiguration',
    channel,
    affectedNodes: uniqueIds(run.map(({ other }) => other)),
    subject: `${first.kind} ${node} ${channel}`,
    from,
    to,
    title: (to === null ? TEXTS.blocks : TEXTS.hadNoBlocks)({ node: { node }, channel: channel! }),
    cause: explained(cause, first),
    remedy: cause?.remedy ?? TEXTS.blocksRemedy(),
    evidence: run.map(seenIn),
  });
}
