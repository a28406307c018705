import type { Commit, Decision, PrePrepare, Signature } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { voteOf } from './recovery.ts';
import type { VoteBuffer } from './voteBuffer.ts';

/** The votes for one valid proposal: this node's lock and signature, and the signatures of a quorum. It lasts across views. */
export class CommitPhase<R extends Request> {
  readonly prePrepare: PrePrepare;
  readonly digest: string;
  /** Null if this run of the node has not verified the proposal. */
  requestIds: readonly string[] | null = null;
  readonly #state: NodeState<R>;
  readonly #votes: VoteBuffer<R>;
  readonly #checks = new Map<number, Signature | 'open' | 'invalid'>();
  #signing = false;

  constructor(state: NodeState<R>, votes: VoteBuffer<R>, prePrepare: PrePrepare, digest: string) {
    this.#state = state;
    this.#votes = votes;
    this.prePrepare = prePrepare;
    this.digest = digest;
  }

  get commit(): Commit | null {
    const { inFlight } = this.#state;
    return inFlight?.digest === this.digest ? inFlight.commit : null;
  }

  /** This node and the consenters that have prepared the proposal in this view. A vote of a later phase also counts as a prepare. */
  supporters(view: number): number[] {
    return this.#state.nodes.filter((node) => this.#hasLocked(node, view) || this.#hasSent(node, 'prepare', view));
  }

  /** Sends this node's most advanced vote, if the proposal is in flight. A prepare or a lock counts only in its view. */
  vote(): void {
    const { inFlight } = this.#state;
    if (inFlight?.digest !== this.digest) {
      return;
    }
    const { lock, commit, votedIn } = inFlight;
    this.#state.broadcast(commit ?? (lock?.view === votedIn ? lock : voteOf(inFlight)));
  }

  /** Locks the proposal once a quorum has prepared it in the view that this node votes in. Returns the voters then. */
  lock(view: number): number[] | null {
    const state = this.#state;
    const { inFlight, target, seq, quorum } = state;
    const isOpen = inFlight?.digest === this.digest && inFlight.commit === null && inFlight.lock?.view !== view;
    if (!isOpen || inFlight.votedIn !== view || view !== target) {
      return null;
    }
    const voters = this.supporters(view);
    if (voters.length < quorum) {
      return null;
    }
    state.locked(inFlight, { type: 'lock', view, seq, digest: this.digest });
    this.vote();
    return voters;
  }

  /** Verifies only as many commits as a quorum needs, and returns the decision once there is a quorum. */
  collect(): Decision | null {
    this.#sign();
    const { others, quorum, out } = this.#state;
    const { view, seq, proposal } = this.prePrepare;
    const own = this.commit?.signature;
    const checks = [...this.#checks.values()];
    const signatures = [...(own === undefined ? [] : [own]), ...checks.filter((check) => typeof check !== 'string')];
    // Decide only after this node has signed and sent its own commit, because slower consenters may need that commit.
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

  /** Once a quorum has locked the proposal in one view, every later view must finish it. So every signed proposal gets decided. */
  #sign(): void {
    const state = this.#state;
    const { inFlight, nodes, quorum } = state;
    if (inFlight?.digest !== this.digest || inFlight.lock === null || inFlight.commit !== null || this.#signing) {
      return;
    }
    const lockedIn = inFlight.lock.view;
    if (nodes.filter((node) => this.#hasLocked(node, lockedIn)).length < quorum) {
      return;
    }
    const { digest } = this;
    const { view, seq, proposal } = this.prePrepare;
    this.#signing = true;
    const done = (signature: Signature): void => {
      this.#signing = false;
      if (state.inFlight !== inFlight || inFlight.commit !== null) {
        return;
      }
      state.signed(inFlight, { type: 'commit', view, seq, digest, signature, assist: false });
      if (!this.#isTooLateForGo()) {
        this.vote();
      }
      state.out.report({ type: 'committed', view, seq, digest });
    };
    state.out.start({ kind: 'signProposal', proposal, done });
  }

  /** Whether Go's consenters have finished the proposal alone. They would complain about their new leader's commit of an old view. */
  #isTooLateForGo(): boolean {
    const state = this.#state;
    const { id, others, target, quorum } = state;
    const { view } = this.prePrepare;
    const ofGo = (node: number) =>
      this.#hasSent(node, 'commit', view) && ![view, target].some((one) => this.#hasSent(node, 'lock', one));
    return view < target && state.leaderOf(target) === id && others.filter(ofGo).length >= quorum;
  }

  /** Go's consenters sign at the point where FTL's consenters lock. A commit names the view of its proposal. */
  #hasLocked(node: number, view: number): boolean {
    return (
      node === this.#state.id ||
      this.#hasSent(node, 'lock', view) ||
      this.#hasSent(node, 'commit', this.prePrepare.view)
    );
  }

  #hasSent(node: number, type: 'prepare' | 'lock' | 'commit', view: number): boolean {
    return this.#votes.find(node, type, view, this.prePrepare.seq)?.digest === this.digest;
  }
}
