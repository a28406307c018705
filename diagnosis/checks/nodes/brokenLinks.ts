import { paragraph } from '#trace/texts/templates.ts';
import { withStandstill } from '../../hypotheses/ofOrdering/orderingFit.ts';
import { splitQuorums } from '../../hypotheses/ofOrdering/quorum.ts';
import { CONSENTER_CUT, orderedNothing, type Stall, stallsAfter } from '../../reach/stalls.ts';
import { ledChannels, nodeIncident } from '../../hypotheses/ofNodes/nodeIncidents.ts';
import { cutsOf, isDuring, isLogged, mutualCutsOf, shareEnd, starvingCut, wereCut } from '../../reach/cuts.ts';
import { faultsAmong, nodesOf, reportsIn } from '../../reach/describeLinks.ts';
import { explainLinks } from '../../hypotheses/ofNodes/explainLinks.ts';
import { failedLinksOf, type Link } from '../../reach/matrix.ts';
import { newAddressesOf } from '../../reach/newAddresses.ts';
import { between, endOf, endOfAll, isWithin, laterEnd, MINUTE, overlaps, SECOND } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Check, Signals } from '../../hypotheses/check.ts';
import {
  APART_MS,
  BRIEF_MS,
  IN_FLIGHT_MS,
  NOTICE_MS,
  SETTLING_MS,
  STALL_MS,
  STOPPING_MS,
} from '../../signals/durations.ts';
import { absorb, type Hypothesis } from '../../hypotheses/hypothesis.ts';
import { seenIn } from '../../signals/seen.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';

/** Finds links that fail although no outage explains it, with the blocks that they delay and the quorums that they break. */
export const brokenLink: Check = (signals) => {
  const { timeline, outages } = signals;
  const links = [...cutsOf(timeline), ...failedLinksOf(timeline).filter((one) => isUnexplained(signals, one))];
  const groups = faultsAmong(links, (first, next) => isSameFault(timeline, first, next));
  const failed = outages.filter(({ isIsolated }) => !isIsolated).map((one) => nodeIncident(timeline, one));
  const quorums = splitQuorums(timeline, failed);
  const incidents = groups.flatMap((group) => {
    const incident = incidentOf(signals, group);
    const isPart = (quorum: Hypothesis) =>
      incident.subject === CONSENTER_CUT &&
      (incident.channel ?? quorum.channel) === quorum.channel &&
      overlaps(incident, quorum) &&
      // A broken link that had already kept a node from receiving its blocks is a separate incident.
      incident.from >= quorum.from - (incident.severity === 'warning' ? MINUTE : STALL_MS) &&
      Math.min(endOf(incident), timeline.at) <= endOf(quorum) + MINUTE &&
      (incident.to !== null || quorum.to === null);
    const index = quorums.findIndex(isPart);
    if (index >= 0) {
      quorums[index] = absorb(quorums[index]!, incident);
      return [];
    }
    return (incident.subject === CONSENTER_CUT ? stallsAfter(timeline, group) : [])
      .filter((stall) => !quorums.some((one) => one.channel === stall.channel && overlaps(one, stall)))
      .reduce(withStall, incident);
  });
  return [...incidents, ...quorums];
};

/** FTL's nodes report the exact period of a failure, so their links count without a sign of life from the called node. */
function isUnexplained({ timeline, outages }: Signals, link: Link): boolean {
  const { ends, failedUntil, reports } = link;
  const { at, kind } = reports[0]!;
  return (
    !isLogged(link) &&
    kind !== 'handshake_failed' &&
    failedUntil - at >= BRIEF_MS &&
    !wereCut(timeline, ends, at) &&
    !outages.some(
      (one) =>
        ends.includes(one.node) &&
        (isWithin(at, one, STOPPING_MS, IN_FLIGHT_MS) ||
          (one.from > at && one.from < Math.min(at + MINUTE, endOf(link)))),
    )
  );
}

/** Whether two links broke together, or are the same link before and after a restart or a moment in which it worked. */
function isSameFault(timeline: Timeline, first: Link, next: Link): boolean {
  const [update, nextUpdate] = [first, next].map((link) => newAddressesOf(timeline).get(link)?.at);
  if (update !== undefined || nextUpdate !== undefined) {
    return update === nextUpdate;
  }
  if (first.ends.every((id) => next.ends.includes(id))) {
    const starts = first.ends.flatMap((id) => between(timeline.node(id).starts, first.from, next.from + SECOND));
    return isWithin(next.from, first, 0, starts.length > 0 || isLogged(next) ? SETTLING_MS : APART_MS);
  }
  const isOfCluster = [first, next].every(
    (one) => one.channel === first.channel && mutualCutsOf(timeline).includes(one),
  );
  return isOfCluster
    ? overlaps(first, next) && next.from - first.from <= MINUTE
    : shareEnd(first, next) && isWithin(next.from, first, 0, isLogged(next) ? SETTLING_MS : 0);
}

const withStall = (hypothesis: Hypothesis, stall: Stall): Hypothesis => ({
  ...withStandstill(hypothesis, stall.channel, stall),
  severity: 'critical',
  cause: paragraph(hypothesis.cause, orderedNothing(stall.channel, stall.to - stall.from)),
});

/** Matches the calls that failed on one of the links, or whose gateway then knew too few peers. */
const fitOfLinks =
  (links: readonly Link[]): Hypothesis['fit'] =>
  ({ errors, summary: { state } }) => {
    const isOnLink = errors.some(({ at, by, called, says, failure }) =>
      links.some(
        (link) =>
          link.ends[0] === by &&
          isDuring(at, link) &&
          (called === null
            ? says.has('too_few_peers') && link.reports[0]!.kind === 'peer_unreachable'
            : called === link.ends[1] && (failure !== null || says.has('tls_failed'))),
      ),
    );
    return isOnLink && (state === 'rejected' || state === 'valid') ? 'by_node' : null;
  };

function incidentOf({ timeline, outages, transactions }: Signals, links: readonly Link[]): Hypothesis {
  const starved = outages.filter((one) => one.isIsolated && links.includes(starvingCut(timeline, one.node, one.from)!));
  const from = Math.min(links[0]!.from, isLogged(links[0]!) ? (starved[0]?.from ?? Infinity) : Infinity);
  const [all, healed] = [nodesOf(links), endOfAll(links)];
  const consenters = nodesOf(links.filter(({ ends }) => timeline.isOrderer(ends[0])));
  const named = uniqueIds(links.map(({ channel }) => channel));
  const led = consenters.flatMap((node) => ledChannels(timeline, { node, from })).filter((one) => named.includes(one));
  const fitOfCalls = fitOfLinks(links);
  // A leader that is cut off from too many consenters produces no block.
  const stopping = (fault: Hypothesis, channel: string) =>
    withStandstill(fault, channel, { from, to: timeline.blockAfter(channel, from + IN_FLIGHT_MS) ?? healed });
  const isFelt =
    starved.length > 0 ||
    between(transactions, from - NOTICE_MS, healed ?? Infinity).some(
      // On BFT, a client gets an error if too few orderers were reached, even if its transaction becomes valid.
      (one) =>
        (one.summary.state === 'rejected' || one.errors.some(({ says }) => says.has('too_few_orderers'))) &&
        fitOfCalls(one) !== null,
    );
  const shared = timeline.channels.filter((one) => all.filter((id) => timeline.node(id).channels.has(one)).length > 1);
  const hypothesis: Hypothesis = {
    area: consenters.length > 0 ? 'ordering' : 'peers',
    severity: isFelt ? 'error' : 'warning',
    channel: theOnly(links.some(({ channel }) => channel === null) ? shared : named),
    ...(links.some((one) => mutualCutsOf(timeline).includes(one)) && { subject: CONSENTER_CUT }),
    affectedNodes: all,
    from,
    to: starved.map(({ to }) => to ?? (links.every(isLogged) ? null : healed)).reduce(laterEnd, healed),
    ifHarmless: !isFelt && links.every((one) => isLogged(one) && one.failedUntil - from < SETTLING_MS) ? 'drop' : null,
    evidence: reportsIn(links).map(seenIn),
    fit: fitOfCalls,
    ...explainLinks(timeline, links, starved),
  };
  return starved.map((one) => nodeIncident(timeline, one)).reduce(absorb, led.reduce(stopping, hypothesis));
}
