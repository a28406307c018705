import { EXITS } from '#trace/record/nodeEvents.ts';
import type { Text } from '#trace/texts/text.ts';
import { type Cause, causeOf } from '../../causes/findCause.ts';
import { isCrash, type Report } from '../../signals/reports.ts';
import { between, runsOf, SECOND, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Hypothesis } from '../hypothesis.ts';
import type { Outage } from '../../outages/outages.ts';
import { CAUSES, TITLES } from './outageTexts.ts';
import type { Symptom } from '../../outages/symptoms.ts';
import { BRIEF_MS, IN_FLIGHT_MS, REPORT_HOLDS_MS, SETTLING_MS } from '../../signals/durations.ts';
import { exitAt } from '../../signals/containers.ts';

/** What a diagnosis is based on, from the least direct evidence to the most direct. */
export const BASES = ['complaints', 'blocks', 'silence', 'process', 'own_failure', 'own_reason'] as const;

/** One possible explanation of an outage. */
export interface Diagnosis
  extends Pick<Hypothesis, 'kind' | 'title' | 'cause' | 'remedy' | 'relapses' | 'observed' | 'wouldTell'> {
  /** A later process failed for another reason, so this fault is only mentioned. */
  readonly isOutdated?: boolean;
  readonly basis: (typeof BASES)[number];
  /** The node's own reports that support this diagnosis. */
  readonly reports?: readonly Report[];
}

/** An outage, with the facts that all its possible explanations need. */
export type Case = ReturnType<typeof caseOf>;

export function caseOf(timeline: Timeline, outage: Outage, wasLeader: boolean) {
  const { own, starts } = outage;
  const exits = own.filter((one) => isCrash(one) || causeOf(one.message)?.incident === 'node_not_starting');
  const node = { node: outage.node };
  return {
    ...outage,
    timeline,
    outage,
    node,
    subject: wasLeader ? TITLES.leader({ node }) : node,
    isOpen: outage.to === null,
    runningSince: faultyStart(timeline, outage),
    // Count lines within a second of each other as one crash, because one crash may write several lines.
    crashes: runsOf(exits, (a, b) => b.at - a.at > SECOND || starts.some((at) => at > a.at && at <= b.at)).map(
      (run) => run.find((one) => reasonOf(one) !== null) ?? run.at(-1)!,
    ),
    /** The node's first record after the outage had begun. */
    next: timeline.nextLife(outage.node, outage.from + IN_FLIGHT_MS),
  };
}

const isExit = (one: Symptom) => one.type === 'own' && EXITS.has(one.report.kind);

/** The start of a process that ran but did not work. It describes the outage if it still runs, or ran for most of the time. */
function faultyStart(timeline: Timeline, { node, from, to, starts, symptoms, lags }: Outage): number | undefined {
  const { life, contacts } = timeline.node(node);
  return starts.find((start, index) => {
    const next = starts[index + 1] ?? Infinity;
    const end = Math.min(between(symptoms, start, next).find(isExit)?.at ?? next - BRIEF_MS, to ?? Infinity);
    const settled = start + SETTLING_MS;
    const seenAt = Math.max(...[life, contacts].map((signs) => between(signs, settled, end).at(-1)?.at ?? 0));
    const hasFailed =
      lags.some(({ isProved, until }) => isProved && (until ?? Infinity) > settled) ||
      between(symptoms, settled, seenAt).some((one) => !isExit(one));
    return seenAt > 0 && hasFailed && (to === null ? end === Infinity : seenAt - start > (to - from) / 2);
  });
}

/** The catalogue's entry for the report's message, unless it only describes a symptom. */
export function reasonOf({ message, release }: Report): Cause | null {
  const cause = causeOf(message, release);
  return cause?.isSymptom === true ? null : cause;
}

/** Whether only the complaints of other nodes show the outage. They prove no more than that the node is unreachable at one address. */
export const isOnlyHeardOf = (timeline: Timeline, { node, from, symptoms, complaints }: Outage): boolean =>
  complaints.length === symptoms.length && !timeline.hasLog(node) && exitAt(timeline, node, from) === undefined;

/** Says that the node may be back if the complaints about it have stopped. Nodes repeat their complaints every minute. */
export function mayBeBack({ timeline, outage, complaints, isOpen }: Case): Text | null {
  const last = complaints.at(-1)?.seen.at ?? Infinity;
  const hasLapsed = timeline.at - last > REPORT_HOLDS_MS && !complaints.some(({ isStanding }) => isStanding);
  return isOpen && hasLapsed && isOnlyHeardOf(timeline, outage) ? CAUSES.mayBeBack({ time: timeValue(last) }) : null;
}

/** Reports the node's last start after a time. A start does not yet prove a recovery. */
export function afterwards({ outage, isOpen, node }: Case, after: number): Text | null {
  const start = outage.starts.findLast((at) => at > after);
  return start === undefined ? null : CAUSES[isOpen ? 'noWorkYet' : 'startedAgain']({ node, time: timeValue(start) });
}
