import { memoised } from '#base/memoised.ts';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { EXITS } from '#trace/record/nodeEvents.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { type Cause, causeOf, hasForeignText, isHearsay, isSpecific } from '../causes/findCause.ts';
import { APART_MS, NOTICE_MS, STALL_MS, BRIEF_MS } from '../signals/durations.ts';
import { nodeList, seenIn, explained } from '../signals/seen.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { shareOf } from '../basics/statistics.ts';
import { type LoggedLine, loggedLines, totalOf } from '../signals/loggedLines.ts';
import { type Report, isUntraced } from '../signals/reports.ts';
import { between, durationValue, endOf, lastUntil } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Answer, Question } from './clue.ts';
import { failureOfCall, isStated } from '../harm/failureModes.ts';
import { MIN_STREAK } from '../harm/findHarms.ts';
import { onlyFailing } from '../harm/place.ts';
import type { Scene } from '../harm/scene.ts';
import { withoutRuledOut } from '../refutations/possibleCauses.ts';
import type { Signals } from '../observations/signals.ts';

const TEXTS = defineTexts('clue.message', {
  once: ['{nodes} logged “{quote}”.', '{nodes} 记录了“{quote}”。'],
  often: [
    '{nodes} logged at least {count} messages like “{quote}”.',
    '{nodes} 记录了至少 {count} 条类似“{quote}”的消息。',
  ],
  new: ['FTL counted none there in the preceding {time}.', '在此前的 {time} 内，FTL 未在该处统计到此类消息。'],
  remedy: [
    'FTL does not know this message. Read the log of {nodes} around it.',
    'FTL 不认识这条消息。请阅读 {nodes} 在该消息前后的日志。',
  ],
  usual: ['FTL counted {count} there in the preceding {time}.', '在此前的 {time} 内，FTL 在该处统计到 {count} 条。'],
});

/** This much of an incident's beginning is compared with as much time before it. */
const COMPARED_MS = 10 * MINUTE_MS;
const STEP_MS = 10 * SECOND_MS;
/** A usual message surges if its rate rises by this factor. */
const SURGE = 4;
const UNKNOWN_WEIGHT = 0.85;
/** A timeout or a cancellation is an effect, whatever its words. */
const GAVE_UP = /cancell?ed|timed out|deadline ?exceeded/i;

type Lines = readonly LoggedLine[];

/** How the call failed, for each record of an error of a call. */
const failuresByRecord = memoised(
  ({ transactions }: Signals) =>
    new Map(transactions.flatMap((call) => call.errors.map(({ record }) => [record, failureOfCall(call)] as const))),
);

/** Which warnings and errors are new or surging at the time and place of an incident? */
export const newMessages: Question = (signals) => (scene) => {
  const from = scene.from - NOTICE_MS;
  const to = Math.min(endOf(scene) + SECOND_MS, scene.from + COMPARED_MS);
  const near = between(loggedLines(signals), from - COMPARED_MS, to).filter(
    ({ report: { channel, kind, says } }) =>
      (channel === null || channel === (scene.channel ?? channel)) &&
      kind !== 'stopped' &&
      kind !== 'call_slow' &&
      !says.has('no_content'),
  );
  const calls = scene.transactions.filter(({ at, isSampled }) => isSampled && at <= to);
  const callOf = new Map(calls.flatMap((call) => call.errors.map(({ record }) => [record, call] as const)));
  // The errors with which other calls failed say nothing about these calls. Without calls, only a node's trouble can be a clue.
  const isOfOtherCall = ({ report }: LoggedLine) => {
    const failure = failuresByRecord(signals).get(report.record) ?? null;
    return calls.length > 0 ? failure !== null : isStated(failure);
  };
  const answers = [...Map.groupBy(near, ({ template }) => template).values()].flatMap((alike) => {
    const harmed = new Set(alike.flatMap(({ report }) => callOf.get(report.record) ?? []));
    if (harmed.size === 0 && ((scene.isOfRequests && calls.length > 0) || alike.every(isOfOtherCall))) {
      return [];
    }
    // The error of a single call may be chance.
    return answerOf(signals, scene, alike, harmed.size / Math.max(2, calls.length));
  });
  // Several layers log one failure in their own words. The best of these lines stands for all.
  const best = answers.toSorted((a, b) => b.answer.score - a.answer.score);
  return [...Map.groupBy(best, ({ meaning }) => meaning).values()].map(([first]) => first!.answer);
};

/** @param harmShare the share of the harmed calls that failed with this message */
function answerOf(signals: Signals, scene: Scene, alike: Lines, harmShare: number) {
  const { timeline } = signals;
  const from = scene.from - NOTICE_MS;
  const recent = between(alike, from, Infinity);
  // A message that stopped before the incident belongs to an earlier fault, unless it is from the place or from a start.
  const isCurrent = ({ at, report }: LoggedLine) =>
    at >= scene.from - APART_MS || scene.place.nodes.includes(report.node) || isOfStart(timeline, report);
  const nodes = uniqueIds(recent.filter(isCurrent).map(({ report }) => report.node));
  const lines = recent.filter(({ report }) => nodes.includes(report.node));
  if (lines.length === 0) {
    return [];
  }
  const past = alike.filter(({ at, report }) => at <= from && nodes.includes(report.node));
  const pastMs = Math.min(COMPARED_MS, ...nodes.map((id) => from - (timeline.node(id).life[0]?.at ?? from)));
  const isAtPlace = ({ report: { node, other } }: LoggedLine) => scene.involved.has(node) || scene.involved.has(other!);
  const { report, template } = lines.find(isAtPlace) ?? lines[0]!;
  const known = causeOf(report.message, report.release);
  const reports = lines.map((line) => line.report);
  const cause =
    known === null || isHearsay(report.message, known) ? null : withoutRuledOut(signals, known, reports, null);
  const novelty = Math.max(harmShare, noveltyOf(lines, past, pastMs) * timingOf(signals, scene, lines));
  const count = totalOf(lines);
  // Calls without a trace are the harm, if there are no others.
  const share =
    isUntraced(report) && scene.transactions.length < MIN_STREAK && count >= MIN_STREAK ? 1 - 1 / count : harmShare;
  const isUsual = cause?.isRoutine === true || isUntraced(report);
  if (novelty < 0.5 || (share < 0.5 && (isUsual || hasForeignText(report.message)))) {
    return [];
  }
  // A message that the siblings of the involved nodes log too says less about the place.
  const placeShare = scene.involved.size === 0 ? 0.5 : shareOf(lines, isAtPlace);
  const isOwn = nodes.every((id) => scene.place.nodes.includes(id));
  const weight = weightOf(cause, report);
  // The faulty node's own reason comes before the consequences that others log.
  const directness = isOwn && weight === 1 ? 0.8 : (1 - 1 / count) / 2;
  const match = 0.35 + 0.25 * placeShare + 0.3 * Math.max(share, directness);
  const isElsewhere = scene.place.nodes.length > 0 && !scene.place.nodes.some((id) => nodes.includes(id));
  const isUnknownReason = weight >= UNKNOWN_WEIGHT && (share >= 0.5 || isOwn);
  // A few lines from elsewhere, such as the handshakes of a restarting node, are a suspect only if they give a reason and the harm ends too.
  const isOutlasted = (scene.transactions.at(-1)?.at ?? 0) - lines.at(-1)!.at > NOTICE_MS;
  const isStray = share === 0 && !isOwn && count <= MIN_STREAK && (isOutlasted || !(cause && isSpecific(cause)));
  const origin = isUntraced(report) && weight === 1 ? onlyFailing(timeline, nodes, lines) : [];
  const values = { nodes: nodeList(nodes), quote: { quote: report.message, by: report.node } };
  const time = durationValue(pastMs);
  const usual = past.length === 0 ? TEXTS.new({ time }) : TEXTS.usual({ time, count: totalOf(past) });
  const meaning = known?.id ?? template.split(': ').at(-1)!;
  const answer: Answer = {
    ...seenIn(report),
    type: 'message',
    score: match * novelty * weight,
    text: paragraph(
      count === 1 ? TEXTS.once(values) : TEXTS.often({ ...values, count }),
      pastMs < NOTICE_MS ? null : usual,
    ),
    series: seriesOf([...past, ...lines]),
    ...(isUnknownReason && {
      suspicion: {
        id: meaning,
        name: null,
        reasons: [explained(null, report)],
        test: TEXTS.remedy({ nodes: values.nodes }),
      },
    }),
    // A message with several possible causes never sets the title. Away from the place, it is only a consequence.
    ...(cause?.isSymptom === false &&
      !isStray &&
      !(cause.isAmbiguous && isElsewhere) && {
        suspicion: {
          id: cause.id,
          name: cause.isAmbiguous ? null : cause.title,
          ...(origin.length > 0 && { suspects: origin }),
          reasons: [explained(cause, report)],
          // The remedy of a message with several causes says how to tell them apart.
          [cause.isAmbiguous ? 'test' : 'remedy']: cause.remedy,
        },
      }),
  };
  return [{ answer, meaning }];
}

/** 1 for a new message, 0 for one that is steady or was just as frequent before. A smaller burst counts only by its minutes. */
function noveltyOf(lines: Lines, past: Lines, pastMs: number): number {
  const minutesOf = (some: Lines) => new Set(some.map(({ at }) => Math.trunc((at - lines[0]!.at) / MINUTE_MS))).size;
  if (past.length === 0) {
    return 1;
  }
  const isSurging = totalOf(lines) / minutesOf(lines) >= (SURGE * totalOf(past)) / minutesOf(past);
  const isUsual = lines[0]!.at - past.at(-1)!.at < STALL_MS || totalOf(lines) <= totalOf(past);
  return Math.max(isSurging ? 0.9 : 0, isUsual ? 0 : 1 - minutesOf(past) / Math.max(3, pastMs / MINUTE_MS));
}

const isOfStart = (timeline: Timeline, { at, node, kind }: Report): boolean =>
  !EXITS.has(kind) && between(timeline.node(node).starts, at - STALL_MS, at + BRIEF_MS).length > 0;

/** Discounts a message that stopped before the incident, began long after it, or may accompany every start. */
function timingOf(signals: Signals, { from, place }: Scene, lines: Lines): number {
  const { timeline } = signals;
  const { at, template, report } = lines[0]!;
  if (at > from + NOTICE_MS) {
    return at > from + MINUTE_MS && !place.nodes.includes(report.node) ? 0 : 0.65;
  }
  if (!lines.every((one) => isOfStart(timeline, one.report))) {
    return lines.at(-1)!.at < from - APART_MS ? 0.65 : 1;
  }
  const earlier = timeline.nodes
    .filter(({ id }) => timeline.names.kindOf(id) === timeline.names.kindOf(report.node))
    .flatMap(({ starts }) => lastUntil(starts, from - MINUTE_MS) ?? []);
  const usual = earlier.flatMap((start) => between(loggedLines(signals), start.at - BRIEF_MS, start.at + STALL_MS));
  // Any restart breaks connections.
  const isOfLink = report.failure !== null || report.says.has('tls_failed');
  return earlier.length === 0 || isOfLink || usual.some((one) => one.template === template) ? 0.65 : 1;
}

/** A reason comes before the messages that only wrap it or state its effect. */
function weightOf(cause: Cause | null, { failure, kind, message }: Report): number {
  if (EXITS.has(kind)) {
    return 1;
  }
  if (cause === null) {
    return failure === null && kind !== 'no_leader' && !GAVE_UP.test(message) ? UNKNOWN_WEIGHT : 0.55;
  }
  return cause.isSymptom ? 0.55 : cause.isAmbiguous ? 0.7 : 1;
}

const seriesOf = (lines: Lines): NonNullable<Answer['series']> =>
  [...Map.groupBy(lines, ({ report }) => report.node)].map(([node, own]) => ({
    node,
    points: [...Map.groupBy(own, ({ at }) => at - (at % STEP_MS))].map(([at, step]) => [at, totalOf(step)]),
  }));
