import { quorumOf } from '#base/quorums.ts';
import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import type { Cause } from '../../causes/findCause.ts';
import { isOnlySeenByFtl, probeFailuresIn, type OutageSignal } from '../../outages/outageSignal.ts';
import { mutualCutsOf } from '../../reach/cuts.ts';
import { nodesOf } from '../../reach/describeLinks.ts';
import type { Link } from '../../reach/matrix.ts';
import { neverReached, newAddressesOf } from '../../reach/newAddresses.ts';
import { consentersOf } from '../../signals/consenters.ts';
import { APART_MS, IN_FLIGHT_MS, NOTICE_MS, REPORT_HOLDS_MS } from '../../signals/durations.ts';
import { keptUp } from '../../signals/lags.ts';
import { seenIn } from '../../signals/seen.ts';
import { between, endOf, groupsOf, isWithin, maxBy, type Period } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { including, spanningAll, withStandstill } from '../group.ts';
import type { Observation } from '../observation.ts';
import { type OutageFact, reasonOf } from '../ofNodes/outageCase.ts';
import { fitOfStandstill, stopping } from './orderingFit.ts';

type Away = Observation<'outage'>;

/** Groups the outages that broke a channel's quorum. If the loss of a quorum is refuted, its outages stay apart. */
export function withLostQuorums(
  timeline: Timeline,
  outages: readonly Away[],
  isRefuted: (loss: Observation) => boolean,
): Observation[] {
  const quorums: Observation[] = [];
  const kept = new Map<Away, Observation>(outages.map((one) => [one, one]));
  for (const channel of timeline.channels) {
    const consenters = consentersOf(timeline, channel);
    for (const { period, away } of standstills(timeline, channel, outages)) {
      let quorum: Observation = lostQuorum(timeline, channel, period, away);
      if (isRefuted(quorum)) {
        continue;
      }
      const isAlone = consenters.at(period.from).length === 1;
      if (isAlone || consenters.isOnKafkaAt(period.from)) {
        // On Kafka, the last orderer to fail stops the channel.
        const only = isAlone ? away[0]! : maxBy(away, ({ from }) => from);
        const known = stopping(kept.get(only) ?? only, channel, period);
        const state = isAlone ? 'alone' : 'all_away';
        // Call it critical only if the configuration is known, because otherwise there may be orderers that no log names.
        kept.set(only, consenters.isComplete ? withStandstill(known, { channel, state }) : known);
        continue;
      }
      // Without the configuration there may be more orderers than the logs name, so the loss of one proves nothing.
      if (!consenters.isComplete && uniqueIds(away.flatMap(({ nodes }) => nodes)).length < 2) {
        continue;
      }
      const hasCommonReason = commonReason(away.map(({ fact }) => fact)) !== null;
      for (const one of away) {
        // An orderer without a collected log counts as back with the quorum, because its return may leave no record.
        const { node, signals, own } = one.fact.outage;
        const isOnlyHeardOf =
          !timeline.hasLog(node) && probeFailuresIn(signals).length === 0 && signals.at(-1)!.at < endOf(period);
        const isBack =
          isOnlyHeardOf || endOf(one) <= endOf(period) + NOTICE_MS || timeline.at < endOf(period) + APART_MS;
        // An orderer that needs more than a start keeps its own incident.
        const hasOwnCause = !hasCommonReason && own.some(({ kind }) => kind !== 'stopped');
        if (one.from >= period.from - NOTICE_MS && isBack && !hasOwnCause) {
          quorum = { ...including(quorum, one, 'quorum'), from: Math.min(quorum.from, one.from) };
          kept.delete(one);
        }
      }
      quorums.push(quorum);
    }
  }
  return [...kept.values(), ...acrossChannels(timeline, quorums)];
}

const isOfProbes = ({ fact }: Away): boolean => isOnlySeenByFtl(fact.outage.signals);

/** Groups a fault that the same orderers have on every channel. Fewer channels stay apart, because no channel means all channels. */
export function acrossChannels(timeline: Timeline, faults: readonly Observation[]): Observation[] {
  const until = ({ to }: Period) => to ?? timeline.at;
  const areAlike = (a: Observation, b: Observation) =>
    a.severity === b.severity &&
    a.nodes.join() === b.nodes.join() &&
    Math.max(Math.abs(a.from - b.from), Math.abs(until(a) - until(b))) <= NOTICE_MS;
  const openFirst = faults.toSorted((a, b) => Number(b.to === null) - Number(a.to === null) || a.from - b.from);
  return groupsOf(openFirst, areAlike).flatMap((group) =>
    uniqueIds(group.map(({ channel }) => channel)).length < Math.max(2, timeline.channels.length)
      ? group
      : Object.assign(spanningAll(group, 'same'), { channel: null }),
  );
}

/** The reason that all these orderers gave for their failures. Stopped channels have their own remedy. */
export function commonReason(away: readonly OutageFact[]): Cause | null {
  const reasons = away.map(({ state: { kind, reports } }) =>
    reports && kind !== 'channel_stopped' ? reasonOf(reports.at(-1)!) : null,
  );
  return reasons.length > 1 && reasons.every((one) => one?.id === reasons[0]?.id) ? reasons[0]! : null;
}

/** The outages that make one of the channel's consenters unavailable. */
const membersOf = (timeline: Timeline, channel: string, all: readonly Away[]): Away[] =>
  all.filter(
    ({ kind, channel: own, fact: { outage } }) =>
      !outage.isBrief &&
      consentersOf(timeline, channel).at(outage.from).includes(outage.node) &&
      // An orderer that only writes its blocks late still votes.
      (kind !== 'peer_behind' || outage.signals.length > outage.lags.length + probeFailuresIn(outage.signals).length) &&
      // An orderer that has lost the leader of one channel may still work on the others.
      (kind !== 'node_cut_off' || !keptUp(timeline, outage, channel)) &&
      (kind !== 'channel_stopped' || (own ?? channel) === channel),
  );

/** Whether no broken link is left once at most `spare` consenters are set aside. */
export function canAvoid(cuts: readonly Pick<Link, 'ends'>[], spare: number): boolean {
  const without = (id: string) => cuts.filter(({ ends }) => !ends.includes(id));
  return cuts[0] === undefined || (spare > 0 && cuts[0].ends.some((id) => canAvoid(without(id), spare - 1)));
}

/**
 * The periods without a block in which too many orderers were unavailable. With `cuts`, returns instead the periods in which enough of them
 * ran, but could not all reach each other. `back` is the time when enough of the faults had ended.
 */
function standstills(timeline: Timeline, channel: string, outages: readonly Away[], cuts: Link[] = []) {
  const consenters = consentersOf(timeline, channel);
  const members = membersOf(timeline, channel, outages);
  const isLost = (at: number, since: number) => {
    const count = consenters.at(since).length;
    const away = members.filter((one) => isAwayAt(timeline, one, cuts.length > 0 ? at : since) && endOf(one) > at);
    const absent = new Set([...away.flatMap(({ nodes }) => nodes), ...neverReached(timeline, channel, since)]);
    const spare = count - absent.size - (consenters.isOnKafkaAt(since) ? 1 : quorumOf(count, consenters.isBft));
    const broken = cuts.filter((cut) => cut.from <= at && at < endOf(cut) && !cut.ends.some((id) => absent.has(id)));
    return cuts.length > 0 ? spare >= 0 && !canAvoid(broken, spare) : spare < 0 && away.length > 0;
  };
  const changes = [...members, ...cuts].flatMap(({ from, to }) => [from, to ?? from]).toSorted((a, b) => a - b);
  const found: { period: Period; back: number; away: Away[] }[] = [];
  for (const from of changes) {
    if (isLost(from, from) && !found.some(({ period }) => isWithin(from, period))) {
      const back = changes.find((at) => at > from && !isLost(at, from)) ?? Infinity;
      // The times of faults are not exact enough to prove a shorter overlap.
      const period = back - from < SECOND_MS ? null : standstillFrom(timeline, channel, from, back);
      if (period !== null) {
        const until = Math.min(endOf(period), back);
        const away = members.filter((one) => (one.from > from ? one.from < until : isAwayAt(timeline, one, from)));
        found.push({ period, back, away });
      }
    }
  }
  return found;
}

/** The quorums of BFT channels that broken links have split. */
export const splitQuorums = (timeline: Timeline, outages: readonly Away[]): Observation[] =>
  [...Map.groupBy(mutualCutsOf(timeline), ({ channel }) => channel!)].flatMap(([channel, all]) =>
    standstills(timeline, channel, outages, all).map(({ period, back, away }) => {
      const cuts = all.filter((cut) => cut.from < back && endOf(cut) > period.from);
      return Object.assign(quorumLost(channel, period), {
        fact: { away: away.map(({ fact }) => fact), unstarted: [], cuts, oneSide: [] },
        nodes: uniqueIds([...nodesOf(cuts), ...away.flatMap(({ nodes }) => nodes)]),
        evidence: cuts.map(({ reports }) => seenIn(reports[0]!)),
        records: recordsOf(away),
      });
    }),
  );

/** The time without a block after a quorum was lost; null if it is too short. @param back when enough orderers worked again */
function standstillFrom(timeline: Timeline, channel: string, from: number, back: number): Period | null {
  // A block proves a quorum, whatever the outages suggest. The last block may have been agreed just before the loss.
  const next = timeline.blockAfter(channel, from + IN_FLIGHT_MS) ?? Infinity;
  const isIdle = back !== Infinity && between(timeline.blocks(channel), back, back + NOTICE_MS).length === 0;
  const to = isIdle ? Math.min(back, next) : next;
  if (to === Infinity) {
    return timeline.at >= from ? { from, to: null } : null;
  }
  return Math.min(to, timeline.at) - from >= APART_MS ? { from, to } : null;
}

const quorumLost = (channel: string, period: Period) =>
  ({
    type: 'quorum',
    kind: 'quorum_lost',
    area: 'ordering',
    severity: 'critical',
    channel,
    ...period,
    fit: fitOfStandstill(channel, period),
  }) as const;

/** An orderer without a collected log may have recovered unnoticed, so old failed contacts do not prove that it is still unavailable. */
export function isAwayAt(timeline: Timeline, away: Away, at: number): boolean {
  const { node, signals } = away.fact.outage;
  const isKnown = (one: OutageSignal) =>
    one.type !== 'failed_contact' ||
    one.holdsUntilSuccess === true ||
    // A report of silence holds only for a minute, because no node reports when a silent orderer responds again.
    isWithin(one.at, { from: at, to: at }, one.failure === 'silent' ? MINUTE_MS : REPORT_HOLDS_MS, REPORT_HOLDS_MS);
  const { life, contacts } = timeline.node(node);
  // A contact by another node overrides the failure, because a gateway repeats an old "connection refused" until it reconnects.
  const isReached = between(contacts, at, Math.min(at + APART_MS, signals.at(-1)!.at)).length > 0;
  return isWithin(at, away) && (life.length > 0 || (signals.some(isKnown) && !isReached));
}

function lostQuorum(timeline: Timeline, channel: string, period: Period, away: readonly Away[]): Observation<'quorum'> {
  const unstarted = neverReached(timeline, channel, period.from);
  const nodes = uniqueIds([...away.flatMap((one) => one.nodes), ...unstarted]);
  const areAll = nodes.length === consentersOf(timeline, channel).at(period.from).length;
  // A node that is cut off also reports all others as unreachable. If only some refuse its connections, it did reach their hosts.
  const witnesses = away
    .flatMap(({ fact }) => fact.outage.signals)
    .map((one) => (one.type === 'failed_contact' && (one.failure !== 'refused' || areAll) ? one.by : null));
  // The peers of one organisation often share their connection to the orderers.
  const side = theOnly(witnesses.map((id) => (id && timeline.isPeer(id) ? (mspIdOf(id) ?? id) : id)));
  const oneSide = side === null ? [] : uniqueIds(witnesses);
  // FTL's own route fails in this way too, and the next block would show that.
  const mayBeOwnLink =
    areAll &&
    away.every((one) => isOfProbes(one) && one.fact.outage.probes.every(({ failure }) => failure === 'silent')) &&
    Math.min(endOf(period), timeline.at) - period.from < NOTICE_MS;
  return {
    ...quorumLost(channel, period),
    ...(mayBeOwnLink && { ifHarmless: 'drop' }),
    fact: { away: away.map(({ fact }) => fact), unstarted, cuts: [], oneSide },
    nodes,
    isAmbiguous: side !== null || away.some(isOfProbes),
    evidence: away.flatMap(({ evidence }) => evidence.slice(0, 1)),
    records: recordsOf(away).concat(
      [...newAddressesOf(timeline).keys()].flatMap(({ ends, reports }) =>
        unstarted.includes(ends[1]) ? reports[0]!.record : [],
      ),
    ),
  };
}

const recordsOf = (away: readonly Away[]): string[] =>
  away.flatMap(({ evidence }) => evidence.flatMap(({ records }) => records));
