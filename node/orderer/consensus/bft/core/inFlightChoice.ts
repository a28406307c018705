import type { Proposal, VoteHistory } from './messages.ts';
import { reachedBy } from './quorum.ts';

/** What one consenter's view data says about the next decision. */
export type Testimony = {
  readonly proposal: Proposal;
  readonly digest: string;
  /** Whether the consenter has locked the proposal (FTL) or signed it (Go). */
  readonly prepared: boolean;
  readonly history: VoteHistory | null;
} | null;

export type Choice =
  /** No block can have been decided. The new leader may propose any block. */
  | { readonly kind: 'free' }
  /** This proposal may have been decided, and an honest consenter has verified it. */
  | { readonly kind: 'vouched'; readonly proposals: readonly [Proposal] }
  /**
   * Only one of these proposals can have been decided. The first valid proposal is chosen. Go's consenters do not know this
   * case.
   */
  | { readonly kind: 'unvouched'; readonly proposals: readonly Proposal[] }
  /** More view data is needed. */
  | { readonly kind: 'open' };

/**
 * Decides what a new view must finish first. A signed proposal was locked by a quorum, so each quorum of testimonies
 * has an honest one that reports it as prepared, which rules out `free` and all other proposals.
 */
export function chooseInFlight(testimonies: readonly Testimony[], quorum: number, witnesses: number): Choice {
  const count = (test: (testimony: Testimony) => boolean): number => testimonies.filter(test).length;
  const prepared = new Map(testimonies.flatMap((one) => (one?.prepared ? [[one.digest, one.proposal] as const] : [])));
  const candidates = Array.from(prepared, ([digest, proposal]) => ({
    proposal,
    holders: count((one) => one?.digest === digest),
    lockers: count((one) => one?.digest === digest && one.prepared),
    allowing: count((one) => !one?.prepared || one.digest === digest || isOutvoted(one, testimonies, witnesses)),
  }));
  const empty = count((one) => one === null);
  const vouched = candidates.find(({ holders }) => holders >= witnesses && holders + empty >= quorum);
  if (vouched !== undefined) {
    return { kind: 'vouched', proposals: [vouched.proposal] };
  }
  if (count((one) => !one?.prepared) >= quorum) {
    return { kind: 'free' };
  }
  const possible = candidates.filter(({ allowing }) => allowing >= quorum);
  possible.sort((a, b) => b.lockers - a.lockers || b.holders - a.holders);
  return possible.length > 0
    ? { kind: 'unvouched', proposals: possible.map(({ proposal }) => proposal) }
    : { kind: 'open' };
}

/** Whether an honest consenter voted for another proposal in a later view, which shows that no quorum shares this lock. */
function isOutvoted(lock: NonNullable<Testimony>, testimonies: readonly Testimony[], witnesses: number): boolean {
  const dissents = testimonies.map(
    (one) => one?.history?.[one.digest === lock.digest ? 'dissentedIn' : 'votedIn'] ?? 0,
  );
  return lock.history !== null && reachedBy(witnesses, dissents) > lock.history.lockedIn;
}
