import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { runsNode } from '#trace/record/containerEvent.ts';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { causeOf } from '../causes/findCause.ts';
import { containersOf } from '../signals/containers.ts';
import { type Seen, seenAt, seenIn } from '../signals/seen.ts';
import { type Failure, isOfLostProcess } from '../signals/failures.ts';
import type { Report } from '../signals/reports.ts';
import { between, byTime, firstAfter, isWithin, lastUntil } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { tearDownsOf } from './tearDowns.ts';
import { consentersOf, wasRemoved } from '../signals/consenters.ts';
import { wereCut } from '../reach/cuts.ts';
import { failedCallsOf } from '../reach/matrix.ts';
import { termBefore } from '../signals/terms.ts';
import { backlogsOf, type Lag, lagsOf } from '../signals/lags.ts';
import { APART_MS, BRIEF_MS, SETTLING_MS, STARTUP_MS } from '../signals/durations.ts';
import { isRetirement } from './channelStops.ts';
import { type ProbeFailure, probeFailuresOf } from '../signals/probeFailures.ts';
import { isSilence } from '../signals/silences.ts';

const TEXTS = defineTexts('incident.symptom', {
  lostLeader: ['{node} lost its leader {leader}', '{node} 失去了领导者 {leader}'],
  late: [
    'Block {block} was ordered, and {node} did not add it to its ledger in time',
    '区块 {block} 已排序，但 {node} 未及时将其写入账本',
  ],
});

/** A report that another node could not reach this node. */
export interface Complaint extends Sign {
  readonly type: 'complaint';
  readonly by: string;
  readonly channel: string | null;
  readonly failure: Failure;
  readonly source: Report['source'];
  /** The other node has just started and has not reached this node yet, as happens in every start of a network. */
  readonly isEarly?: boolean;
  /**
   * A Raft leader calls twice a second and logs only the first failure, so the complaint holds until the leader reports success. FTL's
   * consenters do the same.
   */
  readonly isStanding?: boolean;
  /** The complaint is the error of a gateway's call for one transaction. */
  readonly isOfCall?: true;
  /** The complaint is about a stream between orderers that had already ended at some earlier time. */
  readonly isOfStream?: boolean;
  /** A follower only reported that it no longer has this node as its leader. */
  readonly isOfLostLeader?: true;
}

/** A sign that a node does not work. */
export type Symptom =
  | Complaint
  | (Sign & { readonly type: 'own' | 'probe'; readonly report: Report | ProbeFailure })
  | (Sign & { readonly type: 'lag'; readonly lag: Lag });
type Sign = { readonly at: number; readonly node: string; readonly seen: Seen };

export const byOrigin = (symptoms: readonly Symptom[]) => ({
  own: symptoms.flatMap((one) => (one.type === 'own' ? one.report : [])),
  probes: symptoms.flatMap((one) => (one.type === 'probe' ? one.report : [])),
  complaints: symptoms.filter((one) => one.type === 'complaint'),
  lags: symptoms.flatMap((one) => (one.type === 'lag' ? one.lag : [])),
});

/** The symptoms that come from `--probe`. Each has its own end. */
export const probeFailuresIn = (symptoms: readonly Symptom[]): ProbeFailure[] =>
  symptoms.flatMap((one) => ('report' in one && 'topic' in one.report ? one.report : []));

export const isOnlyProbed = (symptoms: readonly Symptom[]) =>
  symptoms.length > 0 && probeFailuresIn(symptoms).length === symptoms.length;

/** Whether only FTL's own requests show a fault: those of `--probe`, or those to the node's operations port. */
export const isOnlySeenByFtl = (symptoms: readonly Symptom[]): boolean =>
  isOnlyProbed(symptoms) || (symptoms.length > 0 && symptoms.every((one) => 'report' in one && isSilence(one.report)));

export const isOfLag = (one: Symptom): boolean =>
  one.type === 'lag' || ('report' in one && one.report.kind === 'behind');

/** Problems that stop a node from working. */
const OWN = new Set<NodeEventKind>([
  'panic',
  'start_failed',
  'stopped',
  'state_database_unreachable',
  'disk_full',
  'channel_stopped',
  'behind',
  'block_refused',
]);
const ABOUT_OTHERS = new Set<NodeEventKind>([
  'consenter_unreachable',
  'orderer_unreachable',
  'peer_unreachable',
  'handshake_failed',
]);
/** Events about requests. They prove that the node has started, whatever text the request or the chaincode has put in them. */
const OF_REQUESTS = new Set<NodeEventKind>(['request_refused', 'chaincode_unavailable', 'query_without_index']);

/** The symptoms of each node, sorted by time. */
export function symptomsOf(timeline: Timeline): Map<string, Symptom[]> {
  const probed = probeFailuresOf(timeline).filter(({ topic }) => topic === 'silence' || topic === 'height');
  const own = [...timeline.reports, ...probed]
    .filter((one) => !one.isEnd && (one.source === 'probe' || isOwnFailure(one)))
    .filter((one) => !isWaitAtStart(timeline, one) && !isRetirement(timeline, one))
    .filter((one) => !containersOf(timeline).handovers.some(({ refusals }) => refusals.includes(one)))
    .map((report): Symptom => {
      const { at, node, source } = report;
      return { type: source === 'probe' ? 'probe' : 'own', at, node, report, seen: seenIn(report) };
    });
  const complaints = [...reported(timeline), ...lostLeaders(timeline), ...failedCalls(timeline)]
    .filter((one) => !REFUTATIONS.some((refutes) => refutes(timeline, one)))
    .map((one) => (isEarly(timeline, one) ? Object.assign(one, { isEarly: true }) : one));
  const lags = timeline.nodes.flatMap((node) =>
    [...lagsOf(timeline, node), ...backlogsOf(timeline, node)].map((lag): Symptom => {
      const seen = seenAt(lag.first.at, null, TEXTS.late({ block: lag.first.number, node: { node: node.id } }));
      return { type: 'lag', at: seen.at, node: node.id, lag, seen };
    }),
  );
  const symptoms = [...own, ...complaints, ...lags].filter((one) => !isOfTearDown(timeline, one));
  return Map.groupBy(symptoms.toSorted(byTime), ({ node }) => node);
}

/** Whether the symptom is caused by a shutdown of the network. A node's own fault before or after the shutdown still counts. */
function isOfTearDown(timeline: Timeline, one: Symptom): boolean {
  const margin = one.type === 'own' && one.report.kind !== 'stopped' ? 0 : SETTLING_MS;
  return tearDownsOf(timeline).some((period) => isWithin(one.at, period, margin, margin));
}

/** Reasons why a complaint says nothing about the node that it names. */
const REFUTATIONS: readonly ((timeline: Timeline, complaint: Complaint) => boolean)[] = [
  (timeline, { node, by, at }) => node === by || wasRemoved(timeline, node, at),
  // Missed heartbeats in Go's logs are kept, because they are the first sign of a cut.
  (timeline, { node, by, seen, failure, source }) =>
    (failure !== 'inactive' || source !== 'log' || !timeline.hasLog(node)) && wereCut(timeline, [node, by], seen.at),
  hasThawed,
  showsLife,
  isIgnored,
  wentOnWithout,
];

const isOwnFailure = (one: Report): boolean =>
  OWN.has(one.kind) ||
  (!ABOUT_OTHERS.has(one.kind) && !OF_REQUESTS.has(one.kind) && causeOf(one.message)?.incident === 'node_not_starting');

/** A starting peer polls CouchDB's root URL until it responds, and does nothing else. If the peer continues, CouchDB has started. */
function isWaitAtStart(timeline: Timeline, { at, node, kind, says }: Report): boolean {
  if (kind !== 'state_database_unreachable' || !says.has('couchdb_root')) {
    return false;
  }
  const later = timeline.reportsBy(node, at, at + 10 * MINUTE_MS).filter((one) => !one.isEnd);
  const last = later.findLast((one) => one.kind === kind)?.at ?? at;
  // Also look under the peer's full name. Older peers log it only once they have started, and go by their file's name until then.
  const same = timeline.nodes.filter(({ id }) => id === node || id.replace(/^.*\//, '').startsWith(`${node}.`));
  const next = Math.min(...same.map(({ life }) => firstAfter(life, last)?.at ?? Infinity));
  const failures = later.filter((one) => OWN.has(one.kind) && one.kind !== kind && one.kind !== 'stopped');
  return next < Infinity && failures.every((one) => one.at > next + SECOND_MS);
}

function* reported(timeline: Timeline): Generator<Complaint> {
  // A handshake error contains the IP address that a name resolved to. Unless that address is already known, it would become a second node.
  const known = new Set([
    ...timeline.evidence.network.nodes.map(({ id }) => id),
    ...timeline.reports.flatMap(({ kind, other }) => (kind === 'handshake_failed' ? [] : other)),
  ]);
  for (const report of timeline.reports) {
    const { at, node: by, kind, other, channel, isEnd, says, leaderSeat, source } = report;
    if (isEnd || source === 'probe') {
      continue;
    }
    const common = { type: 'complaint', at, by, channel, source, seen: seenIn(report) } as const;
    if (kind === 'no_leader' && says.has('heartbeat_timeout') && leaderSeat !== null && channel !== null) {
      const leader = timeline.names.ofSeat(channel, leaderSeat);
      const since = silentSince(timeline, leader, report);
      // Do not blame the leader after a request timeout, because it then stops its heartbeats on purpose.
      if (!between(timeline.reports, since - APART_MS, since + APART_MS).some(isRequestTimeout)) {
        yield { ...common, node: leader, at: since, failure: 'inactive' };
      }
    } else if (other !== null && isCensorship(report)) {
      if (!hadMissingBlock(timeline, other, report)) {
        yield { ...common, node: other, failure: 'silent' };
      }
    } else if (other !== null && ABOUT_OTHERS.has(kind) && !says.has('identity_refused')) {
      const failure = report.failure ?? (source === 'node' ? 'silent' : null);
      if (failure !== null && (kind !== 'handshake_failed' || (failure === 'silent' && known.has(other)))) {
        const view = timeline.views.findLast((one) => one.at <= at && one.orderer === by && one.channel === channel);
        const isStanding =
          source === 'node' ? kind === 'consenter_unreachable' : says.has('step_failed') && view?.leader === by;
        const traits = { isStanding, isEarly: says.has('never_responded'), isOfStream: says.has('stream_ended') };
        yield { ...common, ...traits, node: other, at: silentSince(timeline, other, report), failure };
      }
    }
  }
}

/**
 * Missing heartbeats are reported long after the last heartbeat. If the node worked until shortly before the report, the report is refuted.
 */
function silentSince(timeline: Timeline, node: string, { at, waitedMs: waited }: Report): number {
  if (waited === null) {
    return at;
  }
  const last = timeline.lastLife(node, at);
  return last > at - waited / 2 ? last : Math.round(Math.max(at - waited, last + 0.2 * SECOND_MS));
}

export const isRequestTimeout = ({ says }: Report): boolean => says.has('request_timeout');

export const isCensorship = ({ kind, says }: Report): boolean => kind === 'delivery_refused' && says.has('censorship');

/** The orderer had the latest block, which the peer lacked. The peer's report is then not the start of an outage that may follow. */
function hadMissingBlock(timeline: Timeline, orderer: string, { at, node: peer, channel }: Report): boolean {
  const times = lastUntil(timeline.blocks(channel ?? ''), at - BRIEF_MS)?.times;
  return (times?.get(orderer) ?? Infinity) <= at && (times?.get(peer) ?? Infinity) > at;
}

function* lostLeaders(timeline: Timeline): Generator<Complaint> {
  const leaders = new Map<string, string | null>();
  for (const { at, orderer: by, channel, leader, record } of timeline.views) {
    const key = `${channel}\0${by}`;
    const former = leaders.get(key) ?? null;
    leaders.set(key, leader);
    if (leader === null && former !== null) {
      const seen = seenAt(at, by, TEXTS.lostLeader({ node: { node: by }, leader: { node: former } }), record);
      // Date the complaint from the end of the term, where the silence began, unless the leader worked until just now.
      const ended = Date.parse(termBefore(timeline, channel, at)?.to ?? '');
      const last = timeline.lastLife(former, at);
      const since =
        at - ended < MINUTE_MS && at - last > BRIEF_MS ? Math.min(at, Math.max(ended, last + 0.2 * SECOND_MS)) : at;
      yield {
        type: 'complaint',
        at: since,
        node: former,
        by,
        channel,
        failure: 'inactive',
        source: 'log',
        seen,
        isOfLostLeader: true,
      };
    }
  }
}

function* failedCalls(timeline: Timeline): Generator<Complaint> {
  for (const call of failedCallsOf(timeline).filter(({ failure }) => isOfLostProcess(failure))) {
    const { at, node: by, other, failure, source } = call;
    const seen = seenIn({ ...call, channel: null });
    yield { type: 'complaint', at, node: other!, by, channel: null, source, failure: failure!, isOfCall: true, seen };
  }
}

/** A node that was frozen finds that all its timers have expired, and then catches up. Its complaints are not about the other nodes. */
function hasThawed(timeline: Timeline, { by, failure, seen: { at } }: Complaint): boolean {
  if (failure !== 'inactive') {
    return false;
  }
  const { life, work } = timeline.node(by);
  const lags = lagsOf(timeline, timeline.node(by));
  const wasSilent = between(life, at - SETTLING_MS, at - SECOND_MS).length === 0;
  return (
    (wasSilent && (between(work, at - SECOND_MS, at + APART_MS).length > 2 || wasAway(timeline, by, at - APART_MS))) ||
    lags.some(({ first, until }) => until !== null && first.at < at && Math.abs(until - at) < APART_MS)
  );
}

/** On an idle network, only probes and the platform show a freeze. */
const wasAway = (timeline: Timeline, id: string, at: number): boolean =>
  probeFailuresOf(timeline).some((one) => one.node === id && one.failure === 'silent' && isWithin(at, one)) ||
  timeline.reports.findLast((one) => one.at <= at && one.node === id && one.kind === 'not_answering')?.isEnd ===
    false ||
  containersOf(timeline).pauses.some((one) => one.node === id && runsNode(one) && isWithin(at, one));

/** Connections stay broken for a while after a restart, so a complaint counts only if the node itself shows no sign of life. */
function showsLife(timeline: Timeline, { node, at, failure }: Complaint): boolean {
  const next = timeline.nextLife(node, at - 0.1 * SECOND_MS);
  if (next === null || next.isStart) {
    return false;
  }
  // Ignore records in the first half second, because a process that closes its connections as it exits may still log something.
  const later = timeline.nextLife(node, at + 0.5 * SECOND_MS);
  if (later?.isStart === true && later.at - at > BRIEF_MS && failure !== 'inactive') {
    return false;
  }
  return isOfLostProcess(failure) || next.at - at < BRIEF_MS;
}

/**
 * A BFT consenter that is cut off reports all others as missing, and Go consenters log nothing while they wait for it. A reported node has
 * not failed if the same process then helps to make the next block and the reporting consenter does not.
 */
function wentOnWithout(timeline: Timeline, { node, by, channel, source, isStanding, seen }: Complaint): boolean {
  const isOfBft = source === 'node' && isStanding && channel !== null && consentersOf(timeline, channel).isBft;
  const block = isOfBft ? firstAfter(timeline.blocks(channel), seen.at) : undefined;
  if (block === undefined) {
    return false;
  }
  const tookPart = (id: string) => (block.times.get(id) ?? Infinity) <= block.at + BRIEF_MS;
  return tookPart(node) && !tookPart(by) && timeline.ranThrough(node, seen.at, block.at - SECOND_MS);
}

/** A peer does not respond to a peer whose certificate it refuses, and logs the refusal every minute. */
function isIgnored(timeline: Timeline, { node, at, by, failure }: Complaint): boolean {
  const recent = failure === 'silent' ? timeline.reportsBy(node, at - 2 * MINUTE_MS, at) : [];
  return recent.some(({ other, isEnd, says }) => other === by && !isEnd && says.has('identity_refused'));
}

function isEarly(timeline: Timeline, { node, at, by, source }: Complaint): boolean {
  const start = timeline.lastStart(by, at);
  if (at - start > STARTUP_MS || source === 'node') {
    return false;
  }
  const { life, contacts } = timeline.node(node);
  return between(life, start, at).length === 0 && between(contacts, start, at).length === 0;
}
