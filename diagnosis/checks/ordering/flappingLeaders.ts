import { defineTexts } from '#trace/texts/templates.ts';
import { between, durationValue, isWithin, timeValue } from '../../signals/time.ts';
import type { Check, Signals } from '../check.ts';
import { NOTICE_MS, STALL_MS } from '../durations.ts';
import { type Hypothesis, nodeList, type Seen, uniqueIds } from '../hypothesis.ts';
import { repetitionsOf } from '../repetitions.ts';
import { consentersOf } from '../../ordering/consenters.ts';
import { lostOrderers, leaderlessPeriods } from '../../ordering/leaderlessPeriods.ts';
import { fitOfStandstill } from '../../ordering/orderingFit.ts';
import { termsOf } from '../../ordering/terms.ts';
import { seenAt } from '../faultOf.ts';
import { declareFigures } from '../runningFigures.ts';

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
export const flappingLeaders: Check = (signals) =>
  signals.timeline.channels
    .filter((channel) => !consentersOf(signals.timeline, channel).isBft)
    .flatMap((channel) =>
      repetitionsOf(electionsOf(signals, channel), signals.timeline.at).map(
        ({ events, everyMs, isOpen }): Hypothesis => {
          const period = { from: events[0]!.at, to: isOpen ? null : events.at(-1)!.at };
          const nodes = uniqueIds(events.map(({ former }) => former));
          const values = {
            channel,
            count: events.length,
            nodes: nodes.length > 0 ? nodeList(nodes) : TEXTS.orderers(),
          };
          return {
            kind: 'leader_flapping',
            area: 'ordering',
            severity: 'error',
            channel,
            nodes,
            element: { part: nodes.length > 0 ? 'supervisor' : 'quorum' },
            subject: `leaders ${channel}`,
            from: period.from,
            to: period.to,
            relapses: events.length - 1,
            title: (isOpen ? TEXTS.title : TEXTS.ended)(values),
            cause: TEXTS.cause({ ...values, time: timeValue(period.from), every: durationValue(everyMs) }),
            remedy: TEXTS.remedy(values),
            evidence: events.map(({ seen }) => seen),
            fit: fitOfStandstill(channel, period),
          };
        },
      ),
    );

interface Election {
  readonly at: number;
  readonly seen: Seen;
  readonly former: string | null;
}

/** The elections that neither a process exit nor a removal explains. */
function electionsOf(signals: Signals, channel: string): Election[] {
  const { timeline, outages } = signals;
  const terms = termsOf(timeline, channel).map(({ node, from }) => ({
    node: timeline.names.of({ id: node }),
    at: Date.parse(from),
  }));
  const hasExited = (at: number, orderer?: string) =>
    lostOrderers(timeline, at - NOTICE_MS, at + STALL_MS).some(({ other }) => other === (orderer ?? other));
  if (!timeline.views.some((view) => view.channel === channel)) {
    // Without orderers' logs, count the moments without a leader, which is how peers see each election.
    return leaderlessPeriods(signals)
      .filter((one) => one.channel === channel && !hasExited(one.from))
      .map(({ from, evidence }) => ({ at: from, former: null, seen: evidence[0]! }));
  }
  return terms.flatMap(({ node, at }, index): Election | [] => {
    const seen = seenAt(at, node, TEXTS.elected({ node: { node } }));
    const former = terms[index - 1]?.node;
    if (former === undefined) {
      // The first term counts if an orderer lost its leader before it. The logs may begin under a leader that they never name.
      return timeline.views.some((view) => view.channel === channel && view.leader === null && view.at <= at)
        ? { at, seen, former: null }
        : [];
    }
    const hasLeft =
      consentersOf(timeline, channel).isRemovedAt(former, at + STALL_MS) ||
      timeline.nodes.some(
        ({ id, starts }) => (id === former || id === node) && between(starts, at - STALL_MS, at + STALL_MS).length > 0,
      ) ||
      outages.some((one) => one.node === former && one.starts.length > 0 && isWithin(at, one, 0, STALL_MS)) ||
      hasExited(at, former);
    return hasLeft ? [] : { at, seen, former };
  });
}
