import { proposalDigest } from './digests.ts';
import type { Commit, Lock, Prepare, PrePrepare, SavedRecord, VoteHistory } from './messages.ts';

/** The last proposal that this node voted for. */
export interface InFlight {
  readonly prePrepare: PrePrepare;
  readonly digest: string;
  /** The view of the vote. It is later than the proposal's if a view change brought the proposal. */
  readonly votedIn: number;
  /** The last vote for another proposal with this sequence. */
  readonly dissent: Prepare | null;
  lock: Lock | null;
  /** Once the commit is set, the node votes for no other proposal with this sequence. */
  commit: Commit | null;
}

export function voteOf({ votedIn: view, prePrepare: { seq }, digest }: InFlight): Prepare {
  return { type: 'prepare', view, seq, digest, assist: false };
}

/** The vote history that view data reports for a proposal in flight. */
export function historyOf({ votedIn, lock, dissent }: InFlight): VoteHistory {
  return { votedIn, lockedIn: lock?.view ?? votedIn, dissentedIn: dissent?.view ?? 0 };
}

export interface Recovered {
  readonly view: number;
  /** The sequence at which it was last known to be in that view. */
  readonly viewSeq: number;
  readonly target: number;
  readonly inFlight: InFlight | null;
}

/**
 * | record | this node has |
 * | --- | --- |
 * | `heartBeat` | entered this view |
 * | `viewChange` | left all views before this one |
 * | `prepare` | voted for this proposal before the one that it has now |
 * | `prePrepare` | accepted this proposal |
 * | `lock` | seen a quorum prepare it |
 * | `commit` | signed it |
 */
export function recover(saved: readonly SavedRecord[]): Recovered {
  let view = 0;
  let viewSeq = 0;
  let target = 0;
  let votedIn = 0;
  let prePrepare: PrePrepare | null = null;
  for (const record of saved) {
    if (record.type === 'heartBeat') {
      ({ view, seq: viewSeq } = record);
      target = Math.max(target, view);
    } else if (record.type === 'viewChange') {
      target = Math.max(target, record.nextView);
    } else if (record.type === 'prePrepare') {
      prePrepare = record;
      votedIn = target;
    }
  }
  if (prePrepare === null) {
    return { view, viewSeq, target, inFlight: null };
  }
  const { seq, proposal } = prePrepare;
  const digest = proposalDigest(proposal);
  const dissent = saved
    .filter((one) => one.type === 'prepare')
    .findLast((one) => one.seq === seq && one.digest !== digest);
  const lock = saved.filter((one) => one.type === 'lock').findLast((one) => one.digest === digest);
  const commit = saved.filter((one) => one.type === 'commit').findLast((one) => one.digest === digest);
  return {
    view,
    viewSeq,
    target,
    inFlight: { prePrepare, digest, votedIn, dissent: dissent ?? null, lock: lock ?? null, commit: commit ?? null },
  };
}
