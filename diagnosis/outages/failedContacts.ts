import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { failedCallsOf } from '../reach/matrix.ts';
import { APART_MS, BRIEF_MS, STARTUP_MS } from '../signals/durations.ts';
import { isOfLostProcess } from '../signals/failures.ts';
import type { LeaderView, Report } from '../signals/reports.ts';
import { seenAt, seenIn } from '../signals/seen.ts';
import { termBefore } from '../signals/terms.ts';
import { between, lastUntil } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { isExcused } from './contactExcuses.ts';
import { CONNECTION_FAILURES, isCensorship, isRequestTimeout } from './eventKinds.ts';
import { type FailedContact, SIGNAL_TEXTS } from './outageSignal.ts';

/** A silence is dated this long after the node's last record, so that this record does not count as a sign of life during the silence. */
const AFTER_LAST_RECORD_MS = 0.2 * SECOND_MS;
/** A follower's loss of its leader is dated back only to a term that ended less than this long ago. */
const MAX_BACKDATING_MS = MINUTE_MS;

/** The times when one node could not reach another, except for failures that say nothing about the node that was called. */
export const failedContactsOf = (timeline: Timeline): FailedContact[] =>
  [...fromReports(timeline), ...fromLostLeaders(timeline), ...fromGatewayCalls(timeline)]
    .filter((contact) => !isExcused(timeline, contact))
    .map((contact) => (isEarly(timeline, contact) ? Object.assign(contact, { isEarly: true }) : contact));

/** Whether the reporter has just started, and nothing shows that the node has run since. Nodes of a network start in any order. */
function isEarly(timeline: Timeline, { node, at, by, source }: FailedContact): boolean {
  const start = timeline.lastStart(by, at);
  // FTL's own nodes say so themselves if the other node has never responded.
  if (at - start > STARTUP_MS || source === 'node') {
    return false;
  }
  const { life, contacts } = timeline.node(node);
  return between(life, start, at).length === 0 && between(contacts, start, at).length === 0;
}

/** What a report says about the node that was not reached. */
type Unreached = Omit<FailedContact, 'type' | 'by' | 'channel' | 'source' | 'seen'>;

function* fromReports(timeline: Timeline): Generator<FailedContact> {
  const knownNodes = new Set([
    ...timeline.evidence.network.nodes.map(({ id }) => id),
    ...timeline.reports.flatMap(({ kind, other }) => (kind === 'handshake_failed' ? [] : (other ?? []))),
  ]);
  for (const report of timeline.reports.filter(({ isEnd, source }) => !isEnd && source !== 'probe')) {
    const { node: by, channel, source } = report;
    const unreached =
      silentBftLeader(timeline, report) ??
      withholdingOrderer(timeline, report) ??
      unreachableNode(timeline, report, knownNodes);
    if (unreached !== null) {
      yield { type: 'failed_contact', by, channel, source, seen: seenIn(report), ...unreached };
    }
  }
}

/** A BFT follower has missed the heartbeats of its leader. */
function silentBftLeader(timeline: Timeline, report: Report): Unreached | null {
  const { kind, says, channel, leaderSeat } = report;
  if (kind !== 'no_leader' || !says.has('heartbeat_timeout') || leaderSeat === null || channel === null) {
    return null;
  }
  const leader = timeline.names.ofSeat(channel, leaderSeat);
  const at = silentSince(timeline, leader, report);
  // Do not blame the leader after a request timeout, because it then stops its heartbeats on purpose.
  const isOnPurpose = between(timeline.reports, at - APART_MS, at + APART_MS).some(isRequestTimeout);
  return isOnPurpose ? null : { node: leader, at, failure: 'inactive' };
}

/** A peer gets no blocks from its orderer, which may be frozen. */
function withholdingOrderer(timeline: Timeline, report: Report): Unreached | null {
  const { at, node: peer, other: orderer, channel } = report;
  if (orderer === null || !isCensorship(report)) {
    return null;
  }
  // An orderer that had the block which the peer lacked was working, so the report is not the start of an outage that may follow.
  const latestBlock = lastUntil(timeline.blocks(channel ?? ''), at - BRIEF_MS);
  const hadBlock = (id: string) => (latestBlock?.times.get(id) ?? Infinity) <= at;
  return hadBlock(orderer) && !hadBlock(peer) ? null : { node: orderer, at, failure: 'silent' };
}

/** A connection of Raft, BFT, gossip or block delivery has failed. A node that refused the reporter's identity was reached. */
function unreachableNode(timeline: Timeline, report: Report, knownNodes: ReadonlySet<string>): Unreached | null {
  const { kind, other, says, source } = report;
  const failure = report.failure ?? (source === 'node' ? 'silent' : null);
  if (other === null || failure === null || !CONNECTION_FAILURES.has(kind) || says.has('identity_refused')) {
    return null;
  }
  // A handshake error contains the IP address that a name resolved to. Unless that address is already known, it would become a second node.
  if (kind === 'handshake_failed' && (failure !== 'silent' || !knownNodes.has(other))) {
    return null;
  }
  return {
    node: other,
    at: silentSince(timeline, other, report),
    failure,
    holdsUntilSuccess: source === 'node' ? kind === 'consenter_unreachable' : isFailedStepOfLeader(timeline, report),
    isEarly: says.has('never_responded'),
    isOfStream: says.has('stream_ended'),
  };
}

/** Whether a Raft leader failed to send a `Step` request to a follower. */
const isFailedStepOfLeader = ({ views }: Timeline, { at, node, channel, says }: Report): boolean =>
  says.has('step_failed') &&
  views.findLast((view) => view.at <= at && view.orderer === node && view.channel === channel)?.leader === node;

/**
 * Dates a timeout back to the start of the wait, because missing heartbeats are reported long after the last heartbeat. If the node logged
 * in the second half of the wait, this is the time of that record, so that the rule `showsLife` excuses the report.
 */
function silentSince(timeline: Timeline, node: string, { at, waitedMs }: Report): number {
  if (waitedMs === null) {
    return at;
  }
  const lastRecordAt = timeline.lastLife(node, at);
  const loggedInSecondHalf = lastRecordAt > at - waitedMs / 2;
  return loggedInSecondHalf ? lastRecordAt : Math.round(Math.max(at - waitedMs, lastRecordAt + AFTER_LAST_RECORD_MS));
}

/** An orderer that had a leader has none any more. */
function* fromLostLeaders(timeline: Timeline): Generator<FailedContact> {
  const leaders = new Map<string, string | null>();
  for (const view of timeline.views) {
    const { at, orderer: by, channel, leader, record } = view;
    const key = `${channel}\0${by}`;
    const former = leaders.get(key) ?? null;
    leaders.set(key, leader);
    if (leader === null && former !== null) {
      yield {
        type: 'failed_contact',
        at: leaderSilentSince(timeline, former, view),
        node: former,
        by,
        channel,
        failure: 'inactive',
        source: 'log',
        seen: seenAt(at, by, SIGNAL_TEXTS.lostLeader({ node: { node: by }, leader: { node: former } }), record),
        isOfLostLeader: true,
      };
    }
  }
}

/** Dates the loss of a leader back to the end of its term, where the silence began, unless the leader worked until just now. */
function leaderSilentSince(timeline: Timeline, leader: string, { at, channel }: LeaderView): number {
  const termEnd = Date.parse(termBefore(timeline, channel, at)?.to ?? '');
  const lastRecordAt = timeline.lastLife(leader, at);
  const isBackdated = at - termEnd < MAX_BACKDATING_MS && at - lastRecordAt > BRIEF_MS;
  return isBackdated ? Math.min(at, Math.max(termEnd, lastRecordAt + AFTER_LAST_RECORD_MS)) : at;
}

/** A gateway's call found the process gone. A timeout does not show that. */
function* fromGatewayCalls(timeline: Timeline): Generator<FailedContact> {
  for (const call of failedCallsOf(timeline).filter(({ failure }) => isOfLostProcess(failure))) {
    const { at, node: by, other, failure, source } = call;
    yield {
      type: 'failed_contact',
      at,
      node: other!,
      by,
      channel: null,
      failure: failure!,
      source,
      seen: seenIn({ ...call, channel: null }),
      isOfCall: true,
    };
  }
}
