import { defineTexts } from '#trace/texts/templates.ts';
import { type Hypothesis, seenIn } from '../hypothesis.ts';
import { isWithin, runsBy, timeValue } from '../../signals/time.ts';
import { consentersOf } from '../../ordering/consenters.ts';
import { REPORT_HOLDS_MS, STALL_MS } from '../durations.ts';
import type { Check } from '../check.ts';

const TEXTS = defineTexts('incident.follower', {
  title: ['{node} is not a consenter of {channel}', '{node} 不是通道 {channel} 的共识节点'],
  ended: ['{node} was not a consenter of {channel}', '{node} 曾不是通道 {channel} 的共识节点'],
  cause: [
    '{node} has joined {channel}, whose configuration does not list its certificate among the consenters. Starting at {time}, it only replicates blocks and refuses transactions.',
    '{node} 已加入通道 {channel}，但通道配置的共识节点中没有它的证书。自 {time} 起它只跟随区块，并拒绝交易。',
  ],
  remedy: [
    'Add it to the consenters with a configuration update, with the certificates that it uses now. If it is not meant to order, send it no transactions, or back up its ledger and remove the channel from it (`osnadmin channel remove`).',
    '请通过配置更新将它及其当前使用的证书加入共识节点。如果它不应参与排序，请不要向它发送交易，或在备份其账本后从它上面移除该通道（`osnadmin channel remove`）。',
  ],
});

/** Finds orderers that follow a channel without being among its consenters, unless they were removed from the consenters. */
export const notConsenter: Check = ({ timeline }) => {
  const reports = timeline.reports.filter(
    ({ at, node, kind, channel, says, isEnd }) =>
      kind === 'configuration' &&
      channel !== null &&
      (isEnd || says.has('following')) &&
      !consentersOf(timeline, channel).isRemovedAt(node, at),
  );
  const runs = runsBy(reports, ['node', 'channel'], (a, b) => a.isEnd || b.at - a.at > 2 * REPORT_HOLDS_MS);
  return runs.flatMap((run): Hypothesis | [] => {
    const [{ at: from, node: id, channel, isEnd }, last] = [run[0]!, run.at(-1)!];
    const to = last.isEnd || timeline.at - last.at > 2 * REPORT_HOLDS_MS ? last.at : null;
    if (isEnd || (to ?? timeline.at) - from < STALL_MS) {
      return [];
    }
    const values = { node: { node: id }, channel: channel! };
    return {
      kind: 'orderer_not_consenter',
      area: 'ordering',
      severity: 'warning',
      channel,
      nodes: [id],
      from,
      to,
      title: (to === null ? TEXTS.title : TEXTS.ended)(values),
      cause: TEXTS.cause({ ...values, time: timeValue(from) }),
      remedy: TEXTS.remedy(),
      evidence: run.map(seenIn),
      fit: ({ at, summary, orderers }) =>
        summary.state === 'rejected' && orderers.at(-1) === id && isWithin(at, { from, to }, STALL_MS)
          ? 'by_cause'
          : null,
    };
  });
};
