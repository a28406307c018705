import { quorumOf } from '#base/quorums.ts';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type Seen, seenAt, seenIn } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import type { Report } from '../../signals/reports.ts';
import { between, overlaps } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { failedLinksOf } from '../../reach/matrix.ts';
import { isRequestTimeout } from '../../outages/eventKinds.ts';
import { consentersOf } from '../../signals/consenters.ts';
import { fitOfStandstill } from './orderingFit.ts';
import { APART_MS, IN_FLIGHT_MS, SETTLING_MS, STALL_MS, STARTUP_MS } from '../../signals/durations.ts';
import type { End } from '../../signals/episodes.ts';
import { unansweredSubmissions } from '../../outages/submissions.ts';
import type { Observation } from '../observation.ts';
import { isAtDeliverLimit, isDeliveryRefused } from '../ofErrors/nodeLimits.ts';
import type { Signals } from '../signals.ts';

const TEXTS = defineTexts('incident.noLeader', {
  elected: ['{node} saw {leader} become the leader', '{node} 看到 {leader} 成为领导者'],
});

/** An orderer without a leader refuses to deliver blocks, so the logs of peers show it too. */
const isSign = (timeline: Timeline, report: Report): boolean =>
  isDeliveryRefused(report)
    ? !isAtDeliverLimit(timeline, report)
    : !report.isEnd && (report.kind === 'no_leader' || report.says.has('consenter_error'));

/** Finds the periods in which a channel had no leader. Most of them are consequences of other incidents. */
export function leaderlessPeriods(signals: Signals): Observation<'leaderless'>[] {
  const { timeline } = signals;
  return timeline.channels.flatMap((channel) => {
    const { isOnKafkaAt } = consentersOf(timeline, channel);
    const signs = timeline.reports.filter(
      (one) => one.channel === channel && isSign(timeline, one) && !isOnKafkaAt(one.at),
    );
    return periodsOf(signals, channel, signs);
  });
}

function periodsOf(signals: Signals, channel: string, signs: readonly Report[]): Observation<'leaderless'>[] {
  const { timeline } = signals;
  const periods: Observation<'leaderless'>[] = [];
  for (let index = 0; index < signs.length; ) {
    const own = [signs[index++]!];
    let end = endOfSigns(timeline, channel, own);
    for (; index < signs.length && signs[index]!.at <= (end?.holdsAt ?? Infinity); index++) {
      own.push(signs[index]!);
      end = endOfSigns(timeline, channel, own);
    }
    periods.push(periodOf(signals, channel, own, end));
  }
  return periods;
}

/** Ends a period at a time when the channel had a leader. Its later signs form new periods, which must last by themselves. */
export function splitPeriod(signals: Signals, { channel, fact: { signs } }: Observation<'leaderless'>, at: number) {
  const { earlier = [], later = [] } = Object.groupBy(signs, (sign) => (sign.at < at ? 'earlier' : 'later'));
  return [periodOf(signals, channel!, earlier, { at, holdsAt: at, seen: [] }), ...periodsOf(signals, channel!, later)];
}

type Return = End & { readonly seen: readonly Seen[] };

function endOfSigns(timeline: Timeline, channel: string, signs: readonly Report[]): Return | null {
  // While a request waits, the channel is not idle, and followers announce their leader again without any progress.
  const end = endAfter(timeline, channel, signs.at(-1)!.at, isRequestTimeout(signs[0]!) ? MINUTE_MS : STALL_MS);
  const at = leaderHeardAgain(timeline, channel, signs);
  return at < (end?.at ?? Infinity) ? { at, holdsAt: at, seen: [] } : end;
}

/**
 * When FTL's BFT followers heard from the same leader again, or infinity. An idle channel has no election and no block that would show
 * this.
 */
function leaderHeardAgain(timeline: Timeline, channel: string, signs: readonly Report[]): number {
  if (!signs.every(({ source, says }) => source === 'node' && says.has('heartbeat_timeout'))) {
    return Infinity;
  }
  const isEnd = (one: Report) => one.isEnd && one.kind === 'no_leader' && one.channel === channel;
  const endOf = (sign: Report) => timeline.reportsBy(sign.node, sign.at).find(isEnd)?.at ?? Infinity;
  const at = Math.max(...new Map(signs.map((sign) => [sign.node, sign])).values().map(endOf));
  return between(timeline.viewsOf(channel), signs[0]!.at, at + SECOND_MS).length > 0 ? Infinity : at;
}

/** The period ends with the next block. On an idle channel, a lasting election ends it, because an election needs a quorum. */
function endAfter(timeline: Timeline, channel: string, after: number, holdMs: number): Return | null {
  const block = timeline.blockAfter(channel, after);
  const view = timeline.views.find(({ at, channel: own, leader }) => own === channel && leader !== null && at >= after);
  if (view?.leader === null || view === undefined) {
    return block === null ? null : { at: block, holdsAt: block, seen: [] };
  }
  const { at, orderer, leader, record } = view;
  const seen = [seenAt(at, orderer, TEXTS.elected({ node: { node: orderer }, leader: { node: leader } }), record)];
  if (block !== null && block <= at + holdMs) {
    return { at: block, holdsAt: block, seen: at <= block ? seen : [] };
  }
  return at + holdMs <= timeline.at ? { at, holdsAt: at + holdMs, seen } : null;
}

function periodOf(
  signals: Signals,
  channel: string,
  signs: readonly Report[],
  end: Return | null,
): Observation<'leaderless'> {
  const { timeline } = signals;
  const from = signs[0]!.at;
  const until = end?.seen[0]?.at ?? end?.at ?? timeline.at;
  const views = timeline.viewsOf(channel);
  const latest = new Map(views.filter(({ at }) => at <= until - SECOND_MS).map((view) => [view.orderer, view.leader]));
  const consenters = consentersOf(timeline, channel);
  const reporters = uniqueIds(signs.map(({ node }) => node));
  // One orderer that has lost contact with the others does not mean that the channel has no leader.
  const led = [...latest].filter(([orderer, leader]) => leader !== null && !reporters.includes(orderer));
  const isLed = led.length >= quorumOf(consenters.at(from).length, consenters.isBft);
  // The first election belongs to the start, because Raft's first term has no leader.
  const isFirstElection = signs.some(({ says }) => says.has('first_election'));
  const isAtStart = isFirstElection || signs.every(({ node, at }) => at - timeline.lastStart(node, at) < STARTUP_MS);
  const isElected = views.some(({ at, leader }) => leader !== null && at >= signs.at(-1)!.at);
  // Peers do not log when an orderer has a leader again, so only their repeated reports show that the orderer still had none.
  const lasted = (isElected || signs.some(({ kind }) => kind === 'no_leader') ? until : signs.at(-1)!.at) - from;
  const usualMs = !isAtStart ? STALL_MS : isElected ? STARTUP_MS : SETTLING_MS;
  const hasNeverHadOne =
    isFirstElection &&
    !views.some(({ leader }) => leader !== null) &&
    timeline.blocks(channel).every(({ number }) => number === 0);
  // If only one orderer lacked a leader, the fault may be its own.
  const orderers = uniqueIds(signs.map((one) => (one.kind === 'delivery_refused' && one.other) || one.node));
  const isOfOne =
    orderers.length === 1 &&
    timeline.isOrderer(orderers[0]!) &&
    (timeline.blockAfter(channel, from) ?? Infinity) - from < APART_MS;
  const [stall, to] = [stalledLeader(signals, channel, signs, end), end?.at ?? null];
  const failingUntil = to === null ? null : lastUnanswered(timeline, channel, to);
  // Name the leader only for complaints in Go's logs. FTL's orderers report their evidence against a leader in a separate record.
  const replaced = stall?.isLogged && stall.wasReplaced ? [stall.leader] : null;
  const isBrief = isLed || (end === null && isElected) || lasted < usualMs;
  return {
    type: 'leaderless',
    fact: {
      signs,
      reporters,
      loner: isOfOne ? orderers[0]! : null,
      hasNeverHadOne,
      isLed,
      complaint: stall,
      failingUntil,
    },
    kind: 'no_leader',
    area: 'ordering',
    // Only a critical incident counts against the channel's availability.
    severity: isOfOne && stall === null ? 'error' : 'critical',
    channel,
    nodes: [],
    affectedNodes: reporters,
    subject: `no_leader ${channel} ${replaced?.[0]}`,
    from,
    to,
    // An election does not end the fault while submissions still fail.
    ...(failingUntil !== null && { openUntil: timeline.at - failingUntil <= SETTLING_MS ? null : failingUntil }),
    ...(stall && { waitingSince: stall.waitingSince }),
    element: { nodes: orderers.length === 1 ? orderers : (replaced ?? []) },
    ifHarmless: isBrief && !stall?.isLogged && failingUntil === null ? 'drop' : null,
    evidence: [...signs.map(seenIn), ...(end?.seen ?? [])],
    fit: fitOfStandstill(channel, { from, to }),
  };
}

/** The last of the submissions that orderers left unanswered without a pause after a time; null if there are none. */
function lastUnanswered(timeline: Timeline, channel: string, after: number): number | null {
  const last = between(unansweredSubmissions(timeline), after, Infinity)
    .filter((one) => one.channel === channel)
    .reduce((until, { at }) => (at - until <= SETTLING_MS ? at : until), after);
  return last > after ? last : null;
}

/** Finds a BFT leader that is running but, according to its followers, does not order their requests. */
function stalledLeader({ timeline, outages }: Signals, channel: string, signs: readonly Report[], end: End | null) {
  const timeouts = signs.filter(isRequestTimeout);
  const logged = timeouts.flatMap(({ at: time, node, leaderSeat }) =>
    leaderSeat === null ? [] : { at: time, orderer: node, leader: timeline.names.ofSeat(channel, leaderSeat) },
  );
  // FTL's orderers record their complaints separately, at the time of the view change.
  const recorded = between(timeline.complaints, signs[0]!.at - IN_FLIGHT_MS, signs[0]!.at + IN_FLIGHT_MS);
  const complaints =
    logged.length > 0 ? logged : recorded.filter((one) => one.reason === 'request' && one.channel === channel);
  if (complaints[0] === undefined) {
    return null;
  }
  const { at, leader } = complaints[0];
  const period = { from: signs[0]!.at - SETTLING_MS, to: end?.at ?? null };
  const isOrderer = (id: string) => timeline.isOrderer(id);
  const next = between(timeline.views, period.from, end?.at ?? 0).findLast((one) => one.channel === channel)?.leader;
  // Followers complain about the leader whatever stops the ordering.
  const wasReplaced =
    (next ?? leader) !== leader &&
    !outages.some((one) => isOrderer(one.node) && one.node !== leader && overlaps(one, period)) &&
    !failedLinksOf(timeline).some((one) => one.ends.every(isOrderer) && overlaps(one, period));
  const waitingSince = timeouts.reduce((first, one) => Math.min(first, one.at - (one.waitedMs ?? 0)), signs[0]!.at);
  const by = uniqueIds(complaints.map(({ orderer }) => orderer));
  return { at, by, leader, wasReplaced, waitingSince, isLogged: logged.length > 0 };
}
