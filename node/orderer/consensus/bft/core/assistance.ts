import type { Commit, Lock, Prepare } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { AnswerLimit } from './resendTimer.ts';

/** Votes that arrive within this time after a decision come from a consenter that is merely slower, and needs no help. */
const LATE_MS = 250;

/** Repeats this node's votes for the last decision to a consenter that still works on it. */
export class Assistance<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #limit = new AnswerLimit();
  #commit: Commit | null = null;
  #decidedAt = 0;

  constructor(state: NodeState<R>) {
    this.#state = state;
  }

  decided(commit: Commit | null): void {
    this.#commit = commit;
    this.#decidedAt = this.#state.now;
  }

  receive(from: number, vote: Prepare | Lock | Commit): void {
    const state = this.#state;
    const commit = this.#commit;
    const isAnswer = vote.type !== 'lock' && vote.assist;
    if (commit === null || isAnswer || vote.seq !== commit.seq || vote.digest !== commit.digest) {
      return;
    }
    // Send nothing as the leader of a later view, because a Go follower complains when its leader sends a message of another view.
    if (commit.view !== state.view && state.leader === state.id) {
      return;
    }
    if (state.now - this.#decidedAt < LATE_MS || !this.#limit.allows(from, state.now)) {
      return;
    }
    const { view, seq, digest } = commit;
    if (vote.type === 'prepare') {
      state.out.send([from], { type: 'prepare', view, seq, digest, assist: true });
    }
    state.out.send([from], { ...commit, assist: true });
  }
}
