import { EXITS } from '#trace/record/nodeEvents.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Cause } from '../causes/cause.ts';
import { hasForeignText, isHearsay } from '../causes/findCause.ts';
import { APART_MS, NOTICE_MS, STALL_MS } from '../checks/durations.ts';
import { nodeList, seenIn, uniqueIds } from '../checks/hypothesis.ts';
import { shareOf } from '../harm/statistics.ts';
import { causeOf } from '../signals/causeOf.ts';
import { type LoggedLine, loggedLines } from '../signals/loggedLines.ts';
import type { Report } from '../signals/reports.ts';
import { between, durationValue, endOf, MINUTE, SECOND } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Answer, Question, Scene } from './clue.ts';

const TEXTS = defineTexts('clue.message', {
  once: ['{nodes} logged “{quote}”.', '{nodes} 记录了“{quote}”。'],
  often: [
    '{nodes} logged at least {count} messages like “{quote}”.',
    '{nodes} 记录了至少 {count} 条类似“{quote}”的消息。',
  ],
  new: ['FTL counted none there in the preceding {time}.', '在此前的 {time} 内，FTL 未在该处统计到此类消息。'],
  usual: ['FTL counted {count} there in the preceding {time}.', '在此前的 {time} 内，FTL 在该处统计到 {count} 条。'],
});

/** This much of an incident's beginning is compared with as much time before it. */
const COMPARED_MS = 10 * MINUTE;
const STEP_MS = 10 * SECOND;
/** A usual message surges if its rate rises by this factor. */
const SURGE = 4;

type Lines = readonly LoggedLine[];

const totalOf = (lines: Lines): number => lines.reduce((sum, { count }) => sum + count, 0);

/** Which warnings and errors are new or surging at the time and place of an incident? */
export const newMessages: Question = ({ timeline, transactions }) => {
  let all: Lines | undefined;
  return (scene) => {
    all ??= loggedLines(timeline, transactions);
    const from = scene.from - NOTICE_MS;
    const to = Math.min(endOf(scene) + SECOND, scene.from + COMPARED_MS);
    const near = between(all, from - COMPARED_MS, to).filter(
      ({ report: { channel } }) => channel === null || channel === (scene.channel ?? channel),
    );
    const calls = scene.transactions.filter(({ at, isSampled }) => isSampled && at <= to);
    const callOf = new Map(calls.flatMap((call) => call.errors.map(({ record }) => [record, call] as const)));
    const answers = [...Map.groupBy(near, ({ template }) => template).values()].flatMap((alike) => {
      const harmed = new Set(alike.flatMap(({ report }) => callOf.get(report.record) ?? []));
      // The error of a single call may be chance.
      return answerOf(timeline, scene, alike, harmed.size / Math.max(2, calls.length));
    });
    // Several layers log one failure in their own words. The best of these lines stands for all.
    const best = answers.toSorted((a, b) => b.answer.score - a.answer.score);
    return [...Map.groupBy(best, ({ meaning }) => meaning).values()].map(([first]) => first!.answer);
  };
};

/** @param harmShare the share of the harmed calls that failed with this message */
function answerOf(timeline: Timeline, scene: Scene, alike: Lines, harmShare: number) {
  const from = scene.from - NOTICE_MS;
  const recent = between(alike, from, Infinity);
  // A message that stopped before the incident belongs to an earlier fault, unless a node of the place logged it.
  const nodes = uniqueIds(
    recent.map(({ at, report: { node } }) =>
      at >= scene.from - APART_MS || scene.place.nodes.includes(node) ? node : null,
    ),
  );
  const lines = recent.filter(({ report }) => nodes.includes(report.node));
  if (lines.length === 0) {
    return [];
  }
  const past = alike.filter(({ at, report }) => at <= from && nodes.includes(report.node));
  const pastMs = Math.min(COMPARED_MS, ...nodes.map((id) => from - (timeline.node(id).life[0]?.at ?? from)));
  const isAtPlace = ({ report: { node, other } }: LoggedLine) => scene.involved.has(node) || scene.involved.has(other!);
  const { report, template } = lines.find(isAtPlace) ?? lines[0]!;
  const known = causeOf(report.message, report.release);
  const cause = known === null || isHearsay(report.message, known) ? null : known;
  const novelty = Math.max(harmShare, noveltyOf(lines, past, pastMs) * timingOf(timeline, scene, lines));
  if (novelty < 0.5 || (harmShare < 0.5 && (cause?.isRoutine === true || hasForeignText(report.message)))) {
    return [];
  }
  // A message that the siblings of the involved nodes log too says less about the place.
  const placeShare = scene.involved.size === 0 ? 0.5 : shareOf(lines, isAtPlace);
  const count = totalOf(lines);
  const match = 0.35 + 0.25 * placeShare + Math.max(0.3 * harmShare, 0.15 * (1 - 1 / count));
  const values = { nodes: nodeList(nodes), quote: { quote: report.message, by: report.node } };
  const time = durationValue(pastMs);
  const usual = past.length === 0 ? TEXTS.new({ time }) : TEXTS.usual({ time, count: totalOf(past) });
  const answer: Answer = {
    ...seenIn(report),
    type: 'message',
    score: match * novelty * weightOf(cause, report),
    text: paragraph(
      count === 1 ? TEXTS.once(values) : TEXTS.often({ ...values, count }),
      pastMs < NOTICE_MS ? null : usual,
      cause?.cause ?? null,
    ),
    series: seriesOf([...past, ...lines]),
    // A message with several possible causes never sets the title.
    ...(cause?.isSymptom === false && {
      suspicion: { ...(!cause.isAmbiguous && { title: cause.title }), cause: cause.cause, remedy: cause.remedy },
    }),
  };
  return [{ answer, meaning: known?.id ?? template.split(': ').at(-1) }];
}

/** 1 for a new message, 0 for a steady one. It counts minutes and not lines, so that an earlier burst does not make a message usual. */
function noveltyOf(lines: Lines, past: Lines, pastMs: number): number {
  const minutesOf = (some: Lines) => new Set(some.map(({ at }) => Math.trunc((at - lines[0]!.at) / MINUTE))).size;
  if (past.length === 0) {
    return 1;
  }
  const isSurging = totalOf(lines) / minutesOf(lines) >= (SURGE * totalOf(past)) / minutesOf(past);
  const isUnbroken = lines[0]!.at - past.at(-1)!.at < STALL_MS;
  return Math.max(isSurging ? 0.9 : 0, isUnbroken ? 0 : 1 - minutesOf(past) / Math.max(3, pastMs / MINUTE));
}

/** Discounts a message that stopped before the incident, began long after it, or only accompanies a node's start. */
function timingOf(timeline: Timeline, { from }: Scene, lines: Lines): number {
  const isOfStart = ({ at, report }: LoggedLine) =>
    !EXITS.has(report.kind) && between(timeline.node(report.node).starts, at - STALL_MS, at + SECOND).length > 0;
  return lines.at(-1)!.at < from - APART_MS || lines[0]!.at > from + NOTICE_MS || lines.every(isOfStart) ? 0.65 : 1;
}

/** A reason comes before the messages that only wrap it or state its effect. */
function weightOf(cause: Cause | null, { failure, kind }: Report): number {
  if (cause === null) {
    return failure === null && kind !== 'no_leader' ? 0.85 : 0.55;
  }
  return cause.isSymptom ? 0.55 : cause.isAmbiguous ? 0.7 : 1;
}

const seriesOf = (lines: Lines): NonNullable<Answer['series']> =>
  [...Map.groupBy(lines, ({ report }) => report.node)].map(([node, own]) => ({
    node,
    points: [...Map.groupBy(own, ({ at }) => at - (at % STEP_MS))].map(([at, step]) => [at, totalOf(step)]),
  }));
