import { compareText } from '#base/compareText.ts';
import { countUntil, firstAbove } from '#base/countUntil.ts';
import { EXITS } from '../record/nodeEvents.ts';
import type { LeaderTerm, StreamSeen } from './summaries.ts';
import { approximateTime } from '#base/timestamps.ts';
import { silenceBegan } from './leaderReports.ts';
import type { MemberChange, Network } from './network.ts';

/** A period in which a node did not run, or no other peer of the channel saw it online. */
interface Absence {
  readonly node: string;
  readonly from: string;
  /** Null if it has not come back. */
  until: string | null;
}

/**
 * The channel's leader terms. A leader that stops does not always report the end of its term. Therefore a term ends here when the node is
 * known to have stopped: it reported so itself, or the last peer that saw it online reported it offline. If it comes back online without a
 * restart before another leader replaces it, the term continues.
 * @param streams show when each node's records end
 */
export function endedTerms(
  network: Network,
  channel: string,
  streams: readonly StreamSeen[],
  terms = network.leaders(channel),
): readonly LeaderTerm[] {
  if (terms.length === 0) {
    return terms;
  }
  const leaders = new Set(terms.map(({ node }) => node));
  const changes = network.memberChanges(channel);
  const absences = [
    ...exitsOf(network, leaders),
    ...(changes.some(({ peer }) => leaders.has(peer)) ? offlinePeriods(changes) : []),
    ...silenceOfLastLeader(network, channel, streams),
  ];
  const byNode = Map.groupBy(
    absences.toSorted((a, b) => compareText(a.from, b.from)),
    ({ node }) => node,
  );
  return terms.map(({ channel: name, kind, msp, node, from, to }) => {
    const own = byNode.get(node) ?? [];
    const during = own.slice(
      countUntil(own, (one) => one.from <= from),
      countUntil(own, (one) => to === null || one.from < to),
    );
    return { channel: name, kind, msp, node, from, to: during.find((one) => isAbsentAt(to, one))?.from ?? to };
  });
}

export function lastingConsensusTerms(network: Network, channel: string, streams: readonly StreamSeen[]): LeaderTerm[] {
  const open = network.leaders(channel).filter(({ kind, to }) => kind === 'consensus' && to === null);
  return endedTerms(network, channel, streams, open).filter(({ to }) => to === null);
}

/** Whether the absence began before the end of the term and lasted until then. */
function isAbsentAt(end: string | null, { from, until }: Absence): boolean {
  return end === null ? until === null : from < end && (until === null || until >= end);
}

/** A running leader writes a record within this time before a follower abandons it: a block, or that it cannot reach the follower. */
const SIGN_OF_LIFE_US = 3_000_000;

/**
 * If the leader dies together with followers, too few are left to end its term. A surviving follower looks the same as a follower that was
 * cut off, except that the leader's records have ended.
 */
function silenceOfLastLeader(network: Network, channel: string, streams: readonly StreamSeen[]): Absence[] {
  const term = network.leaders(channel).findLast(({ kind }) => kind === 'consensus');
  if (term?.to !== null) {
    return [];
  }
  const own = streams.filter(
    ({ name, type }) => type === 'fabric-orderer' && network.resolve({ name, kind: 'orderer' }).id === term.node,
  );
  const lastSeen = Math.max(...own.map(({ last }) => last));
  const lastReports = new Map(network.leaderReports(channel).map((report) => [report.observer, report]));
  // Ignore BFT complaints. An idle BFT leader does not hear its followers, so it writes no record when one of them is cut off.
  return [...lastReports.values()]
    .filter(({ complaint }) => complaint === undefined)
    .filter(({ leader, at }) => leader === null && own.length > 0 && approximateTime(at) - lastSeen > SIGN_OF_LIFE_US)
    .map((report) => ({ node: term.node, from: silenceBegan(report), until: null }));
}

function exitsOf({ events, nodes }: Network, leaders: ReadonlySet<string>): Absence[] {
  return events
    .filter(({ kind, node }) => leaders.has(node) && EXITS.has(kind))
    .map(({ node, from }) => {
      const starts = nodes.find(({ id }) => id === node)?.starts ?? [];
      return { node, from, until: firstAbove(starts, from) };
    });
}

/**
 * Periods in which at least one peer reported the node offline, and no other peer still saw it online. Two peers that stop at the same time
 * have no such period, because each of them was the last to see the other one.
 */
function offlinePeriods(changes: readonly MemberChange[]): Absence[] {
  const periods: Absence[] = [];
  const current = new Map<string, Absence>();
  const endAt = (node: string, at: string): void => {
    const absence = current.get(node);
    if (absence !== undefined) {
      absence.until = at;
      current.delete(node);
    }
  };
  /** Each observer's last report, by peer. */
  const reports = new Map<string, Map<string, boolean>>();
  for (const { peer, observer, at, isOnline } of changes) {
    const ofPeer = reports.get(peer) ?? new Map<string, boolean>();
    reports.set(peer, ofPeer.set(observer, isOnline));
    endAt(observer, at);
    if (isOnline) {
      endAt(peer, at);
    } else if (!current.has(peer) && ![...ofPeer.values()].includes(true)) {
      const absence = { node: peer, from: at, until: null };
      periods.push(absence);
      current.set(peer, absence);
      // The peer's observations from before it went offline no longer count.
      for (const others of reports.values()) {
        others.delete(peer);
      }
    }
  }
  return periods;
}
