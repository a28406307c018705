import { SECOND_MS } from '#base/timeUnits.ts';
import { EXITS } from '#trace/record/nodeEvents.ts';
import type { IncidentKind } from '../../basics/kinds.ts';
import { type Cause, causeOf } from '../../causes/findCause.ts';
import type { Outage } from '../../outages/outage.ts';
import type { OutageSignal } from '../../outages/outageSignal.ts';
import { type Exit, exitAt } from '../../signals/containers.ts';
import { BRIEF_MS, IN_FLIGHT_MS, NOTICE_MS, SETTLING_MS } from '../../signals/durations.ts';
import { isCrash, type Report } from '../../signals/reports.ts';
import { between, runsOf } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';

/** What a state is based on, from the least direct evidence to the most direct. */
export const BASES = ['failed_contacts', 'blocks', 'silence', 'process', 'own_failure', 'own_reason'] as const;

type Said = Pick<Report, 'node' | 'message'>;

/** What the records show of a node during its outage. */
export type OutageState = {
  readonly kind: IncidentKind;
  readonly basis: (typeof BASES)[number];
  /** The node's own reports that show this state. */
  readonly reports?: readonly Report[];
  readonly relapses?: number;
  /** A later process failed for another reason, so this fault is only mentioned. */
  readonly isOutdated?: boolean;
  /** A broken network would leave the same records. */
  readonly isAmbiguous?: boolean;
} & (
  | { readonly name: 'fault' | 'crashed' | 'not_starting' | 'channel_stopped'; readonly reports: readonly Report[] }
  | { readonly name: 'exited'; readonly stop: Report | undefined; readonly exit: Exit | undefined }
  | { readonly name: 'refusing'; readonly at: number }
  | { readonly name: 'resumed'; readonly until: number }
  | { readonly name: 'calling_in_vain'; readonly called: readonly string[]; readonly said: Said; readonly at: number }
  | { readonly name: 'behind'; readonly cause: Cause | null; readonly said: Said | undefined }
  | { readonly name: 'timing_out' | 'probed_behind' | 'unreachable' }
);

/** An outage, with the facts that all its possible states need. */
export type Case = ReturnType<typeof caseOf>;

export interface OutageFact extends Omit<Case, 'timeline'> {
  readonly state: OutageState;
  /** Other faults that the node reported, because one fault often leads to the next. */
  readonly earlier: readonly OutageState[];
  readonly wasLeader: boolean;
}

export function caseOf(timeline: Timeline, outage: Outage) {
  const { own, starts } = outage;
  const exits = own.filter((one) => isCrash(one) || causeOf(one.message)?.incident === 'node_not_starting');
  return {
    timeline,
    outage,
    runningSince: faultyStart(timeline, outage),
    // Count lines within a second of each other as one crash, because one crash may write several lines.
    crashes: runsOf(exits, (a, b) => b.at - a.at > SECOND_MS || starts.some((at) => at > a.at && at <= b.at)).map(
      (run) => run.find((one) => reasonOf(one) !== null) ?? run.at(-1)!,
    ),
    /** The node's first record after the outage had begun. */
    next: timeline.nextLife(outage.node, outage.from + IN_FLIGHT_MS),
  };
}

export const isRefusedBlocks = ({ says }: Report) => says.has('blocks_denied') || says.has('service_unavailable');

const isExit = (one: OutageSignal) => one.type === 'own' && EXITS.has(one.report.kind);

/**
 * The start of a process that ran but did not work. It describes the outage if it still runs, or ran for most of the time. A process that
 * worked within `NOTICE_MS` only waited for other nodes, whose last attempt to reach the old process may take 20 s to fail.
 */
function faultyStart(timeline: Timeline, { node, from, to, starts, signals, lags }: Outage): number | undefined {
  const { life, contacts } = timeline.node(node);
  return starts.find((start, index) => {
    const next = starts[index + 1] ?? Infinity;
    const end = Math.min(between(signals, start, next).find(isExit)?.at ?? next - BRIEF_MS, to ?? Infinity);
    // A peer that the orderers have answered with a refusal is past its start.
    const refused = timeline.reportsBy(node, start, start + SETTLING_MS).find(isRefusedBlocks);
    const settled = to === null && refused !== undefined ? refused.at : start + SETTLING_MS;
    const seenAt = Math.max(...[life, contacts].map((signs) => between(signs, settled, end).at(-1)?.at ?? 0));
    const hasFailed =
      lags.some(({ isProved, until }) => isProved && (until ?? Infinity) > settled) ||
      between(signals, settled, seenAt).some((one) => !isExit(one));
    return (
      seenAt > 0 &&
      hasFailed &&
      (to === null ? end === Infinity : seenAt - start > Math.max(NOTICE_MS, (to - from) / 2))
    );
  });
}

/** The catalogue's entry for the report's message, unless it only describes a symptom. */
export function reasonOf({ message, release }: Report): Cause | null {
  const cause = causeOf(message, release);
  return cause?.isSymptom === true ? null : cause;
}

/** Whether only the failed contacts of other nodes show the outage. They prove no more than that the node is unreachable at one address. */
export const isOnlyHeardOf = (timeline: Timeline, { node, from, signals, failedContacts }: Outage): boolean =>
  failedContacts.length === signals.length && !timeline.hasLog(node) && exitAt(timeline, node, from) === undefined;
