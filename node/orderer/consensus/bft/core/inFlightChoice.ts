import type { Proposal } from './messages.ts';

/** What one consenter's view data says about the next decision. */
export type Testimony = { readonly proposal: Proposal; readonly digest: string; readonly prepared: boolean } | null;

export type Choice =
  /** No block can have been decided. The new leader is free. */
  | { readonly kind: 'free' }
  /** This proposal may have been decided, and an honest consenter has verified it. */
  | { readonly kind: 'vouched'; readonly proposals: readonly [Proposal] }
  /**
   * No other proposal than these can have been decided. The first valid one is taken. Go's consenters do not know this
   * case.
   */
  | { readonly kind: 'unvouched'; readonly proposals: readonly Proposal[] }
  /** More view data is needed. */
  | { readonly kind: 'open' };

/**
 * Decides what a new view must finish first. A decided proposal was signed by a quorum, so each quorum of testimonies
 * has an honest one that reports it as prepared, which rules out `free` and all other proposals.
 */
export function chooseInFlight(testimonies: readonly Testimony[], quorum: number, witnesses: number): Choice {
  const count = (test: (testimony: Testimony) => boolean): number => testimonies.filter(test).length;
  const prepared = new Map(testimonies.flatMap((one) => (one?.prepared ? [[one.digest, one.proposal] as const] : [])));
  const candidates = Array.from(prepared, ([digest, proposal]) => ({
    proposal,
    holders: count((one) => one?.digest === digest),
    signers: count((one) => one?.digest === digest && one.prepared),
  }));
  const empty = count((one) => one === null);
  const vouched = candidates.find(({ holders }) => holders >= witnesses && holders + empty >= quorum);
  if (vouched !== undefined) {
    return { kind: 'vouched', proposals: [vouched.proposal] };
  }
  const unsigned = count((one) => !one?.prepared);
  if (unsigned >= quorum) {
    return { kind: 'free' };
  }
  const possible = candidates.filter(({ signers }) => signers + unsigned >= quorum);
  possible.sort((a, b) => b.signers - a.signers || b.holders - a.holders);
  return possible.length > 0
    ? { kind: 'unvouched', proposals: possible.map(({ proposal }) => proposal) }
    : { kind: 'open' };
}
