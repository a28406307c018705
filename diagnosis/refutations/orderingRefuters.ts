// The facts that show that a channel could order transactions.
import { memoised } from '#base/memoised.ts';
import { quorumOf } from '#base/quorums.ts';
import { EXITS } from '#trace/record/nodeEvents.ts';
import { didOrderingFail } from '../observations/ofOrdering/orderingFit.ts';
import { consentersOf } from '../signals/consenters.ts';
import { APART_MS, NOTICE_MS, STALL_MS } from '../signals/durations.ts';
import type { Report } from '../signals/reports.ts';
import { between, byTime, endOf, groupedBy, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { DROPPED, type Refuter } from './claim.ts';
import { isOnlySilentToFtl } from './nodeRefuters.ts';

/** The channels that have no quorum without these orderers. */
const channelsNeeding = (timeline: Timeline, nodes: readonly string[], at: number): string[] =>
  timeline.channels.filter((channel) => {
    const consenters = consentersOf(timeline, channel);
    const all = consenters.at(at);
    const needed = consenters.isOnKafkaAt(at) ? 1 : quorumOf(all.length, consenters.isBft);
    return consenters.isComplete && all.filter((id) => !nodes.includes(id)).length < needed;
  });

/**
 * While only FTL missed an orderer, a channel that needs the same orderers committed a new transaction. The times of transactions are used,
 * because blocks have none without logs. A late commit does not count, because the orderers may have come back.
 */
export const orderedMeanwhile: Refuter = (claim, signals) => {
  const { timeline, outages } = signals;
  const { nodes, channel, from } = claim;
  const unconfirmed = nodes.filter((node) => isOnlySilentToFtl(signals, node, claim));
  const silentUntil = outages.filter((one) => unconfirmed.includes(one.node) && overlaps(one, claim)).map(endOf);
  const until = Math.min(Math.min(...silentUntil) - NOTICE_MS, from + NOTICE_MS);
  const hasCommitted = (one: string) =>
    (timeline.evidence.firstSuccess({ after: from + APART_MS, channel: one, isCommitted: true }) ?? Infinity) < until;
  const channels = [...new Set([channel ?? [], channelsNeeding(timeline, nodes, from)].flat())];
  return unconfirmed.length > 0 && channels.some(hasCommitted) ? DROPPED : null;
};

/** A peer's pause between two attempts grows by a fifth each time, so a silence of this many times the last pause has another reason. */
const PAUSES = 10;

/** A peer's subscription to the blocks of a channel, or its failure. */
interface Attempt {
  readonly at: number;
  readonly peer: string;
  readonly channel: string | null | undefined;
  readonly failure?: Report['kind'];
}

/** The subscriptions that lasted, each with the time from which that is certain. Sorted by time. */
const heldSubscriptionsOf = memoised((timeline: Timeline) => {
  const { evidence, names, reports } = timeline;
  const subscriptions = evidence.network.factsAt('deliver.subscribe').map(({ record, record: { ftl } }) => ({
    at: Date.parse(record['@timestamp']),
    peer: names.ofWriter(record, ftl.receiver),
    channel: ftl.channel,
  }));
  const failures = reports
    .filter(({ kind, isEnd }) => !isEnd && (kind === 'delivery_refused' || kind === 'orderer_unreachable'))
    .map(({ at, node, channel, kind }) => ({ at, peer: node, channel, failure: kind }));
  const attempts: Attempt[] = [...subscriptions, ...failures].toSorted(byTime);
  return groupedBy(attempts, ({ peer, channel }) => `${peer} ${channel}`)
    .flatMap((own) => own.slice(1).flatMap((one, n) => ifHeld(timeline, own[n]!, one, own[n + 2])))
    .toSorted(byTime);
});

function ifHeld(timeline: Timeline, before: Attempt, { at, peer, channel, failure }: Attempt, next?: Attempt) {
  // An orderer needs up to an election timeout to find that it has no leader. One that went away next had less time.
  const timeoutMs = next?.failure === 'orderer_unreachable' ? APART_MS : STALL_MS;
  const until = at + Math.max(timeoutMs, PAUSES * (at - before.at));
  const isHeld =
    failure === undefined &&
    (next?.at ?? Infinity) >= until &&
    (timeline.ranThrough(peer, at, until) || (timeline.isFollowedAt(at) && until <= timeline.at)) &&
    !timeline.hasStarted(peer, at, until) &&
    !timeline.reportsBy(peer, at, until).some(({ kind }) => EXITS.has(kind));
  return isHeld ? [{ at, until, channel }] : [];
}

/**
 * An orderer without a leader ends the subscriptions of peers, which try again at once. So a subscription that lasts shows a leader, even
 * on an idle channel. The orderers' own logs say more, and so does a submission that fails meanwhile, because a frozen orderer ends nothing.
 */
export const heldSubscription: Refuter = (claim, { timeline, transactions }) => {
  const { channel, from } = claim;
  const reports = between(timeline.reports, from - 1, endOf(claim));
  if (reports.some((one) => one.kind === 'no_leader' && one.channel === channel)) {
    return null;
  }
  const hasFailure = (after: number, until: number) =>
    between(transactions, after, until).some((call) => call.summary.channel === channel && didOrderingFail(call));
  const held = between(heldSubscriptionsOf(timeline), from, endOf(claim) - 1).find(
    (one) => one.channel === channel && !hasFailure(one.at, one.until),
  );
  return held === undefined ? null : { outcome: 'interrupted', at: held.at };
};
