import { proposalDigest } from './digests.ts';
import type { Commit, PrePrepare, SavedRecord } from './messages.ts';

/** The last proposal that this node voted for. */
export interface InFlight {
  readonly prePrepare: PrePrepare;
  readonly digest: string;
  /** The view of the vote. It is later than the proposal's if a view change brought the proposal. */
  readonly votedIn: number;
  /** Once it is set, the node votes for no other proposal with this sequence. */
  commit: Commit | null;
}

export interface Recovered {
  readonly view: number;
  readonly target: number;
  readonly inFlight: InFlight | null;
}

/**
 * | record | this node has |
 * | --- | --- |
 * | `heartBeat` | entered this view |
 * | `viewChange` | left all views before this one |
 * | `prePrepare` | accepted this proposal |
 * | `commit` | signed it |
 */
export function recover(saved: readonly SavedRecord[]): Recovered {
  let view = 0;
  let target = 0;
  let votedIn = 0;
  let prePrepare: PrePrepare | null = null;
  let commit: Commit | null = null;
  for (const record of saved) {
    if (record.type === 'heartBeat') {
      view = Math.max(view, record.view);
    } else if (record.type === 'viewChange') {
      target = Math.max(target, record.nextView);
    } else if (record.type === 'prePrepare') {
      prePrepare = record;
      votedIn = Math.max(view, target);
    } else {
      commit = record;
    }
  }
  target = Math.max(view, target);
  if (prePrepare === null) {
    return { view, target, inFlight: null };
  }
  const digest = proposalDigest(prePrepare.proposal);
  return { view, target, inFlight: { prePrepare, digest, votedIn, commit: commit?.digest === digest ? commit : null } };
}
