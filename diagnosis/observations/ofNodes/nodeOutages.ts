import { memoised } from '#base/memoised.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import { causeOf } from '../../causes/findCause.ts';
import { channelStopsOf } from '../../outages/channelStops.ts';
import type { Outage } from '../../outages/outage.ts';
import { isTooBriefForHarm } from '../../outages/restarts.ts';
import { type FailedContact, isOfLag } from '../../outages/outageSignal.ts';
import { exitAt } from '../../signals/containers.ts';
import { APART_MS, BRIEF_MS, NOTICE_MS, SETTLING_MS, STALL_MS, STARTUP_MS } from '../../signals/durations.ts';
import { type ReadTransaction, waitedForEndorsers } from '../../signals/readTransaction.ts';
import { type Seen, seenAt } from '../../signals/seen.ts';
import { isWithin, lastUntil } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { type Fit, type Observation, type Observer, outageOf, statedError } from '../observation.ts';
import { didOrderingFail, fitOfOrderer } from '../ofOrdering/orderingFit.ts';
import { reasonOf } from './outageCase.ts';
import { outageFact } from './outageState.ts';

const TEXTS = defineTexts('incident.proof', {
  started: ['{node} started', '{node} 已启动'],
  wrote: ['{node} wrote block {block}', '{node} 写入了区块 {block}'],
  committed: ['{node} committed block {block}', '{node} 提交了区块 {block}'],
  reached: ['{node} was reachable again, and had all known blocks', '再次访问到 {node}，且它不缺少已知的区块'],
});

/** The nodes that did not work. A node that only lacked blocks because its links were cut belongs to the observation of those links. */
export const nodeOutages: Observer = ({ timeline, outages, harms }) =>
  outages
    .filter((one) => !one.isIsolated && !isTooBriefForHarm(one, harms))
    .map((one) => observedOutage(timeline, one));

/** The channels in which the orderer was the leader when it failed. */
export function ledChannels({ views }: Timeline, { node, from }: Pick<Outage, 'node' | 'from'>): string[] {
  const before = views.filter(({ at, leader }) => at < from && leader !== null);
  return [...Map.groupBy(before, ({ channel }) => channel)].flatMap(([channel, all]) => {
    // Ignore a lower view number, because a restarted BFT orderer begins in its old view, which may be outdated.
    const latest = all.reduce((a, b) => ((b.bftView ?? Infinity) < (a.bftView ?? 0) ? a : b));
    return latest.leader === node && !latest.isRotating ? channel : [];
  });
}

const observerOf = memoised((timeline: Timeline) => memoised((outage: Outage) => observe(timeline, outage)));

/** Memoised, because several observers need the same outage. */
export const observedOutage = (timeline: Timeline, outage: Outage): Observation<'outage'> =>
  observerOf(timeline)(outage);

function observe(timeline: Timeline, outage: Outage): Observation<'outage'> {
  const { node, from, to, signals, isBrief } = outage;
  const isOrderer = timeline.isOrderer(node);
  const led = isOrderer ? ledChannels(timeline, outage) : [];
  const fact = outageFact(timeline, outage, led.length > 0);
  const { kind, name, basis, reports, relapses = 0, isAmbiguous = false } = fact.state;
  const lagging = uniqueIds([...outage.lags, ...outage.probes].map(({ channel }) => channel));
  const stopped = uniqueIds(channelStopsOf(outage.own).map(({ channel }) => channel));
  const joined = kind === 'channel_stopped' ? stopped : [...timeline.node(node).channels];
  const channels =
    kind === 'peer_behind' && lagging.length > 0 ? lagging : joined.length > 0 ? joined : timeline.channels;
  const isPlanned = reports === undefined && basis !== 'blocks' && mayBePlanned(timeline, outage);
  const report = reports?.at(name === 'fault' ? 0 : -1);
  const stated = fact.state.name === 'behind' ? fact.state.cause : null;
  return {
    type: 'outage',
    fact,
    kind,
    area: kind === 'certificate_expired' ? 'certificates' : isOrderer ? 'ordering' : 'peers',
    severity: 'error',
    channel: theOnly(channels),
    nodes: [node],
    from,
    to,
    relapses,
    isAmbiguous,
    ...(stated && { error: statedError(stated) }),
    ...(report && { error: statedError(reasonOf(report), report.message) }),
    ifHarmless: isBrief ? 'drop' : isPlanned ? 'warn' : null,
    affectedNodes: outage.failedContacts.map(({ by }) => by),
    evidence: [...signals.map(({ seen }) => seen), ...proofsOf(outage, isOrderer)],
    fit: isOrderer
      ? fitOfOrderer(outage, led, lastUntil(timeline.node(node).work, from)?.at)
      : (transaction) => fitOfPeer(outage, kind, transaction),
  };
}

/** Whether the node was running and only lacked blocks. */
export function isStarved(one: Observation): boolean {
  const outage = outageOf(one);
  return outage !== undefined && outage.starts.length === 0 && outage.signals.every(isOfLag);
}

/**
 * Whether the outage looks like a planned restart: the node was stopped or has no collected log, and has not been away for longer than a
 * restart takes.
 */
function mayBePlanned(timeline: Timeline, { node, from, to, starts, signals, own }: Outage): boolean {
  const isStopped =
    own.some(({ kind, at }) => kind === 'stopped' && at - from < APART_MS) ||
    exitAt(timeline, node, from)?.manner === 'orderly';
  const isOnlyHeardOf = !timeline.hasLog(node) && signals.every(({ type }) => type === 'failed_contact');
  // Leaders and gossip report a node's return. Otherwise, only a block or a further call would show that the node is back.
  const isWatched = (one: FailedContact) =>
    one.holdsUntilSuccess === true || (timeline.isPeer(node) && one.isOfCall !== true);
  const isMissed = signals.some(
    (one) => one.type === 'lag' || (starts.length === 0 && (one.type !== 'failed_contact' || isWatched(one))),
  );
  const until = isMissed ? (to ?? timeline.at) : Math.max(signals.at(-1)!.at, starts.at(-1) ?? from);
  return (isStopped || isOnlyHeardOf) && until - from < STARTUP_MS;
}

export const seenStart = (node: string, at: number): Seen => seenAt(at, node, TEXTS.started({ node: { node } }));

function proofsOf({ node: id, starts, recovery }: Outage, isOrderer: boolean): Seen[] {
  const node = { node: id };
  const proofs = starts.map((at) => seenStart(id, at));
  if (recovery !== null && recovery.isUnproved !== true) {
    const { at, work } = recovery;
    const done = isOrderer ? TEXTS.wrote : TEXTS.committed;
    proofs.push(seenAt(at, id, work === null ? TEXTS.reached({ node }) : done({ node, block: work.block.number })));
  }
  return proofs;
}

function fitOfPeer(outage: Outage, kind: Observation['kind'], transaction: ReadTransaction): Fit | null {
  const { node, from } = outage;
  const { at, endedAt, summary, errors, gateway } = transaction;
  if (Math.max(at, endedAt) < from - NOTICE_MS || at > (outage.to ?? Infinity) + NOTICE_MS) {
    return null;
  }
  const isOwnError = errors.some(
    ({ by, called, failure, message }) =>
      (called === node && failure !== null && (causeOf(message)?.incident ?? kind) === kind) ||
      ((called ?? by) === node && causeOf(message)?.incident === kind),
  );
  if (summary.state === 'rejected') {
    const isCutOff = kind === 'node_cut_off' && gateway === node && didOrderingFail(transaction);
    if (isOwnError || (isCutOff && isWithin(at, outage, APART_MS, SETTLING_MS))) {
      return 'by_node';
    }
    const isUnexplained = errors.some(
      ({ says, failure, called }) => called === null && (says.has('too_few_peers') || failure === 'silent'),
    );
    const isInTime = isWithin(at, outage, APART_MS, outage.isBrief ? STALL_MS : NOTICE_MS);
    return transaction.submittedAfter === null && isUnexplained && isInTime ? 'by_time' : null;
  }
  if (summary.block === null) {
    return null;
  }
  const { number } = summary.block;
  const lags = outage.lags.filter(({ channel, first }) => channel === summary.channel && number >= first.number);
  const isDuring = isWithin(at, outage, APART_MS);
  const hasFinding = summary.findings.some(
    ({ code, identities }) => (code === 'late_commit' || code === 'not_committed_by') && identities?.includes(node),
  );
  const isLate = lags.some(({ last, until }) => until === null || number <= last.number) || (isDuring && hasFinding);
  const isSlow = isDuring && waitedForEndorsers(summary) && (isOwnError || summary.participants.includes(node));
  // A block that queued behind a late block also counts as delayed, even if no other peer had it sooner.
  const isQueued = lags.some(({ until }) => at + BRIEF_MS < (until ?? 0));
  if (summary.state === 'valid' && (isSlow || ((isLate || isQueued) && gateway === node))) {
    return 'by_node';
  }
  return isLate ? 'late' : null;
}
