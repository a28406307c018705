import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { containersOf } from '../../signals/containers.ts';
import {
  durationValue,
  firstAfter,
  isWithin,
  laterEnd,
  type Moment,
  overlaps,
  SECOND,
  timeValue,
} from '../../signals/time.ts';
import type { NodeHistory, Timeline } from '../../signals/timeline.ts';
import type { Check, Signals } from '../../hypotheses/check.ts';
import { BRIEF_MS, STALL_MS } from '../../signals/durations.ts';
import { faultOf, type Hypothesis } from '../../hypotheses/hypothesis.ts';
import { theOnly } from '../../basics/distinct.ts';
import { type Repetition, repetitionsOf } from '../repetitions.ts';
import { declareFigures } from '../../hypotheses/runningFigures.ts';
import { nodeIncident, seenStart } from '../../hypotheses/ofNodes/nodeIncidents.ts';

const TEXTS = defineTexts('incident.loop', {
  title: ['{node} is in a restart loop: {count} restarts', '{node} 反复重启：已重启 {count} 次'],
  ended: ['{node} was in a restart loop: {count} restarts', '{node} 曾反复重启：共重启 {count} 次'],
  cause: [
    '{node} started {count} times between {first} and {last}, about every {every}.',
    '{node} 在 {first} 至 {last} 之间启动了 {count} 次，约每 {every} 一次。',
  ],
  signalled: ['Each time, it had received a signal to stop.', '每次启动之前，它都收到了停止信号。'],
  remedy: [
    'Find out what terminates the process of {node}, such as a failing liveness probe, a memory limit or a supervisor. The events of its pod, container or service may show the reason.',
    '查明是什么结束了 {node} 的进程，例如存活探针失败、内存限制或进程管理器。其 Pod、容器或服务的事件可能说明原因。',
  ],
});
declareFigures({ count: 'total', every: 'pace' }, TEXTS.title, TEXTS.ended, TEXTS.cause, TEXTS.remedy);

/** Finds nodes that are restarted repeatedly, although they may work in between. */
export const restartLoops: Check = (signals) =>
  signals.timeline.nodes.flatMap((node) =>
    restartsOf(signals.timeline, node).flatMap((loop) => loopOf(signals, node, loop)),
  );

/** The node's recurring restarts, without its first start, restarts of the whole network, and starts that wait for the old pod. */
function restartsOf(timeline: Timeline, { id, starts }: NodeHistory): Repetition<Moment>[] {
  const others = timeline.nodes.filter((one) => one.id !== id && one.life.length > 0);
  const isOfAll = (at: number) =>
    others.length > 0 && others.every((one) => timeline.hasStarted(one.id, at - STALL_MS, at + STALL_MS));
  const isEarly = (at: number) =>
    containersOf(timeline).handovers.some((one) => one.request.node === id && isWithin(at, one));
  const isRestart = ({ at }: Moment) =>
    timeline.lastLife(id, at - BRIEF_MS) > -Infinity && !isOfAll(at) && !isEarly(at);
  return repetitionsOf(starts.filter(isRestart), timeline.at);
}

function loopOf(
  { timeline, outages }: Signals,
  { id, work, channels }: NodeHistory,
  { events, everyMs, isOpen }: Repetition<Moment>,
): Hypothesis | [] {
  const [first, last] = [events[0]!.at, events.at(-1)!.at];
  const parts = outages
    .filter((one) => one.node === id && overlaps(one, { from: first - SECOND, to: isOpen ? null : last }))
    .map((one) => nodeIncident(timeline, one));
  const reported = parts.findLast(({ reports }) => reports !== undefined);
  if (reported !== undefined && reported.outage.starts.length >= events.length) {
    // The node never worked between the restarts, and its outage already gives the reason.
    return [];
  }
  const stops = timeline.reportsBy(id, first - everyMs, last).filter(({ kind }) => kind === 'stopped');
  const to = isOpen
    ? null
    : parts.map((one) => one.to).reduce(laterEnd, Math.min(firstAfter(work, last)?.at ?? last, last + everyMs));
  const values = { node: { node: id }, count: events.length };
  return faultOf(timeline, [id], {
    kind: reported?.basis === 'own_reason' ? reported.kind : 'node_crashing',
    channel: theOnly([...channels]),
    subject: id,
    element: { part: 'supervisor' },
    from: Math.min(first, parts[0]?.from ?? first),
    to,
    relapses: events.length - 1,
    title: (to === null ? TEXTS.title : TEXTS.ended)(values),
    cause: paragraph(
      reported?.cause ?? null,
      TEXTS.cause({ ...values, first: timeValue(first), last: timeValue(last), every: durationValue(everyMs) }),
      reported ? null : stops.length >= events.length ? TEXTS.signalled() : (parts.at(-1)?.cause ?? null),
    ),
    remedy: reported?.remedy ?? TEXTS.remedy(values),
    evidence: events.map(({ at }) => seenStart(id, at)),
  });
}
