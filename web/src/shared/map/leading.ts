import { appendTo } from '#base/getOrMake.ts';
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
 * The leaders in this time range, by node ID. Two leaders at once are both included, because that is a problem that users need to see.
 */
export function leadingIn(
  terms: readonly LeaderTerm[],
  { from, to }: TimeWindow,
  channel?: string | null,
): Map<string, Leading[]> {
  const endOf = (term: LeaderTerm) => Math.min(to, term.to === null ? Infinity : Date.parse(term.to));
  const within = terms.filter(
    (term) => Date.parse(term.from) < to && endOf(term) >= from && term.channel === (channel ?? term.channel),
  );
  const leading = new Map<string, Leading[]>();
  for (const own of Map.groupBy(within, ({ node, channel: on, kind }) => `${node} ${on} ${kind}`).values()) {
    const [{ node, channel: on, kind }] = own as [LeaderTerm];
    appendTo(leading, node, { channel: on, kind, last: own.map(endOf).includes(to) });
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
