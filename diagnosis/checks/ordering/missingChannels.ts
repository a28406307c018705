import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { consentersOf, quorumOf } from '../../signals/consenters.ts';
import { fitOfStandstill } from '../../hypotheses/ofOrdering/orderingFit.ts';
import { lagsOf } from '../../signals/lags.ts';
import { acrossChannels } from '../../hypotheses/ofOrdering/quorum.ts';
import { between, byTime, groupsOf, isWithin, laterEnd, runsBy, SECOND, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check, Signals } from '../../hypotheses/check.ts';
import { NOTICE_MS, REPORT_HOLDS_MS, SETTLING_MS, STALL_MS } from '../../signals/durations.ts';
import type { Hypothesis } from '../../hypotheses/hypothesis.ts';
import { nodeList, seenIn } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';

const TEXTS = defineTexts('incident.missingChannel', {
  title: ['A channel is not served by {nodes}', '{nodes} 未提供某个通道的服务'],
  ended: ['A channel was not served by {nodes}', '{nodes} 曾未提供某个通道的服务'],
  cause: [
    '{nodes} responded that the channel does not exist, starting at {time}. An orderer does so if the channel was removed from it or never joined, its ledger is lost, or the channel does not list its current certificate.',
    '自 {time} 起，{nodes} 响应称通道不存在。如果通道已从排序节点移除或从未加入、账本丢失，或通道未列出其当前证书，排序节点就会这样响应。',
  ],
  unlisted: ['A channel’s consenters do not include {nodes}', '某个通道的共识节点不包括 {nodes}'],
  wasUnlisted: ['A channel’s consenters did not include {nodes}', '某个通道的共识节点曾不包括 {nodes}'],
  following: [
    'The channel’s configuration does not list the certificate of {nodes} among the consenters. Starting at {time}, {nodes} only replicated blocks and refused transactions.',
    '通道配置的共识节点中没有 {nodes} 的证书。自 {time} 起，{nodes} 只复制区块，并拒绝交易。',
  ],
  list: [
    'If a certificate was replaced, restore it until a configuration update lists the new one. Otherwise add {nodes} to the consenters, or send no transactions there.',
    '如果更换过证书，请先恢复原证书，直到配置更新列出新证书。否则请将 {nodes} 加入共识节点，或不要向其发送交易。',
  ],
  noQuorum: ['The other orderers were too few for a quorum.', '其余排序节点不足法定人数。'],
  remedy: [
    'Run `osnadmin channel list --channelID CHANNEL` against {nodes}. If it shows a follower, restore the certificate that the channel lists, or update the consenter. If the channel is missing, restore the volume or join with the latest configuration block, on Raft after restarting the leader.',
    '请对 {nodes} 运行 `osnadmin channel list --channelID CHANNEL`。如果显示为 follower，请恢复通道所列的证书，或更新该共识节点。如果没有该通道，请恢复卷，或用最新的配置区块加入（Raft 需先重启领导者）。',
  ],
});

/** The responses of consenters that a channel in use does not exist, and the reports of orderers that they only follow it. */
function refusalsOf({ timeline, transactions }: Signals) {
  const own = timeline.reports.flatMap((one) => {
    const channel = one.says.has('following') && !one.isEnd ? one.channel : one.missingChannel;
    return channel === null ? [] : { ...one, orderer: one.node, channel };
  });
  const heard = transactions.flatMap(({ errors, isSampled, summary: { channel } }) =>
    errors.flatMap((one) =>
      isSampled && one.says.has('no_channel') && one.by !== null && one.called !== null
        ? ({ ...one, node: one.by, orderer: one.called, channel, source: 'log', kind: 'call_failed' } as const)
        : [],
    ),
  );
  return [...own, ...heard].filter(({ at, orderer, channel, says }) => {
    const consenters = consentersOf(timeline, channel);
    const isInUse = timeline.blocks(channel).some((block) => block.number > 0 && block.at <= at);
    return says.has('following')
      ? !consenters.isRemovedAt(orderer, at)
      : isInUse && consenters.at(at + SECOND).includes(orderer);
  });
}
type Refusal = ReturnType<typeof refusalsOf>[number];

const isFollowing = ({ says }: Refusal): boolean => says.has('following');

/** When the orderer served the channel again or was removed. Without its log, any block after its last refusal must suffice. */
function endAfter(timeline: Timeline, { at, orderer, channel }: Refusal, isFollower: boolean): number | null {
  const later = timeline.reportsBy(orderer, at, at + 2 * REPORT_HOLDS_MS);
  const ends = [
    later.find((one) => one.isEnd && one.kind === 'configuration' && one.channel === channel)?.at,
    isFollower ? null : timeline.workAfter(orderer, channel, at)?.at,
    isFollower && timeline.at - at > 2 * REPORT_HOLDS_MS ? at : null,
    timeline.viewsOf(channel, orderer).find((one) => one.at > at)?.at,
    consentersOf(timeline, channel).removals.find((one) => one.at > at && one.orderer === orderer)?.at,
    !timeline.hasLog(orderer) && timeline.at - at > SETTLING_MS ? timeline.blockAfter(channel, at) : null,
  ].flatMap((end) => end ?? []);
  // A report that only lapsed gives no time of recovery, so any other end takes precedence.
  return ends.filter((end) => end > at).toSorted((a, b) => a - b)[0] ?? ends[0] ?? null;
}

const areAlike = (a: readonly Refusal[], b: readonly Refusal[]) =>
  a[0]!.channel === b[0]!.channel &&
  Math.abs(a[0]!.at - b[0]!.at) <= NOTICE_MS &&
  a.some(isFollowing) === b.some(isFollowing);

/** Finds orderers that run but do not order their channel, unless they were removed from its consenters. */
export const notConsenter: Check = (signals) => {
  const { timeline } = signals;
  const isOver = (a: Refusal, b: Refusal) =>
    b.at - a.at > 2 * REPORT_HOLDS_MS && (endAfter(timeline, a, isFollowing(a)) ?? Infinity) < b.at;
  const runs = runsBy(refusalsOf(signals).toSorted(byTime), ['orderer', 'channel'], isOver);
  const faults = groupsOf(runs, areAlike).map((group) => hypothesisOf(timeline, group.flat().toSorted(byTime)));
  return acrossChannels(timeline, faults);
};

function hypothesisOf(timeline: Timeline, run: readonly Refusal[]): Hypothesis {
  const [{ at: from, channel, orderer }, isFollower] = [run[0]!, run.some(isFollowing)];
  const latest = new Map(run.map((one) => [one.orderer, one]));
  const to = [...latest.values()].map((one) => endAfter(timeline, one, isFollower)).reduce(laterEnd);
  const missed = lagsOf(timeline, timeline.node(orderer)).find(
    ({ first }) => first.at < from && from - first.at < NOTICE_MS,
  );
  const period = { from: missed?.first.at ?? from, to };
  const nodes = uniqueIds(latest.keys());
  const consenters = consentersOf(timeline, channel);
  const all = consenters.at(from);
  const isLost =
    consenters.isComplete &&
    all.filter((id) => !nodes.includes(id)).length < quorumOf(all.length, consenters.isBft) &&
    between(timeline.blocks(channel), from + STALL_MS, run.at(-1)!.at).length === 0;
  const values = { nodes: nodeList(nodes), time: timeValue(from) };
  // An orderer may follow a channel on purpose, and a channel that nobody uses may have been removed on purpose.
  const isUsed =
    run.some(({ kind }) => kind === 'call_failed') ||
    (isFollower ? isLost : timeline.blockAfter(channel, from) !== null);
  const [open, ended, cause, remedy] = isFollower
    ? [TEXTS.unlisted, TEXTS.wasUnlisted, TEXTS.following, TEXTS.list]
    : [TEXTS.title, TEXTS.ended, TEXTS.cause, TEXTS.remedy];
  const fitOfOthers = isLost ? fitOfStandstill(channel, period) : () => null;
  return {
    kind: 'orderer_not_consenter',
    area: 'ordering',
    severity: !isUsed ? 'warning' : isLost ? 'critical' : 'error',
    channel,
    nodes,
    ...period,
    ifHarmless: (to ?? timeline.at) - from < STALL_MS ? 'drop' : null,
    title: (to === null ? open : ended)(values),
    cause: paragraph(cause(values), isLost ? TEXTS.noQuorum() : null),
    remedy: remedy(values),
    evidence: [run[0]!, ...latest.values()].map(seenIn),
    fit: (one) => {
      const isRefused = one.summary.state === 'rejected' && nodes.includes(one.orderers.at(-1) ?? '');
      return isRefused && one.summary.channel === channel && isWithin(one.at, period, STALL_MS)
        ? 'by_cause'
        : fitOfOthers(one);
    },
  };
}
