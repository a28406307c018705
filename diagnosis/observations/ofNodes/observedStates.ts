import { SECOND_MS } from '#base/timeUnits.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import { unansweredSubmissions } from '../../outages/submissions.ts';
import { isRequestTimeout } from '../../outages/eventKinds.ts';
import { consentersOf } from '../../signals/consenters.ts';
import { exitAt } from '../../signals/containers.ts';
import {
  APART_MS,
  BRIEF_MS,
  IN_FLIGHT_MS,
  NOTICE_MS,
  REPORT_HOLDS_MS,
  SETTLING_MS,
  STALL_MS,
} from '../../signals/durations.ts';
import { type Lag, lagsOf } from '../../signals/lags.ts';
import { between, byTime, endOf, firstAfter } from '../../signals/time.ts';
import { STARTING_MS } from '../../signals/timeline.ts';
import { type Case, isOnlyHeardOf, isRefusedBlocks, type OutageState, reasonOf } from './outageCase.ts';
import type { Report } from '../../signals/reports.ts';

/** The states that the node's process, its blocks and the reports of other nodes show. The last state always applies. */
export const observedStates = ({ runningSince }: Case) =>
  runningSince === undefined ? [exited, refusing, silent, stuck, probedBehind, unreachable] : [restartedInVain];

/** A node that runs after its restart is not down, and the stop does not explain why it fails. */
function restartedInVain(known: Case): OutageState {
  const own = known.outage.own.filter(({ kind }) => kind !== 'stopped');
  return stuck({ ...known, outage: { ...known.outage, own } }) ?? unreachable();
}

/** Whether the node wrote records between two signs that it was gone. It was then neither down nor frozen. */
function loggedMeanwhile({ timeline, outage: { node, from, to, probes, failedContacts } }: Case): boolean {
  const until = probes.length > 0 ? (to ?? timeline.at) : (failedContacts.at(-1)?.at ?? 0);
  const life = between(timeline.node(node).life, from + APART_MS, until - APART_MS);
  return life[0] !== undefined && life[0].at - from < SETTLING_MS && life.at(-1)!.at - life[0].at >= STALL_MS;
}

/** A process whose end is proved by its log, its container or its next start. */
function exited({ timeline, outage: { node, from, own, starts }, next }: Case): OutageState | null {
  const stop = own.find(({ kind }) => kind === 'stopped');
  const exit = exitAt(timeline, node, from);
  const isStopped = stop !== undefined && stop.at - from < NOTICE_MS;
  // A node that keeps running after it fell behind, and is restarted later, was not down for the whole time.
  if (!isStopped && exit === undefined && (starts.length === 0 || next?.isStart === false)) {
    return null;
  }
  return { name: 'exited', kind: 'node_down', basis: 'process', stop, exit, relapses: Math.max(0, starts.length - 1) };
}

/** A firewall also refuses connections, so they never prove that the node is down. */
function refusing(known: Case): OutageState | null {
  const { from, probes, failedContacts, starts } = known.outage;
  const [refusal] = [...probes, ...failedContacts].filter(({ failure }) => failure === 'refused').toSorted(byTime);
  const isInTime = refusal !== undefined && (probes.length > 0 || refusal.at - from < NOTICE_MS);
  const isAmbiguous = !isOnlyHeardOf(known.timeline, known.outage);
  return !isInTime || starts.length > 0 || loggedMeanwhile(known)
    ? null
    : { name: 'refusing', kind: 'node_down', basis: 'process', at: refusal.at, isAmbiguous };
}

/** A new orderer logs nothing until the leader has connected to it, so its silence does not show a freeze. */
function hasWaitedSinceStart({ timeline, outage: { node, from, probes } }: Case): boolean {
  const start = timeline.lastStart(node, from);
  const isNew = from - start < NOTICE_MS && between(timeline.node(node).work, start, from).length === 0;
  return isNew && timeline.isOrderer(node) && !probes.some(({ failure }) => failure === 'silent');
}

/** A node that wrote no record and did not respond. */
function silent(known: Case): OutageState | null {
  const { timeline, outage, next } = known;
  const { own, probes, failedContacts } = outage;
  const common = { kind: 'node_frozen', basis: 'silence' } as const;
  // A peer counts as silent only with a failed contact or a failed probe. Otherwise it may just have received no blocks.
  const isReported = failedContacts.length > 0 || probes.some(({ kind }) => kind !== 'behind');
  // A BFT orderer that gets no messages logs nothing either. Unlike a resumed orderer, it does not catch up after its next record.
  const isBft = outage.lags.some(({ channel }) => consentersOf(timeline, channel).isBft);
  const isStarved = isBft && endOf(outage) > (next?.at ?? 0) + STALL_MS;
  const isMissed = isReported || (timeline.isOrderer(outage.node) && !isStarved);
  // An orderer that reports losing the others while they report losing it is still running. Its further election attempts are not recorded.
  const view = between(timeline.views, outage.from - APART_MS, outage.from + IN_FLIGHT_MS).findLast(
    ({ orderer }) => orderer === outage.node,
  );
  // The first line of a new process looks like the line of a resumed one, until the line that announces the start has been read.
  const hasResumed =
    next?.isStart === false && !(timeline.isFollowedAt(next.at) && timeline.at < next.at + STARTING_MS);
  if (hasResumed && next.at - outage.from >= 7 * SECOND_MS && isMissed && view?.leader !== null) {
    const { work } = timeline.node(outage.node);
    // Blocks that are still late are evidence against a freeze: a resumed node catches up, but behind a slow link the delay stays.
    const isStillLate = between(work, next.at, endOf(outage)).some(
      ({ at, block }) => block.at > next.at + APART_MS && at - block.at >= next.at - outage.from - BRIEF_MS,
    );
    // A node that is cut off logs failed calls and gets no block. Timers do not count, because they also expire after a freeze.
    const workedAt = firstAfter(work, next.at - 1)?.at ?? timeline.at;
    const calls = timeline.reportsBy(outage.node, outage.from, Math.min(workedAt, endOf(outage)) - STALL_MS);
    const hasCalled = calls.some((one) => isFailedCall(one) && one.waitedMs === null);
    if (isStillLate || hasCalled || hasWaitedSinceStart(known) || own.some(({ at }) => at < next.at)) {
      return null;
    }
    // An idle node logs nothing either, so its silence does not confirm a failed probe.
    const isAmbiguous = isReported ? failedContacts.length + outage.lags.length === 0 : isBft;
    // Use the end of the outage if it is earlier: on an idle channel, others hear from the node long before it records anything.
    return { ...common, name: 'resumed', until: Math.min(next.at, endOf(outage)), isAmbiguous };
  }
  return probes.some(({ failure }) => failure === 'silent') && !loggedMeanwhile(known)
    ? { ...common, name: 'timing_out', isAmbiguous: true }
    : null;
}

const CONNECTION_PROBLEMS = new Set(['orderer_unreachable', 'consenter_unreachable', 'no_leader']);
const isFailedCall = (one: Report) => !one.isEnd && CONNECTION_PROBLEMS.has(one.kind) && !one.says.has('active_nodes');

/** A node that is running, but does not receive or does not commit blocks. */
function stuck({ timeline, outage, runningSince, next }: Case): OutageState | null {
  const { own, failedContacts, probes, lags } = outage;
  const lag = lags.find(({ isProved }) => isProved);
  if (own.length === 0 && (lag === undefined || (next === null && failedContacts.length + probes.length > 0))) {
    return null;
  }
  // Do not take a later stop as the reason, because it does not explain the missing blocks.
  const stated = own.find((one) => reasonOf(one) !== null) ?? own.find(({ kind }) => kind !== 'stopped');
  const reports = timeline.reportsBy(outage.node, runningSince ?? outage.from - APART_MS, endOf(outage));
  // A retry after a refusal of blocks is not a failed call, because the orderer was reached. The retry's line names no orderer.
  const refusals = reports.filter(isRefusedBlocks);
  // A repeated refusal is recorded only now and then, so its record may be older than those of its retries.
  const repeated = timeline
    .reportsBy(outage.node, outage.from - REPORT_HOLDS_MS, endOf(outage))
    .filter(isRefusedBlocks);
  const isEarlier = ({ first, until }: Lag) => first.at < outage.from - APART_MS && outage.from < (until ?? Infinity);
  const calls = reports.filter(
    (one) =>
      isFailedCall(one) &&
      // A slow leader also lets requests time out, and an orderer that fell behind earlier had no blocks to give.
      !isRequestTimeout(one) &&
      !(one.other !== null && lagsOf(timeline, timeline.node(one.other)).some(isEarlier)) &&
      (one.failure !== null || !repeated.some(({ other }) => (one.other ?? other) === other)),
  );
  // Unanswered submissions reveal a link that drops packets. Several orderers must be silent, because a single one may have failed.
  const resumedAt = lag?.first.times.get(outage.node) ?? endOf(outage);
  const unanswered = between(unansweredSubmissions(timeline), outage.from, resumedAt).filter(
    (one) => one.node === outage.node && one.startedAt > outage.from,
  );
  const missed = uniqueIds(unanswered.flatMap(({ orderers }) => orderers));
  if ((calls.length > 0 || missed.length > 1) && (stated === undefined || stated.kind === 'behind')) {
    const called = uniqueIds([...calls.map(({ other }) => other), ...missed]).filter((id) => id !== outage.node);
    const said = calls[0] ?? unanswered[0]!;
    const { at } = calls.find(({ other }) => other !== null && called.includes(other)) ?? said;
    return { name: 'calling_in_vain', kind: 'node_cut_off', basis: 'blocks', called, said, at };
  }
  const denial = refusals.find(({ says }) => says.has('blocks_denied'));
  const reason = stated ?? denial ?? refusals[0];
  return {
    name: 'behind',
    kind: 'peer_behind',
    basis: 'blocks',
    cause: reason === undefined ? null : reasonOf(reason),
    said: reason ?? unanswered[0],
    ...(denial && { reports: [denial] }),
  };
}

/** Without the node's log, only its answers show that it lacks blocks. */
function probedBehind({ outage }: Case): OutageState | null {
  return outage.probes[0]?.kind === 'behind' ? { name: 'probed_behind', kind: 'peer_behind', basis: 'blocks' } : null;
}

export function unreachable(): OutageState {
  return { name: 'unreachable', kind: 'node_unreachable', basis: 'failed_contacts' };
}
