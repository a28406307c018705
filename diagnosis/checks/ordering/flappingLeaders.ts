import { defineTexts } from '#trace/texts/templates.ts';
import { between, durationValue, isWithin, SECOND, timeValue } from '../../signals/time.ts';
import type { Check, Signals } from '../../hypotheses/check.ts';
import { NOTICE_MS, STALL_MS } from '../../signals/durations.ts';
import { faultOf } from '../../hypotheses/hypothesis.ts';
import { nodeList, type Seen, seenAt } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { repetitionsOf } from '../repetitions.ts';
import { consentersOf } from '../../signals/consenters.ts';
import { leaderlessPeriods } from '../../hypotheses/ofOrdering/leaderlessPeriods.ts';
import { fitOfStandstill } from '../../hypotheses/ofOrdering/orderingFit.ts';
import { termsOf } from '../../signals/terms.ts';
import { declareFigures } from '../../hypotheses/runningFigures.ts';
import { isOfLostProcess } from '../../signals/failures.ts';

const TEXTS = defineTexts('incident.flapping', {
  title: [
    'The leader of {channel} keeps changing: {count} elections',
    '通道 {channel} 的领导者不断更换：已选举 {count} 次',
  ],
  ended: ['The leader of {channel} changed {count} times', '通道 {channel} 的领导者曾更换 {count} 次'],
  cause: [
    'The orderers elected a leader {count} times, about every {every}, starting at {time}. No collected log shows that {nodes} stopped. Raft replaces a leader that stalls or is silent for longer than the election timeout.',
    '自 {time} 起，排序节点选举了 {count} 次领导者，约每 {every} 一次。没有已采集的日志表明 {nodes} 曾停止。领导者停顿或失联超过选举超时后，Raft 会更换它。',
  ],
  remedy: [
    'Check the CPU, the disk and the network of {nodes}. If you cannot make them faster, raise `TickInterval` in the channel’s configuration.',
    '检查 {nodes} 的 CPU、磁盘和网络。如果无法加快，请调高通道配置中的 `TickInterval`。',
  ],
  orderers: ['the orderers', '排序节点'],
  elected: ['{node} became the leader', '{node} 成为领导者'],
});
declareFigures({ count: 'total', every: 'pace' }, TEXTS.title, TEXTS.ended, TEXTS.cause, TEXTS.remedy);

/** Finds Raft channels that keep replacing leaders that are still running. BFT's view changes state their own reasons. */
export const flappingLeaders: Check = (signals) => {
  const { timeline } = signals;
  const ofRaft = timeline.channels.filter((channel) => !consentersOf(timeline, channel).isBft);
  return ofRaft.flatMap((channel) =>
    repetitionsOf(electionsOf(signals, channel), timeline.at).map(({ events, everyMs, isOpen }) => {
      const period = { from: events[0]!.at, to: isOpen ? null : events.at(-1)!.at };
      const nodes = uniqueIds(events.map(({ former }) => former));
      const values = { channel, count: events.length, nodes: nodes.length > 0 ? nodeList(nodes) : TEXTS.orderers() };
      return faultOf(timeline, nodes, {
        kind: 'leader_flapping',
        area: 'ordering',
        channel,
        element: { part: nodes.length > 0 ? 'supervisor' : 'quorum' },
        subject: `leaders ${channel}`,
        ...period,
        relapses: events.length - 1,
        title: (isOpen ? TEXTS.title : TEXTS.ended)(values),
        observed: 'title',
        cause: TEXTS.cause({ ...values, time: timeValue(period.from), every: durationValue(everyMs) }),
        remedy: TEXTS.remedy(values),
        evidence: events.map(({ seen }) => seen),
        fit: fitOfStandstill(channel, period),
      });
    }),
  );
};

type Election = { readonly at: number; readonly seen: Seen; readonly former: string | null };

/** The elections that neither a process exit nor a removal explains. */
function electionsOf(signals: Signals, channel: string): Election[] {
  const { timeline, outages } = signals;
  // A broken connection shows an exit, unless the orderer's own log continues.
  const hasExited = (time: number, orderer?: string) =>
    between(timeline.reports, time - NOTICE_MS, time + STALL_MS)
      .filter(({ other, isEnd, failure }) => !isEnd && isOfLostProcess(failure) && other === (orderer ?? other))
      .filter(({ other }) => other !== null && timeline.isOrderer(other))
      .some(({ at, other }) => !timeline.ranThrough(other!, at - SECOND, at + SECOND));
  const views = timeline.viewsOf(channel);
  if (views.length === 0) {
    // Without orderers' logs, count the moments without a leader, which is how peers see each election.
    return leaderlessPeriods(signals)
      .filter((one) => one.channel === channel && !hasExited(one.from))
      .map(({ from, evidence }) => ({ at: from, former: null, seen: evidence[0]! }));
  }
  return termsOf(timeline, channel).flatMap((term, index, terms): Election | [] => {
    const [node, at] = [timeline.names.of({ id: term.node }), Date.parse(term.from)];
    const seen = seenAt(at, node, TEXTS.elected({ node: { node } }));
    if (index === 0) {
      // The first term counts if an orderer lost its leader before it. The logs may begin under a leader that they never name.
      return views.some((view) => view.leader === null && view.at <= at) ? { at, seen, former: null } : [];
    }
    const former = timeline.names.of({ id: terms[index - 1]!.node });
    const hasLeft =
      consentersOf(timeline, channel).isRemovedAt(former, at + STALL_MS) ||
      [former, node].some((id) => timeline.hasStarted(id, at - STALL_MS, at + STALL_MS)) ||
      outages.some((one) => one.node === former && one.starts.length > 0 && isWithin(at, one, 0, STALL_MS)) ||
      hasExited(at, former);
    return hasLeft ? [] : { at, seen, former };
  });
}
