import { isNewFault } from '../reach/matrix.ts';
import { BACKOFF_MS, REPORT_HOLDS_MS } from '../signals/durations.ts';
import { isOfLostProcess } from '../signals/failures.ts';
import { isCrash } from '../signals/reports.ts';
import { between, firstAfter } from '../signals/time.ts';
import type { NodeHistory, Timeline } from '../signals/timeline.ts';
import { WORKS_WHILE_EXITING_MS } from './exitDurations.ts';
import { judgeOutage } from './judgeOutage.ts';
import type { Outage } from './outage.ts';
import type { OutageSignal } from './outageSignal.ts';
import { decidingSignals, recoveryOf } from './recovery.ts';

/** Beyond this many signals, only the latest of consecutive failed contacts is kept, because a long outage only repeats them. */
const MAX_SIGNALS = 200;

/** Consecutive signals of one node that may be one outage. */
interface Run {
  readonly signals: OutageSignal[];
  /** The signals on which the recovery depends. The recovery is computed again for each new signal, so this list must stay short. */
  deciding: OutageSignal[];
}

/** @param signals of this node, sorted by time */
export function splitIntoOutages(timeline: Timeline, node: NodeHistory, signals: readonly OutageSignal[]): Outage[] {
  const outages: Outage[] = [];
  const close = (run: Run): void => {
    const outage = judgeOutage(timeline, run.signals, recoveryOf(timeline, node, run.signals));
    if (outage !== null) {
      outages.push(outage);
    }
  };
  let open: Run | null = null;
  for (const signal of signals) {
    if (open !== null && endsBefore(timeline, node, open, signal)) {
      close(open);
      open = null;
    }
    if (open !== null) {
      append(open, signal);
    } else if (!isLeftOver(node, outages.at(-1), signal)) {
      open = { signals: [signal], deciding: [signal] };
    }
  }
  if (open !== null) {
    close(open);
  }
  return outages;
}

function append(run: Run, signal: OutageSignal): void {
  if (signal.type === 'failed_contact' && run.signals.length >= MAX_SIGNALS && endsWithRepetition(run)) {
    run.signals.pop();
    run.deciding.pop();
  }
  run.signals.push(signal);
  run.deciding.push(signal);
  if (signal.type === 'own') {
    run.deciding = decidingSignals(run.deciding);
  }
}

/** The first contact that failed in a new way stays, because an incident states its time. */
function endsWithRepetition({ signals }: Run): boolean {
  const last = signals.at(-1)!;
  const isAlike = (one: OutageSignal) =>
    one.type === 'failed_contact' && last.type === 'failed_contact' && one.failure === last.failure;
  return last.type === 'failed_contact' && signals.find(isAlike) !== last;
}

/** A run ends when the node has recovered. It also ends if it proves no outage and the next signal is unrelated to it. */
function endsBefore(timeline: Timeline, node: NodeHistory, run: Run, next: OutageSignal): boolean {
  const recovery = recoveryOf(timeline, node, run.deciding, next.at);
  const hasLapsed =
    isUnrelated(node, run.signals.at(-1)!, next) &&
    // A crash proves an outage by itself, so the many signals of a crash loop need not be judged again.
    !run.deciding.some((one) => one.type === 'own' && isCrash(one.report)) &&
    judgeOutage(timeline, run.signals, recovery) === null;
  return hasLapsed || (recovery !== null && recovery.holdsAt < next.at);
}

/** Nodes repeat a report while its problem lasts. Without the node's log, a change in how the contacts fail also shows a new fault. */
function isUnrelated(node: NodeHistory, last: OutageSignal, next: OutageSignal): boolean {
  const failsDifferently = last.type === 'failed_contact' && next.type === 'failed_contact' && isNewFault(last, next);
  return next.at - last.at > REPORT_HOLDS_MS || (node.life.length === 0 && failsDifferently);
}

/** Whether a failed contact is left over from the previous outage, because the reporter still uses the old, broken connection. */
function isLeftOver(node: NodeHistory, previous: Outage | undefined, signal: OutageSignal): boolean {
  if (signal.type !== 'failed_contact' || previous?.to == null) {
    return false;
  }
  const { at, by, failure, holdsUntilSuccess } = signal;
  if (at - previous.to > BACKOFF_MS || !isOfLostProcess(failure) || holdsUntilSuccess) {
    return false;
  }
  // A node that was only silent never refused a connection, so a refusal after such an outage is new.
  const wasOnlySilent = previous.signals.every((one) => one.type === 'failed_contact' && !isOfLostProcess(one.failure));
  // If the node's log continues, the rule `showsLife` has already dropped the contacts that are left over.
  const logContinues = firstAfter(node.life, previous.from + WORKS_WHILE_EXITING_MS) !== undefined;
  const hasReconnected = between(node.contacts, previous.from, at).some((contact) => contact.by === by);
  return !(failure === 'refused' && wasOnlySilent) && !logContinues && !hasReconnected;
}
