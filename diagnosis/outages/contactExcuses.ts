import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { runsNode } from '#trace/record/containerEvent.ts';
import { wereCut } from '../reach/cuts.ts';
import { consentersOf, wasRemoved } from '../signals/consenters.ts';
import { containersOf } from '../signals/containers.ts';
import { APART_MS, BRIEF_MS, SETTLING_MS } from '../signals/durations.ts';
import { isOfLostProcess } from '../signals/failures.ts';
import { lagsOf } from '../signals/lags.ts';
import { probeFailuresOf } from '../signals/probeFailures.ts';
import { between, firstAfter, isWithin } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { LOGS_WHILE_EXITING_MS } from './exitDurations.ts';
import type { FailedContact } from './outageSignal.ts';

/** A node that resumes after a freeze reports its expired timers within this time. */
const RESUMING_MS = SECOND_MS;
/** This many blocks right after a silence show that a node is catching up. */
const MIN_CATCH_UP_BLOCKS = 3;
/** A record up to this long before a failed contact counts as simultaneous with it. */
const SIMULTANEOUS_MS = 0.1 * SECOND_MS;
/** A consenter's record of a block may be dated this long before the block. */
const BLOCK_TIME_MARGIN_MS = SECOND_MS;
/** A peer logs every minute that it refuses a certificate, so a refusal that is older than this has ended. */
const REFUSAL_HOLDS_MS = 2 * MINUTE_MS;

/** The reasons why a failed contact says nothing about the node that was called. One reason is enough. */
const EXCUSES: readonly ((timeline: Timeline, contact: FailedContact) => boolean)[] = [
  isAboutItself,
  isAboutRemovedOrderer,
  isAcrossCut,
  reporterWasFrozen,
  showsLife,
  refusesReporter,
  orderedWithoutReporter,
];

export const isExcused = (timeline: Timeline, contact: FailedContact): boolean =>
  EXCUSES.some((applies) => applies(timeline, contact));

/** A leader that steps down reports that it has lost its leader, which is itself. */
function isAboutItself(_: Timeline, { node, by }: FailedContact): boolean {
  return node === by;
}

/** Nodes may keep calling an orderer that a configuration update has removed. */
function isAboutRemovedOrderer(timeline: Timeline, { node, at }: FailedContact): boolean {
  return wasRemoved(timeline, node, at);
}

/** The link between the two nodes was cut. Missed heartbeats in Go's logs are kept, because they are the first sign of a cut. */
function isAcrossCut(timeline: Timeline, { node, by, seen, failure, source }: FailedContact): boolean {
  const isFirstSignOfCut = failure === 'inactive' && source === 'log' && timeline.hasLog(node);
  return !isFirstSignOfCut && wereCut(timeline, [node, by], seen.at);
}

/** A node that resumes after a freeze finds that all its timers have expired. It reports the others as inactive, and then catches up. */
function reporterWasFrozen(timeline: Timeline, { by, failure, seen: { at } }: FailedContact): boolean {
  if (failure !== 'inactive') {
    return false;
  }
  const reporter = timeline.node(by);
  const wasSilent = between(reporter.life, at - SETTLING_MS, at - RESUMING_MS).length === 0;
  const catchesUp = between(reporter.work, at - RESUMING_MS, at + APART_MS).length >= MIN_CATCH_UP_BLOCKS;
  const endsLag = lagsOf(timeline, reporter).some(
    ({ first, until }) => until !== null && first.at < at && Math.abs(until - at) < APART_MS,
  );
  return (wasSilent && (catchesUp || wasSeenFrozen(timeline, by, at - APART_MS))) || endsLag;
}

/** An idle network has no blocks to catch up on, so only `--probe`, the operations port and the platform show a freeze. */
function wasSeenFrozen(timeline: Timeline, id: string, at: number): boolean {
  const lastHealthCheck = () =>
    timeline.reports.findLast((one) => one.at <= at && one.node === id && one.kind === 'not_answering');
  return (
    probeFailuresOf(timeline).some((one) => one.node === id && one.failure === 'silent' && isWithin(at, one)) ||
    lastHealthCheck()?.isEnd === false ||
    containersOf(timeline).pauses.some((one) => one.node === id && runsNode(one) && isWithin(at, one))
  );
}

/**
 * The node's own log shows that its process was running, as when a connection stays broken after a restart. Any later record of the same
 * process refutes that the process was gone. Only a prompt record refutes a timeout, because a frozen process also logs again later.
 */
function showsLife(timeline: Timeline, { node, at, failure }: FailedContact): boolean {
  const next = timeline.nextLife(node, at - SIMULTANEOUS_MS);
  if (next === null || next.isStart) {
    return false;
  }
  // If only a restart follows these records, the process wrote them while it exited. They then refute only missed heartbeats.
  const afterExit = timeline.nextLife(node, at + LOGS_WHILE_EXITING_MS);
  const wasExiting = afterExit?.isStart === true && afterExit.at - at > BRIEF_MS && failure !== 'inactive';
  return !wasExiting && (isOfLostProcess(failure) || next.at - at < BRIEF_MS);
}

/** A peer does not respond to a peer whose certificate it refuses. */
function refusesReporter(timeline: Timeline, { node, at, by, failure }: FailedContact): boolean {
  const recent = failure === 'silent' ? timeline.reportsBy(node, at - REFUSAL_HOLDS_MS, at) : [];
  return recent.some(({ other, isEnd, says }) => other === by && !isEnd && says.has('identity_refused'));
}

/**
 * A BFT consenter that is cut off reports all others as missing, and Go consenters log nothing while they wait for it. A reported node has
 * not failed if the same process then helps to make the next block and the reporter does not.
 */
function orderedWithoutReporter(timeline: Timeline, contact: FailedContact): boolean {
  const { node, by, channel, source, holdsUntilSuccess, seen } = contact;
  const isOfBft = source === 'node' && holdsUntilSuccess && channel !== null && consentersOf(timeline, channel).isBft;
  const block = isOfBft ? firstAfter(timeline.blocks(channel), seen.at) : undefined;
  if (block === undefined) {
    return false;
  }
  const tookPart = (id: string) => (block.times.get(id) ?? Infinity) <= block.at + BRIEF_MS;
  return tookPart(node) && !tookPart(by) && timeline.ranThrough(node, seen.at, block.at - BLOCK_TIME_MARGIN_MS);
}
