import {
  listedSignatureBytes,
  MAX_DIGEST_LENGTH,
  MAX_SIGNATURE_BYTES,
  MAX_VOTES_PER_SENDER,
  maxProposalBytes,
  proposalBytes,
  signatureBytes,
} from './limits.ts';
import type { Commit, Lock, Prepare, PrePrepare } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';

export type Vote = PrePrepare | Prepare | Lock | Commit;
type VoteOf<Type extends Vote['type']> = Extract<Vote, { type: Type }>;

/**
 * Proposals and votes, by sender, until their sequence is decided. The first of each type, view and
 * sequence counts.
 */
export class VoteBuffer<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #bySender = new Map<number, Vote[]>();

  constructor(state: NodeState<R>) {
    this.#state = state;
  }

  get bytes(): number {
    return totalBytes([...this.#bySender.values()].flat());
  }

  wellFormed(from: number, vote: Vote): boolean {
    if (vote.type === 'prePrepare') {
      return bytesOf(vote) <= maxProposalBytes(this.#state.options);
    }
    if (vote.digest.length > MAX_DIGEST_LENGTH) {
      return false;
    }
    return (
      vote.type !== 'commit' ||
      (vote.signature.signer === from && signatureBytes(vote.signature) <= MAX_SIGNATURE_BYTES)
    );
  }

  /** Returns the sender's earlier message with the same type, view and sequence, if there is one. */
  add(from: number, vote: Vote): Vote | undefined {
    const earlier = this.find(from, vote.type, vote.view, vote.seq);
    if (earlier !== undefined || !this.#needed(vote)) {
      return earlier;
    }
    const votes = this.#bySender.get(from) ?? [];
    this.#bySender.set(from, votes);
    votes.push(vote);
    // Keep the votes for the next decision and drop the oldest others, because a node that is behind needs the newest after a sync.
    const maxBytes = 3 * maxProposalBytes(this.#state.options);
    while (votes.length > MAX_VOTES_PER_SENDER || totalBytes(votes) > maxBytes) {
      const dispensable = votes.findIndex((held) => held.seq !== this.#state.seq);
      votes.splice(Math.max(0, dispensable), 1);
    }
    return undefined;
  }

  find<Type extends Vote['type']>(from: number, type: Type, view: number, seq: number): VoteOf<Type> | undefined {
    return this.#bySender
      .get(from)
      ?.find((vote): vote is VoteOf<Type> => vote.type === type && vote.view === view && vote.seq === seq);
  }

  prune(): void {
    for (const [from, votes] of this.#bySender) {
      const needed = votes.filter((vote) => this.#needed(vote));
      if (this.#state.others.includes(from)) {
        this.#bySender.set(from, needed);
      } else {
        this.#bySender.delete(from);
      }
    }
  }

  /**
   * Commits are kept after their view ends, because a view change may finish their proposal. They are also kept after their decision, to
   * expose a conflicting commit.
   */
  #needed(vote: Vote): boolean {
    const { view, seq } = this.#state;
    return vote.type === 'commit' ? vote.seq >= seq - 1 : vote.seq >= seq && vote.view >= view;
  }
}

function bytesOf(vote: Vote): number {
  if (vote.type === 'prepare' || vote.type === 'lock') {
    return vote.digest.length;
  }
  if (vote.type === 'commit') {
    return vote.digest.length + signatureBytes(vote.signature);
  }
  return vote.prevCommitSignatures.reduce((sum, one) => sum + listedSignatureBytes(one), proposalBytes(vote.proposal));
}

function totalBytes(votes: readonly Vote[]): number {
  return votes.reduce((sum, vote) => sum + bytesOf(vote), 0);
}
