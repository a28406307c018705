import { CommitPhase } from './commitPhase.ts';
import { proposalDigest } from './digests.ts';
import type { Choice } from './inFlightChoice.ts';
import type { PrePrepare, Proposal } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { checkInFlight } from './proposalChecks.ts';
import { metadataOf } from './proposals.ts';
import { ResendTimer } from './resendTimer.ts';
import type { VoteBuffer } from './voteBuffer.ts';

/**
 * The time between an accepted new view message and its view, in which the proposal in flight is decided.
 *
 * A lying leader can show each consenter different view data. So this node locks only what a quorum has chosen too, and
 * says what it has chosen with a prepare of the new view. Go's consenters ignore that prepare, and sign at once.
 */
export class ViewOpening<R extends Request> {
  readonly view: number;
  /** The commit phase of the proposal in flight, once that proposal is chosen. */
  commitPhase: CommitPhase<R> | null = null;

  readonly #state: NodeState<R>;
  readonly #votes: VoteBuffer<R>;
  readonly #afterSeq: number;
  readonly #verificationSequence: number;
  readonly #vouched: boolean;
  readonly #resend: ResendTimer;
  #candidates: readonly Proposal[];
  #checking = false;

  /** `lastSeq` is the highest decision in the view data. */
  constructor(state: NodeState<R>, votes: VoteBuffer<R>, lastSeq: number, choice: Choice) {
    this.#state = state;
    this.#votes = votes;
    this.view = state.target;
    this.#verificationSequence = state.config.verificationSequence;
    this.#candidates = 'proposals' in choice ? choice.proposals : [];
    this.#vouched = choice.kind === 'vouched';
    this.#afterSeq = lastSeq + (this.#candidates.length > 0 ? 1 : 0);
    this.#resend = new ResendTimer(state.now);
  }

  /** A new configuration ends this opening. Its consenters may have voted in the old view, so the new view needs their view data. */
  get current(): boolean {
    const { changingView, target, config } = this.#state;
    return changingView && target === this.view && config.verificationSequence === this.#verificationSequence;
  }

  get complete(): boolean {
    return this.#state.seq > this.#afterSeq;
  }

  advance(): void {
    if (this.commitPhase === null) {
      this.#choose();
    }
    this.commitPhase?.lock(this.view);
  }

  resend(): void {
    if (this.#resend.due(this.#state.now, this.#state.options.viewChangeResendInterval)) {
      this.commitPhase?.vote();
    }
  }

  #choose(): void {
    const state = this.#state;
    const [proposal, ...rest] = this.#candidates;
    if (proposal === undefined || this.#checking) {
      return;
    }
    if (this.#vouched) {
      this.#adopt(proposal, null);
      return;
    }
    this.#checking = true;
    checkInFlight(state, proposal, (result) => {
      this.#checking = false;
      if (result === null || !this.current) {
        return;
      }
      if ('requestIds' in result) {
        this.#adopt(proposal, result.requestIds);
      } else {
        this.#candidates = rest;
      }
    });
  }

  /** The commits for a proposal in flight name the view in which it was proposed. */
  #adopt(proposal: Proposal, requestIds: readonly string[] | null): void {
    const state = this.#state;
    const view = metadataOf(proposal)?.viewId ?? 0;
    const prePrepare: PrePrepare = { type: 'prePrepare', view, seq: state.seq, proposal, prevCommitSignatures: [] };
    const digest = proposalDigest(proposal);
    this.commitPhase = new CommitPhase(state, this.#votes, prePrepare, digest);
    this.commitPhase.requestIds = requestIds;
    if (state.maySign(digest)) {
      state.accept(prePrepare, digest);
    }
    this.commitPhase.vote();
  }
}
