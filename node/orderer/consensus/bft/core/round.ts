import { CommitPhase } from './commitPhase.ts';
import { proposalDigest } from './digests.ts';
import type { PrePrepare, Proposal } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { attachedSignatures, checkPrePrepare, nextMetadata } from './proposalChecks.ts';
import { voteOf } from './recovery.ts';
import type { RequestPool } from './requestPool.ts';
import { ResendTimer } from './resendTimer.ts';
import type { VoteBuffer } from './voteBuffer.ts';
import { encodeViewMetadata } from './wire.ts';

/**
 * One leader's attempt at one decision: the pre-prepare and prepare phases. A node that may not vote still follows
 * them.
 */
export class Round<R extends Request> {
  readonly view: number;
  readonly seq: number;
  readonly leader: number;
  /** Set once the round has a valid proposal. */
  commitPhase: CommitPhase<R> | null = null;
  /** Whether the proposal is being assembled or verified. */
  busy = false;
  refused = false;

  readonly #state: NodeState<R>;
  readonly #votes: VoteBuffer<R>;
  readonly #pool: RequestPool<R>;
  readonly #startedAt: number;
  #proposedAt: number;
  #resend: ResendTimer;

  constructor(state: NodeState<R>, votes: VoteBuffer<R>, pool: RequestPool<R>) {
    this.#state = state;
    this.#votes = votes;
    this.#pool = pool;
    this.view = state.view;
    this.seq = state.seq;
    this.leader = state.leader;
    this.#startedAt = state.now;
    this.#proposedAt = state.now;
    this.#resend = new ResendTimer(state.now);
    const { inFlight } = state;
    // Resume only a proposal that this node voted for in its own view. After a view change, a proposal's view number is only a claim.
    if (inFlight?.prePrepare.view === this.view && inFlight.votedIn === this.view) {
      this.commitPhase = new CommitPhase(state, votes, inFlight.prePrepare, inFlight.digest);
    }
  }

  get current(): boolean {
    return this.view === this.#state.view && this.seq === this.#state.seq;
  }

  get prepared(): boolean {
    const lock = this.#state.inFlight?.lock;
    return lock?.view === this.view && lock.digest === this.commitPhase?.digest;
  }

  /** Whether the proposal has waited for a quorum for longer than a request waits before it is forwarded. */
  get stuck(): boolean {
    return this.commitPhase !== null && this.#state.now - this.#proposedAt >= this.#state.options.requestForwardTimeout;
  }

  /** Whether the proposal has waited for a quorum for as long as a request may wait for a block. */
  get stalled(): boolean {
    const { now, options } = this.#state;
    return (
      this.commitPhase !== null &&
      now - this.#proposedAt >= options.requestForwardTimeout + options.requestComplainTimeout
    );
  }

  batchDueAt(): number | null {
    const { id, changingView, unbound, writing } = this.#state;
    const free =
      this.leader === id && this.commitPhase === null && !this.busy && !changingView && unbound && writing === null;
    return free ? this.#pool.batchDueAt(this.#startedAt) : null;
  }

  advance(): void {
    if (this.commitPhase !== null) {
      this.#countPrepares(this.commitPhase);
    } else if (this.leader === this.#state.id) {
      this.#propose();
    } else {
      this.#check();
    }
  }

  resend(): void {
    const state = this.#state;
    const phase = this.commitPhase;
    if (phase === null || state.changingView || !this.#resend.due(state.now, state.options.viewChangeResendInterval)) {
      return;
    }
    const supporters = phase.supporters(this.view);
    const silent = state.others.filter((node) => !supporters.includes(node));
    // Resend the proposal only if the round is stuck or leaders rotate. Resending adds load while a large proposal is verified, but with
    // rotation a Go follower drops the first proposal of a turn if it is still writing the block before.
    if (this.leader === state.id && (this.stuck || state.options.decisionsPerLeader > 0)) {
      state.out.send(silent, phase.prePrepare);
    }
    // Repeat the prepare even after signing, because Go's consenters do not count a commit as a prepare.
    if (phase.commit !== null && state.inFlight?.votedIn === this.view) {
      state.broadcast(voteOf(state.inFlight));
    }
    phase.vote();
  }

  #propose(): void {
    const state = this.#state;
    const dueAt = this.batchDueAt();
    if (dueAt === null || dueAt > state.now) {
      return;
    }
    const { view, seq } = this;
    const { writes, now } = state;
    const requests = this.#pool.batch();
    const isVoid = (): boolean => !this.current || state.writes !== writes || state.changingView;
    this.busy = true;
    attachedSignatures(state, (prevCommitSignatures) => {
      if (isVoid()) {
        this.busy = false;
        return;
      }
      const done = (proposal: Proposal): void => {
        this.busy = false;
        if (isVoid()) {
          return;
        }
        const prePrepare: PrePrepare = { type: 'prePrepare', view, seq, proposal, prevCommitSignatures };
        const requestIds = requests.map((request) => request.id);
        state.broadcast(prePrepare);
        this.#accept(prePrepare, requestIds, now);
      };
      const metadata = encodeViewMetadata(nextMetadata(state, prevCommitSignatures));
      state.out.start({ kind: 'assemble', metadata, requests, done });
    });
  }

  #check(): void {
    if (this.busy || this.refused) {
      return;
    }
    const state = this.#state;
    const { view, seq, leader } = this;
    const prePrepare = this.#votes.find(leader, 'prePrepare', view, seq);
    if (prePrepare === undefined) {
      return;
    }
    const receivedAt = state.now;
    this.busy = true;
    checkPrePrepare(state, prePrepare, (result) => {
      this.busy = false;
      if (result === null || !this.current) {
        return;
      }
      if ('requestIds' in result) {
        this.#accept(prePrepare, result.requestIds, receivedAt);
        return;
      }
      this.refused = true;
      const { proposal } = prePrepare;
      state.out.report({ type: 'proposalRefused', view, seq, leader, reason: result.refusal, proposal });
    });
  }

  #accept(prePrepare: PrePrepare, requestIds: readonly string[], receivedAt: number): void {
    const state = this.#state;
    const { view, seq, leader } = this;
    const { proposal } = prePrepare;
    const digest = proposalDigest(proposal);
    this.commitPhase = new CommitPhase(state, this.#votes, prePrepare, digest);
    this.commitPhase.requestIds = requestIds;
    this.#proposedAt = state.now;
    this.#resend = new ResendTimer(state.now);
    state.out.report({ type: 'proposed', view, seq, leader, digest, proposal, requestIds, receivedAt });
    if (state.changingView || !state.maySign(digest)) {
      return;
    }
    state.accept(prePrepare, digest);
    this.commitPhase.vote();
  }

  #countPrepares(phase: CommitPhase<R>): void {
    const voters = phase.lock(this.view);
    if (voters !== null) {
      this.#state.out.report({ type: 'prepared', view: this.view, seq: this.seq, digest: phase.digest, voters });
    }
  }
}
