import { runsNode } from '#trace/record/containerEvent.ts';
import { EXITS } from '#trace/record/nodeEvents.ts';
import { starvingCut } from '../reach/cuts.ts';
import { containersOf } from '../signals/containers.ts';
import {
  APART_MS,
  BRIEF_MS,
  IN_FLIGHT_MS,
  NOTICE_MS,
  STALL_MS,
  STARTUP_MS,
  STOPPING_MS,
} from '../signals/durations.ts';
import type { ProbeFailure } from '../signals/probeFailures.ts';
import type { Report } from '../signals/reports.ts';
import { between, endOf, firstAfter, indexAfter, lastUntil } from '../signals/time.ts';
import { type NodeHistory, STARTING_MS, type Timeline, type Work } from '../signals/timeline.ts';
import { isChannelStop, isRetirement, stoppedUntil } from './channelStops.ts';
import { WORKS_WHILE_EXITING_MS } from './exitDurations.ts';
import { isOnlyProbed, type OutageSignal, probeFailuresIn, splitByType } from './outageSignal.ts';

/** A contact in a log ends an outage only if no signal follows within this time. */
const LOGGED_CONTACT_HOLD_MS = APART_MS;
/** After a crash, a contact must hold for longer, because the node may crash again when the first request arrives. */
const CRASH_HOLD_MS = STALL_MS;
/** A probe's success ends an outage only if no signal follows within this time. */
const PROBE_HOLD_MS = STALL_MS;
/** A search for a successful call is a query of the store, so shorter gaps between signals are not searched. */
const MIN_SEARCHED_GAP_MS = STOPPING_MS;
/** Gossip would have reported a peer that was away for this long. */
const GOSSIP_WOULD_NOTICE_MS = NOTICE_MS + STALL_MS;

/** The proof that a node works again. */
export interface Recovery {
  readonly at: number;
  /** The block that the node wrote or committed. Null if the proof is not a block. */
  readonly work: Work | null;
  /** A signal up to this time counts as a relapse within the same outage. */
  readonly holdsAt: number;
  /** The outage ends without a proof: the node is no longer needed, FTL stopped asking it, or its new process was paused. */
  readonly isUnproved?: true;
}

/** What the rules know about the failure from which a node may have recovered. */
interface Facts {
  readonly timeline: Timeline;
  readonly node: NodeHistory;
  readonly signals: readonly OutageSignal[];
  /** The failures that the node logged itself. */
  readonly own: readonly Report[];
  /** The failure of `--probe` that ends last. */
  readonly lastProbe: ProbeFailure | undefined;
  /** Only what happens after this time can prove a recovery. Infinity while the failure is known to last. */
  readonly failedUntil: number;
  readonly nextSignalAt: number;
}

/**
 * The first proof of recovery after the signals; null if there is none. A start is not a proof, because the new process may fail too.
 *
 * @param nextSignalAt the time of the node's first signal after `signals`
 */
export function recoveryOf(
  timeline: Timeline,
  node: NodeHistory,
  signals: readonly OutageSignal[],
  nextSignalAt = Infinity,
): Recovery | null {
  const facts = factsOf(timeline, node, signals, nextSignalAt);
  return byRetirement(facts) ?? (facts.failedUntil === Infinity ? null : (byProbe(facts) ?? byActivity(facts)));
}

/**
 * A subset of the signals that gives the same recovery as all of them, if the node reported any itself: the first signal, every lag, and
 * the last signal of each category. A crash loop has thousands of signals.
 */
export function decidingSignals(signals: readonly OutageSignal[]): OutageSignal[] {
  const last = new Map(signals.map((one) => [categoryOf(one), one]));
  return signals.filter((one, index) => index === 0 || one.type === 'lag' || last.get(categoryOf(one)) === one);
}

const categoryOf = (signal: OutageSignal): string =>
  signal.type === 'own' ? `${signal.report.kind} ${isChannelStop(signal.report)}` : signal.type;

const isExit = ({ kind }: Report): boolean => EXITS.has(kind);

/** Whether the node logged a fault that its process survives, such as a full disk. A node that responds may still have that fault. */
const hasLastingFault = ({ own }: Facts): boolean => !own.every(isExit);

function factsOf(timeline: Timeline, node: NodeHistory, signals: readonly OutageSignal[], nextSignalAt: number): Facts {
  const { own, lags } = splitByType(signals);
  const [lastProbe] = probeFailuresIn(signals).toSorted((a, b) => endOf(b) - endOf(a) || b.from - a.from);
  const channelStop = own.findLast(isChannelStop);
  // A lag or a channel's stop counts until 1 ms before its end, so that the block which ends it can prove the recovery.
  const failedUntil = [
    lastProbe === undefined ? 0 : endOf(lastProbe),
    ...lags.filter(({ isProved }) => isProved).map(({ until }) => (until ?? Infinity) - 1),
    ...own.filter(isExit).map((exit) => exitedAt(node, exit)),
    channelStop === undefined ? 0 : stoppedUntil(timeline, channelStop) - 1,
  ].reduce((a, b) => Math.max(a, b), signals.at(-1)!.at);
  return { timeline, node, signals, own, lastProbe, failedUntil, nextSignalAt };
}

/**
 * The time by which the process had ended. After a signal to stop, a node may first finish its calls and blocks, which does not mean
 * that it has recovered. A log that goes on for longer than a restart takes belongs to a new process, whose start was not collected.
 */
function exitedAt({ starts, life }: NodeHistory, { kind, at }: Report): number {
  const start = firstAfter(starts, at)?.at ?? Infinity;
  const until = Math.min(start - STARTING_MS, at + STARTUP_MS + STALL_MS);
  const lastAt = kind === 'stopped' ? Math.max(at, lastUntil(life, until)?.at ?? at) : at;
  return Math.min(start, (lastAt - at > STARTUP_MS ? at : lastAt) + WORKS_WHILE_EXITING_MS);
}

/** An orderer whose channel had stopped was removed from its channels and shut down, so it will never work again. */
function byRetirement({ timeline, node, own }: Facts): Recovery | null {
  const stop = own.findLast(isChannelStop);
  const isLastProcess = stop !== undefined && firstAfter(node.starts, stop.at + BRIEF_MS) === undefined;
  const later = isLastProcess ? timeline.reportsBy(node.id, stop.at) : [];
  const at = later.find((report) => isRetirement(timeline, report))?.at;
  return at === undefined ? null : { at, work: null, holdsAt: at, isUnproved: true };
}

/** The failure of `--probe` was the last to end, because the node answered again or because FTL stopped asking. */
function byProbe(facts: Facts): Recovery | null {
  const { signals, lastProbe, failedUntil: at } = facts;
  if (lastProbe?.to !== at) {
    return null;
  }
  const recovery = { at, work: null, holdsAt: at + PROBE_HOLD_MS };
  if (lastProbe.isMended) {
    return hasLastingFault(facts) ? null : recovery;
  }
  // FTL only stopped asking, so any other signal needs its own proof.
  return isOnlyProbed(signals) ? { ...recovery, isUnproved: true } : null;
}

/** The node's next block, or a contact that held before that block. A restart before a pause, or a successful call, may come earlier. */
function byActivity(facts: Facts): Recovery | null {
  const [block, contact] = [byBlock(facts), byContact(facts)];
  const first = contact === null || (block !== null && block.at <= contact.holdsAt) ? block : contact;
  return (
    byRestartBeforePause(facts, first?.holdsAt ?? Infinity) ?? bySuccessfulCall(facts, first?.at ?? Infinity) ?? first
  );
}

/** The node wrote or committed a block. */
function byBlock({ node, failedUntil }: Facts): Recovery | null {
  const work = firstAfter(node.work, failedUntil);
  return work === undefined ? null : { at: work.at, work, holdsAt: work.at };
}

/** Another node or a probe reached the node, and the node lacked no block. This is the usual proof in an idle network. */
function byContact(facts: Facts): Recovery | null {
  const { timeline, node, signals, own, failedUntil } = facts;
  // A contact in a Go node's log only shows that the node responds, so it does not end a lasting fault.
  const contact = hasLastingFault(facts)
    ? node.contacts.slice(indexAfter(node.contacts, failedUntil)).find(({ source }) => source !== 'log')
    : firstAfter(node.contacts, failedUntil);
  if (contact === undefined) {
    return null;
  }
  const hasCrashed = own.some((report) => isExit(report) && report.kind !== 'stopped');
  const holdsAt = contact.at + (hasCrashed ? CRASH_HOLD_MS : contact.source === 'log' ? LOGGED_CONTACT_HOLD_MS : 0);
  // Missing blocks do not count against a node that is cut off, because it cannot get them however well it works.
  const isBehind = lacksBlock(timeline, node, signals[0]!.at, holdsAt) && !starvingCut(timeline, node.id, holdsAt);
  return holdsAt > timeline.at || isBehind ? null : { at: contact.at, work: null, holdsAt };
}

/** Whether the node's log continues after `from`, and shows that the node lacks a block that had been ordered by `until`. */
function lacksBlock(timeline: Timeline, node: NodeHistory, from: number, until: number): boolean {
  // The log of a replaced pod is gone, so the collected log may begin later.
  const logHasBegun = lastUntil(node.life, until) !== undefined;
  const isFollowed = timeline.isFollowedAt(from) && node.work.length > 0;
  const logContinues = isFollowed || firstAfter(node.life, from + IN_FLIGHT_MS) !== undefined;
  if (!logHasBegun || !logContinues) {
    return false;
  }
  const since = lastUntil(node.work, until)?.at ?? from;
  return [...node.channels].some((channel) =>
    between(timeline.blocks(channel), since, until).some(({ times }) => (times.get(node.id) ?? Infinity) > until),
  );
}

/**
 * The node restarted, and its container was paused before the new process could prove that it works. The pause is a separate outage, so
 * this outage ends at the restart.
 */
function byRestartBeforePause(facts: Facts, otherProofAt: number): Recovery | null {
  const { timeline, node, signals, own, failedUntil, nextSignalAt } = facts;
  const { pauses } = containersOf(timeline);
  const pause = pauses.find((one) => one.node === node.id && runsNode(one) && one.at > failedUntil);
  if (pause === undefined || pause.at >= Math.min(otherProofAt, nextSignalAt + APART_MS) || hasLastingFault(facts)) {
    return null;
  }
  const start = between(node.starts, (own.at(-1) ?? signals[0]!).at, pause.at).at(-1);
  if (start === undefined) {
    return null;
  }
  const at = Math.max(start.at, failedUntil);
  return { at, work: null, holdsAt: at, isUnproved: true };
}

/** The node responded to a transaction or a query. This is the proof for a node whose own log has ended or is not collected. */
function bySuccessfulCall(facts: Facts, otherProofAt: number): Recovery | null {
  const { timeline, node, signals, failedUntil: after, nextSignalAt } = facts;
  const logContinues = firstAfter(node.life, after) !== undefined;
  if (logContinues || Math.min(nextSignalAt, otherProofAt) - after <= MIN_SEARCHED_GAP_MS) {
    return null;
  }
  // If gossip never missed the peer, any success is proof enough. At level info, a gateway does not log which peers responded.
  const onlyCallsFailed =
    timeline.isPeer(node.id) &&
    signals.every((one) => one.type === 'failed_contact' && one.isOfCall) &&
    Math.min(nextSignalAt, timeline.at) - after > GOSSIP_WOULD_NOTICE_MS;
  const at = timeline.evidence.firstSuccess(
    onlyCallsFailed ? { after } : { after, participant: node.id, hasResponded: true },
  );
  return at !== null && at < otherProofAt ? { at, work: null, holdsAt: at } : null;
}
