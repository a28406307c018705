import type { LeaderTerm } from '../api/types.ts';
import type { TimeWindow } from '../model/range.ts';
import { modelTexts } from '../model/texts.ts';
import { networkTexts } from './texts.ts';

const { text } = networkTexts;

/** A node's leadership in a time range. */
export interface Leading {
  readonly channel: string;
  /** `gossip`: the peers of its organisation; `consensus`: the ordering service. */
  readonly kind: LeaderTerm['kind'];
  /** Whether it was the leader at the end of the time range; false if only earlier. */
  readonly last: boolean;
}

/**
 * The leaders in this time range, by node ID. If no term reaches the end of the range (a recording ends earlier), the latest one counts as
 * current. Two leaders at once are both included, because that is a problem that users need to see.
 */
export function leadingIn(
  terms: readonly LeaderTerm[],
  { from, to }: TimeWindow,
  channel?: string | null,
): Map<string, Leading[]> {
  const offices = new Map<string, { term: LeaderTerm; begin: number; end: number }[]>();
  for (const term of terms) {
    const [begin, end] = [Date.parse(term.from), term.to === null ? Infinity : Date.parse(term.to)];
    if (begin >= to || end < from || term.channel !== (channel ?? term.channel)) {
      continue;
    }
    // Each organisation has its own gossip leader, and the ordering service has one for all its organisations.
    const office = `${term.channel} ${term.kind} ${term.kind === 'gossip' ? term.msp : ''}`;
    offices.set(office, [...(offices.get(office) ?? []), { term, begin, end }]);
  }
  const leading = new Map<string, Leading[]>();
  for (const held of offices.values()) {
    const latest = Math.min(to, Math.max(...held.map(({ end }) => end)));
    const byNode = new Map<string, Leading>();
    for (const { term, end } of held) {
      const last = end >= latest || (byNode.get(term.node)?.last ?? false);
      byNode.set(term.node, { channel: term.channel, kind: term.kind, last });
    }
    for (const [node, one] of byNode) {
      leading.set(node, [...(leading.get(node) ?? []), one]);
    }
  }
  return leading;
}

/**
 * `leads Org1’s peers on mychannel`, `led the ordering service on a, b earlier`; one line per kind of leadership.
 * @param organisation of the node; null if unknown
 */
export function leadingLines(leading: readonly Leading[], organisation: string | null): string[] {
  const peers = organisation === null ? text('itsPeers') : text('peersOf', { organisation });
  return [...Map.groupBy(leading, ({ kind, last }) => `${kind} ${last}`).values()].map((terms) => {
    const first = terms[0]!;
    const whom = first.kind === 'gossip' ? peers : text('theOrderingService');
    const channels = terms
      .map(({ channel }) => channel)
      .toSorted()
      .join(modelTexts.text('comma'));
    return text(first.last ? 'leads' : 'led', { whom, channels });
  });
}
