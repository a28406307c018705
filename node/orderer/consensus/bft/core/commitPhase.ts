import type { Commit, Decision, PrePrepare, Signature } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { ResendTimer } from './resendTimer.ts';
import type { VoteBuffer } from './voteBuffer.ts';

/** The last phase of one valid proposal: this node's signature, and those of a quorum. It lasts across views. */
export class CommitPhase<R extends Request> {
  readonly prePrepare: PrePrepare;
  readonly digest: string;
  /** Null if this run of the node has not verified the proposal. */
  requestIds: readonly string[] | null = null;
  readonly #state: NodeState<R>;
  readonly #votes: VoteBuffer<R>;
  readonly #checks = new Map<number, Signature | 'open' | 'invalid'>();
  #signing = false;
  #resend: ResendTimer;

  constructor(state: NodeState<R>, votes: VoteBuffer<R>, prePrepare: PrePrepare, digest: string) {
    this.#state = state;
    this.#votes = votes;
    this.prePrepare = prePrepare;
    this.digest = digest;
    this.#resend = new ResendTimer(state.now);
  }

  get commit(): Commit | null {
    const { inFlight } = this.#state;
    return inFlight?.digest === this.digest ? inFlight.commit : null;
  }

  /** This node and those that have prepared the proposal in this view. A commit stands in for a prepare. */
  supporters(inView: number): number[] {
    const { view, seq } = this.prePrepare;
    return this.#state.nodes.filter(
      (node) =>
        node === this.#state.id ||
        this.#votes.find(node, 'prepare', inView, seq)?.digest === this.digest ||
        this.#votes.find(node, 'commit', view, seq)?.digest === this.digest,
    );
  }

  /** Signs the proposal in flight, if it is this one, and sends the commit. */
  sign(): void {
    const state = this.#state;
    const { inFlight, target } = state;
    if (inFlight?.digest !== this.digest || this.#signing) {
      return;
    }
    this.#resend = new ResendTimer(state.now);
    if (inFlight.commit !== null) {
      state.broadcast(inFlight.commit);
      return;
    }
    const { digest } = this;
    const { view, seq, proposal } = this.prePrepare;
    this.#signing = true;
    const done = (signature: Signature): void => {
      this.#signing = false;
      // View data may have said meanwhile that this node has not signed.
      if (state.target !== target || state.inFlight !== inFlight) {
        return;
      }
      const commit: Commit = { type: 'commit', view, seq, digest, signature, assist: false };
      state.signed(inFlight, commit);
      state.broadcast(commit);
      state.out.report({ type: 'committed', view, seq, digest });
    };
    state.out.start({ kind: 'signProposal', proposal, done });
  }

  resend(): void {
    const { commit } = this;
    if (commit !== null && this.#resend.due(this.#state.now, this.#state.options.viewChangeResendInterval)) {
      this.#state.broadcast(commit);
    }
  }

  /** Verifies as few commits as a quorum needs, and returns the decision once it has one. */
  collect(): Decision | null {
    const { others, quorum, out } = this.#state;
    const { view, seq, proposal } = this.prePrepare;
    const own = this.commit?.signature;
    const checks = [...this.#checks.values()];
    const signatures = [...(own === undefined ? [] : [own]), ...checks.filter((check) => typeof check !== 'string')];
    // Slower consenters may need this node's commit, so it is sent first.
    if (signatures.length >= quorum && !this.#signing) {
      return { proposal, signatures: signatures.slice(0, quorum).toSorted((a, b) => a.signer - b.signer) };
    }
    let missing =
      quorum - signatures.length - checks.filter((check) => check === 'open').length - (this.#signing ? 1 : 0);
    for (const from of others) {
      if (missing <= 0) {
        break;
      }
      const commit = this.#checks.has(from) ? undefined : this.#votes.find(from, 'commit', view, seq);
      if (commit?.digest !== this.digest) {
        continue;
      }
      const { signature } = commit;
      missing--;
      this.#checks.set(from, 'open');
      out.start({
        kind: 'verifyCommit',
        proposal,
        signature,
        done: (valid) => void this.#checks.set(from, valid ? signature : 'invalid'),
      });
    }
    return null;
  }
}
