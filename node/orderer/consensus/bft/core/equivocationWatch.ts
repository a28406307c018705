import { proposalDigest } from './digests.ts';
import type { Commit, Prepare, Signature } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request, SignedContent } from './nodeTypes.ts';
import { sameBlock, sameBytes } from './proposals.ts';
import type { Round } from './round.ts';
import type { Vote, VoteBuffer } from './voteBuffer.ts';

/** Reports contradictory messages about one round. Each sender causes each kind of report at most once. */
export class EquivocationWatch<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #votes: VoteBuffer<R>;
  readonly #round: Round<R>;
  readonly #reported = new Set<string>();
  #compared = false;
  /** The signatures of the block that was written for the round's sequence. */
  #signatures: readonly Signature[] = [];
  #decidedDigest = '';

  constructor(state: NodeState<R>, votes: VoteBuffer<R>, round: Round<R>) {
    this.#state = state;
    this.#votes = votes;
    this.#round = round;
  }

  /** `earlier` is the sender's first message of this type for the same view and sequence. */
  observe(from: number, vote: Vote, earlier: Vote | undefined): void {
    const { view, seq, leader } = this.#round;
    if (vote.view !== view || vote.seq !== seq || vote.type === 'lock') {
      return;
    }
    if (vote.type !== 'prePrepare') {
      this.#compare(from, vote);
      if (vote.type === 'commit' && earlier?.type === 'commit' && earlier.digest !== vote.digest) {
        this.#inspect(earlier.signature, vote.signature);
      }
      return;
    }
    const first = earlier?.type === 'prePrepare' ? earlier : this.#round.commitPhase?.prePrepare;
    if (
      from !== leader ||
      first === undefined ||
      sameBlock(first.proposal, vote.proposal) ||
      !this.#isNew('proposal', from)
    ) {
      return;
    }
    const digests = [proposalDigest(first.proposal), proposalDigest(vote.proposal)] as const;
    this.#state.out.report({ type: 'secondProposal', view, seq, leader, digests });
  }

  /** Looks at the votes that arrived before the proposal was verified. */
  advance(): void {
    if (this.#compared || this.#round.commitPhase === null) {
      return;
    }
    this.#compared = true;
    this.#compareAll();
  }

  /** A consenter has equivocated if it signed the decided block and also sent this node a commit for another block. */
  decided(): void {
    const { last, metadata } = this.#state;
    const { view, seq, commitPhase } = this.#round;
    if (metadata.viewId !== view || metadata.latestSequence !== seq) {
      return;
    }
    const expected = commitPhase !== null && sameBlock(commitPhase.prePrepare.proposal, last.proposal);
    this.#decidedDigest = expected ? commitPhase.digest : proposalDigest(last.proposal);
    this.#signatures = last.signatures;
    this.#compareAll();
  }

  #compareAll(): void {
    const { view, seq } = this.#round;
    for (const from of this.#state.others) {
      for (const type of ['prepare', 'commit'] as const) {
        const vote = this.#votes.find(from, type, view, seq);
        if (vote !== undefined) {
          this.#compare(from, vote);
        }
      }
    }
  }

  #compare(from: number, vote: Prepare | Commit): void {
    const { view, seq, leader, commitPhase } = this.#round;
    const signature = vote.type === 'commit' ? vote.signature : null;
    if (commitPhase !== null && vote.digest !== commitPhase.digest && this.#isNew(vote.type, from)) {
      const expected = commitPhase.digest;
      this.#state.out.report({
        type: 'digestMismatch',
        view,
        seq,
        leader,
        from,
        expected,
        received: vote.digest,
        signature,
      });
    }
    if (signature === null || vote.digest === this.#decidedDigest) {
      return;
    }
    const inBlock = this.#signatures.find((one) => one.signer === from);
    if (inBlock !== undefined) {
      this.#inspect(inBlock, signature);
    }
  }

  #inspect(first: Signature, second: Signature): void {
    const { signer } = first;
    if (!this.#isNew('signatures', signer)) {
      return;
    }
    const { out } = this.#state;
    const judge = (a: SignedContent | null, b: SignedContent | null): void => {
      if (a === null || b === null || a.view !== b.view || a.seq !== b.seq || sameBytes(a.header, b.header)) {
        return;
      }
      out.report({ type: 'conflictingCommits', view: a.view, seq: a.seq, signer, signatures: [first, second] });
    };
    out.start({
      kind: 'inspectCommit',
      signature: first,
      done: (a) => out.start({ kind: 'inspectCommit', signature: second, done: (b) => judge(a, b) }),
    });
  }

  #isNew(kind: string, from: number): boolean {
    const { size } = this.#reported;
    return this.#reported.add(`${kind} ${from}`).size > size;
  }
}
