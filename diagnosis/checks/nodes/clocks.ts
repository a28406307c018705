import { defineTexts } from '#trace/texts/templates.ts';
import { faultOf } from '../../hypotheses/hypothesis.ts';
import { seenAt } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { durationValue, isWithin, maxBy, MINUTE, overlaps, runsBy } from '../../signals/time.ts';
import type { Check } from '../../hypotheses/check.ts';

const TEXTS = defineTexts('incident.clock', {
  fast: ['The clock of {node} is {offset} fast', '{node} 的时钟快了 {offset}'],
  slow: ['The clock of {node} is {offset} slow', '{node} 的时钟慢了 {offset}'],
  differ: ['The clocks of {node} and {other} differ by {offset}', '{node} 与 {other} 的时钟相差 {offset}'],
  seen: [
    'For blocks {first} to {last} of {channel}, the timestamps of {node} differ from those of the other nodes by a constant {offset}',
    '对于通道 {channel} 的区块 {first} 至 {last}，{node} 的时间与其他节点始终相差 {offset}',
  ],
  cause: ['{seen}.', '{seen}。'],
  orLate: ['Blocks that reach the node with a constant delay would look the same.', '区块始终晚到相同的时间也会如此。'],
  remedy: [
    'Synchronise the clocks of the hosts with NTP. Nodes refuse requests whose time is off by more than 15 minutes (`authentication.timewindow`).',
    '使用 NTP 同步各主机的时钟。时间偏差超过 15 分钟的请求会被节点拒绝（`authentication.timewindow`）。',
  ],
});

/** Finds nodes whose block timestamps differ from those of the other nodes by a constant amount. */
export const clockSkew: Check = ({ timeline }) => {
  // Commits wait for a chaincode's connection timeout, which delays each by the same time.
  const waits = timeline.reports.filter(({ kind, says }) => kind === 'chaincode_unavailable' && says.has('timed_out'));
  // Leave out logs with an ambiguous time zone, which is a problem of reading the log and not a fault of the node.
  const offsets = timeline.clockOffsets
    .filter(({ isZoneUnknown }) => !isZoneUnknown)
    .filter((one) => one.isProved || !waits.some(({ at, node }) => node === one.node && isWithin(at, one, MINUTE)))
    .toSorted((a, b) => a.from - b.from);
  return runsBy(offsets, ['node'], (a, b) => !overlaps(a, b)).map((run) => {
    const { node: id, comparedWith, channel, offset: signed, first, last, from } = run[0]!;
    const values = { node: { node: id }, offset: durationValue(Math.abs(signed)) };
    const seen = TEXTS.seen({ ...values, first, last, channel });
    return faultOf(timeline, [id], {
      kind: 'clock_skew',
      severity: 'warning',
      nodes: uniqueIds([id, comparedWith]),
      from,
      // The busiest channel ends it, because an idle channel has no next block.
      to: maxBy(run, (one) => one.last - one.first).to,
      title:
        comparedWith !== null
          ? TEXTS.differ({ ...values, other: { node: comparedWith } })
          : (signed > 0 ? TEXTS.fast : TEXTS.slow)(values),
      cause: TEXTS.cause({ seen }),
      remedy: TEXTS.remedy(),
      evidence: [seenAt(from, null, seen)],
      ...(signed > 0 && !run.some(({ isProved }) => isProved) && { wouldTell: TEXTS.orLate() }),
    });
  });
};
