import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { isChaincodeText } from '../causes/findCause.ts';
import { consentersOf } from '../signals/consenters.ts';
import { type ReadTransaction, readTransactions } from '../signals/readTransaction.ts';
import { isUntraced } from '../signals/reports.ts';
import { between, byTime, groupedBy, groupsOf, runsOf } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { DELAYED_US } from '../signals/troubledTransaction.ts';
import { batchTimeoutsAt } from './batchTimeouts.ts';
import { splitByReason } from './errorGroups.ts';
import { failureOfCall, isStated } from './failureModes.ts';
import type { Harm, Located } from './harm.ts';
import { LATE_MS, locatedAt, locateDelays, locateFailure, wasOnlySeenLate } from './locate.ts';
import { type Failures, failuresByReason, withoutOrdinaryFailures } from './ordinaryFailures.ts';
import { durationOf, exceedsChance, FELT_MS, isRare, outcomeOf, SLOW, steadyShare } from '../signals/normal.ts';
import {
  awaitedEndorsers,
  MIN_COMPARED,
  missingFunction,
  placeOf,
  spanOf,
  splitByFunction,
  splitByPlace,
} from './place.ts';
import { commonValues, median } from '../basics/statistics.ts';
import { type Call, mayAwaitBlock, SLOT_MS } from '../signals/traffic.ts';

/** The minimum log-likelihood ratio of a fault against a healthy network, given the observed calls. */
export const MIN_EVIDENCE = 9;
/**
 * The sum overstates the evidence for conflicts, which come in clusters, and for a single reason, because each reason is a further chance
 * that the baseline lacks a usual failure.
 */
const STRONG_EVIDENCE = 2 * MIN_EVIDENCE;
/** A harm has ended after this time and `QUIET_CALLS` unaffected calls. Without any calls, it ends after `IDLE_MS`. */
const QUIET_MS = 20 * SECOND_MS;
const QUIET_CALLS = 10;
const IDLE_MS = 15 * MINUTE_MS;
/** A delay needs several separate moments, because a single pause of a busy machine releases all delayed calls at once. */
const MIN_MOMENTS = 4;
/** This many calls that failed or waited for seconds are more than a brief glitch. */
const MANY_CALLS = 100;
/** In sparse traffic, this many harmed calls in a row are harm. */
export const MIN_STREAK = 4;

/** The baseline share of an outcome that hardly ever occurs. */
export const RARE = 0.02;

/** Finds the failures, losses and delays that clients experienced, whatever the cause. @param transactions sorted by start */
export function findHarms(timeline: Timeline, transactions: readonly ReadTransaction[]): Harm[] {
  const outcomes = new Map(transactions.map((one) => [one, harmfulOutcome(timeline, one)]));
  const harms = [...Map.groupBy(transactions, (one) => outcomes.get(one) ?? null)].flatMap(([outcome, alike]) => {
    if (outcome === null) {
      return [];
    }
    const ofOutcome = (calls: readonly ReadTransaction[]) =>
      excessRuns(timeline, outcome, { calls, steadyAt: (_, normal) => steadyShare(normal, outcome) });
    const ofReasons = byChaincode(outcome === SLOW ? [] : alike)
      .flatMap((all) => failuresByReason(timeline, outcome, all))
      .flatMap((failures) => excessRuns(timeline, outcome, failures, STRONG_EVIDENCE));
    const [runs, withNewReason] = [byChaincode(alike).flatMap(ofOutcome).concat(ofReasons), new Set(ofReasons.flat())];
    // Join overlapping runs of one channel, because one fault may harm several chaincodes.
    return groupsOf(
      runs.toSorted((a, b) => a[0]!.at - b[0]!.at),
      (earlier, [next]) => earlier[0]!.summary.channel === next!.summary.channel && next!.at <= earlier.at(-1)!.at,
    ).flatMap((group) => {
      const calls = [...new Set(group.flat())].toSorted(byTime);
      const period = { from: calls[0]!.at, to: calls.at(-1)!.at };
      const parts = splitByReason(calls).map((part) => withoutOrdinaryFailures(timeline, part, transactions, period));
      const most = Math.max(...parts.map(({ length }) => length));
      // A smaller part with a reason of its own must be harm without the help of the others.
      const isHarm = (part: readonly ReadTransaction[]) =>
        part.length === most ||
        !isStated(failureOfCall(part[0]!)) ||
        part.some((one) => withNewReason.has(one)) ||
        byChaincode(part).some((own) => ofOutcome(own).length > 0);
      return parts
        .filter((part) => part.length > 0 && isHarm(part))
        .flatMap((part) => harmsOfRun(timeline, outcome, part));
    });
  });
  harms.forEach((harm) => harm.transactions.forEach((one) => outcomes.delete(one)));
  const standstills = timeline.channels.flatMap((channel) => standstillOf(timeline, channel));
  return [...harms, ...streaksOf(timeline, outcomes), ...standstills];
}

const byChaincode = (all: Iterable<ReadTransaction>) =>
  groupedBy(all, ({ summary }) => `${summary.channel} ${summary.chaincode}`);

/** Finds harmed calls in a row where the traffic is too sparse for statistics. Each streak is described by its most frequent outcome. */
function streaksOf(timeline: Timeline, outcomes: ReadonlyMap<ReadTransaction, string | null>): Harm[] {
  const { traffic } = timeline.evidence;
  const rare = outcomes.keys().filter((one) => {
    const { at, summary } = one;
    const isSparse = outcomes.get(one) !== null && traffic.countAround(summary, at, at) <= MIN_STREAK;
    return isSparse && isRare(traffic.normalAt(summary, at)!, outcomes.get(one)!);
  });
  // A query between two transactions does not show that transactions work.
  const isApart = (before: ReadTransaction, { at, summary }: ReadTransaction) =>
    isQuiet(timeline, before, at) ||
    traffic.calls(summary, before.at, at).find((one) => one.summary.state !== 'query' || summary.state === 'query')
      ?.at !== at;
  return byChaincode(rare)
    .flatMap((all) => runsOf(all, isApart))
    .filter((run) => run.length >= MIN_STREAK && run.at(-1)!.at - run[0]!.at >= SLOT_MS)
    .map((run) => {
      const outcome = commonValues(run, (one) => [outcomes.get(one)], 0)[0]!;
      const alike = run.filter((one) => outcomes.get(one) === outcome);
      return Object.assign(harmOf(timeline, outcome, locate(timeline, outcome, alike)), { isBrief: areAttempts(run) });
    });
}

function harmfulOutcome(timeline: Timeline, call: ReadTransaction): string | null {
  const { at, summary, gateway, isSampled } = call;
  const normal = timeline.evidence.traffic.normalAt(summary, at);
  const outcome = normal && outcomeOf(summary, normal);
  const isBatched = summary.state !== 'query' && summary.state !== 'rejected';
  // The clients of another organisation do not wait for our peers.
  if (outcome === SLOW && isSampled && gateway === null && wasOnlySeenLate(timeline, call)) {
    return null;
  }
  // BFT ignores the channel's batch timeout.
  if (outcome !== SLOW || !isBatched || consentersOf(timeline, summary.channel).isBft) {
    return outcome;
  }
  // Do not count the wait for the batch timeout. When the load falls, blocks no longer fill, and every block waits for it.
  const timeout = batchTimeoutsAt(timeline.evidence.network, summary.channel, at).usual;
  const batching = Math.min(timeout, (summary.stages.order ?? Infinity) / 1000);
  return durationOf(summary) - batching > 2 * LATE_MS ? SLOW : null;
}

/** @param share of the harmed calls. The larger it was, the fewer unharmed calls show the end. */
const isQuiet = ({ evidence }: Timeline, { at, endedAt, summary }: ReadTransaction, until: number, share = 0) =>
  until - at > IDLE_MS ||
  (until - Math.min(endedAt, at + SLOT_MS / 2) > QUIET_MS &&
    evidence.traffic.count(summary, at, until) >= Math.min(QUIET_CALLS, (MIN_STREAK - 1) / share));

/**
 * Finds the runs in which an outcome exceeds its baseline share, using Page's cumulative sum (CUSUM). Each call with the outcome adds
 * evidence, and each other call removes some. A run lasts from the last zero to the maximum.
 */
function excessRuns(
  timeline: Timeline,
  outcome: string,
  { calls: alike, steadyAt }: Failures,
  needed = outcome.endsWith('READ_CONFLICT') ? STRONG_EVIDENCE : MIN_EVIDENCE,
): ReadTransaction[][] {
  const { traffic } = timeline.evidence;
  const runs: ReadTransaction[][] = [];
  for (let first = 0; first < alike.length; ) {
    const normal = traffic.normalAt(alike[first]!.summary, alike[first]!.at)!;
    const steady = steadyAt(alike[first]!.at, normal);
    const faulty = Math.max(0.1, (4 * steady) / (1 + 3 * steady));
    const [gain, loss] = [Math.log(faulty / steady), Math.log((1 - steady) / (1 - faulty))];
    let [score, best, last] = [gain, gain, first];
    const calls = () => traffic.countAround(alike[first]!.summary, alike[first]!.at, alike[last]!.at);
    const hasEnded = ({ at }: ReadTransaction) =>
      isQuiet(timeline, alike[last]!, at) ||
      (last - first >= 2 &&
        at - alike[last]!.at > MINUTE_MS &&
        isQuiet(timeline, alike[last]!, at - SLOT_MS, (last - first + 1) / calls()));
    for (let next = first + 1; next < alike.length && !hasEnded(alike[next]!); next++) {
      score -= loss * (traffic.count(alike[next]!.summary, alike[next - 1]!.at, alike[next]!.at) - 1);
      if (score <= 0) {
        break;
      }
      score += gain;
      [best, last] = score > best ? [score, next] : [best, last];
    }
    // Check the run against the calls of its whole slots, because the sum assumes an even spread, which a batch or a new slot lacks.
    const run = alike.slice(first, last + 1);
    // Waits for the same peers need less evidence, because our gateways may see only a few calls that another organisation's fault affects.
    const isOfOnePeer = () =>
      outcome === SLOW && isRare(normal, outcome, RARE) && awaitedEndorsers(locate(timeline, outcome, run)).length > 0;
    if ((best >= needed && exceedsChance(run.length, calls(), steady)) || isOfOnePeer()) {
      runs.push(run);
    }
    first = last + 1;
  }
  return runs;
}

function unharmedBeside(timeline: Timeline, located: readonly Located[]): Call[] {
  const { traffic } = timeline.evidence;
  const [first, last] = [located[0]!.transaction, located.at(-1)!.transaction];
  return traffic
    .calls({ channel: first.summary.channel, chaincode: null }, first.at, Math.min(last.at, first.at + IDLE_MS))
    .filter(
      (call) => call.summary.state !== 'in_progress' && (traffic.isUnharmed(call) || wasOnlySeenLate(timeline, call)),
    );
}

const locate = (timeline: Timeline, outcome: string, run: readonly ReadTransaction[]): Located[] =>
  outcome === SLOW ? locateDelays(timeline, run) : run.map((one) => locateFailure(timeline, one));

function harmsOfRun(timeline: Timeline, outcome: string, run: readonly ReadTransaction[]): Harm[] {
  const all = locate(timeline, outcome, run);
  const unharmed = unharmedBeside(timeline, all);
  return splitByPlace(timeline, all, unharmed)
    .flatMap((part) => splitByFunction(timeline, part, unharmed))
    .map((part) => harmOf(timeline, outcome, part));
}

/** A few rejections by the application within a short time, or a single burst of its errors, are treated as someone's manual attempts. */
function areAttempts(all: readonly ReadTransaction[]): boolean {
  const span = all.at(-1)!.at - all[0]!.at;
  const areFew = all.length < QUIET_CALLS && span < QUIET_MS;
  const isBurst = all.length < MANY_CALLS && span <= SLOT_MS;
  return all.every(({ summary, errors }) =>
    summary.code?.endsWith('READ_CONFLICT') === true
      ? areFew
      : (areFew || isBurst) && errors.some(({ message }) => isChaincodeText(message)),
  );
}

export function harmOf(timeline: Timeline, outcome: string, located: readonly Located[]): Harm {
  const transactions = located.map(({ transaction }) => transaction);
  const { from, to: lastAt } = spanOf(located);
  const { traffic } = timeline.evidence;
  const first = transactions[0]!;
  const normal = traffic.normalAt(first.summary, first.at)!;
  const [state] = commonValues(transactions, ({ summary }) => [summary.state], 0);
  const effect =
    outcome === SLOW || outcome === 'waiting' ? outcome : state === 'lost' || state === 'invalid' ? state : 'rejected';
  // Invalid transactions count when they were made, because their blocks may reach our peers at once.
  const times = transactions.map(({ at, endedAt }) => (effect === 'invalid' ? at : endedAt));
  const moments = new Set(times.map((time) => Math.floor((time - from) / FELT_MS))).size;
  const usual = median(transactions.map(({ summary }) => durationOf(summary)));
  const graveMs = transactions.length < MANY_CALLS ? SLOT_MS : DELAYED_US / 1000;
  const isGrave = effect === 'lost' || effect === 'waiting' || usual >= graveMs;
  const isHiccup = transactions.length < MIN_COMPARED || (moments < MIN_MOMENTS && !isGrave);
  const share = Math.min(1, transactions.length / traffic.count(first.summary, from, lastAt));
  const gateways = new Set(transactions.map(({ gateway }) => gateway));
  return {
    ...placeOf(timeline, located, unharmedBeside(timeline, located)),
    missingFunction:
      effect === 'rejected' && first.summary.function === null
        ? missingFunction(normal, traffic.calls(first.summary, from, Math.min(lastAt, from + IDLE_MS)))
        : null,
    untraced: between(timeline.reports, from, lastAt).filter((one) => isUntraced(one) && gateways.has(one.node)),
    channel: first.summary.channel,
    effect,
    outcome,
    from,
    // Wait one usual duration longer before ending the harm, because a call that is still under way may turn out to be slow.
    to: effect !== 'waiting' && isQuiet(timeline, transactions.at(-1)!, timeline.at - usual, share) ? lastAt : null,
    lastAt,
    transactions,
    located,
    share,
    normal,
    isBrief: (isHiccup && awaitedEndorsers(located).length === 0) || areAttempts(transactions),
  };
}

/** Finds submissions after the last block. The later submissions prove that the records did not simply end. */
function standstillOf(timeline: Timeline, channel: string): Harm[] {
  const { traffic } = timeline.evidence;
  const waiting = traffic
    .calls({ channel, chaincode: null }, timeline.blocks(channel).at(-1)?.at ?? Infinity, timeline.at)
    .filter(
      ({ at, summary }) =>
        mayAwaitBlock({ summary }) &&
        summary.participants.some((id) => timeline.isOrderer(id)) &&
        traffic.normalAt(summary, at) !== null,
    );
  // Use the times of submission, not of the start, because calls that waited for a chaincode are submitted together.
  const submitted = waiting
    .map(({ at, summary }) => at + (summary.stages.endorse ?? 0) / 1000)
    .toSorted((a, b) => a - b);
  const timeout = batchTimeoutsAt(timeline.evidence.network, channel, timeline.at).current;
  if (waiting.length === 0 || submitted.at(-1)! - submitted[0]! < SLOT_MS + timeout) {
    return [];
  }
  const troubled = waiting.map(({ at, summary }) => ({ at, summary, details: null, isSampled: false }));
  const located = readTransactions(troubled, timeline.names).map((one) => locatedAt(one, 'order'));
  return [harmOf(timeline, 'waiting', located)];
}
