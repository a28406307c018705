import type { HeartBeat } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import type { Synchronizer } from './synchronizer.ts';

/** Sends heartbeats while this node leads, and detects missing heartbeats while it follows. */
export class LeaderWatch<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #sync: Synchronizer<R>;
  #termSince: number;
  #heardAt = Number.NEGATIVE_INFINITY;
  #sentAt = Number.NEGATIVE_INFINITY;
  /** When the leader's last pause ended. */
  #resumedAt = Number.NEGATIVE_INFINITY;
  /** Whether the leader's last message shows that it lacks a decision. */
  #lagging = false;
  #doubtedSeq = 0;

  constructor(state: NodeState<R>, sync: Synchronizer<R>) {
    this.#state = state;
    this.#sync = sync;
    this.#termSince = state.now;
  }

  /** The time since the leader's last message, or since it became the leader. */
  get silentMs(): number {
    return this.#state.now - Math.max(this.#heardAt, this.#termSince);
  }

  get timedOut(): boolean {
    return this.#state.leader !== this.#state.id && this.silentMs >= this.#state.options.leaderHeartbeatTimeout;
  }

  /**
   * Whether the leader has been at work ever since this time. A request is forwarded twice, half a complain timeout
   * apart, so a leader that made no pause of that length was running for at least one of the forwards.
   */
  activeSince(time: number): boolean {
    return !this.#lagging && this.#resumedAt <= time && !this.#paused(this.#heardAt);
  }

  leaderChanged(): void {
    this.#termSince = this.#state.now;
    this.#heardAt = Number.NEGATIVE_INFINITY;
  }

  /** `seq` is at least the sender's last decision. */
  heard(from: number, view: number, seq: number): void {
    const state = this.#state;
    if (view > state.view) {
      this.#sync.ask();
    }
    if (view !== state.view || from !== state.leader) {
      return;
    }
    if (this.#paused(Math.max(this.#heardAt, this.#termSince))) {
      this.#resumedAt = state.now;
    }
    this.#heardAt = state.now;
    this.#lagging = seq < state.seq - 1;
  }

  receive(from: number, { view, seq, isVersion0 }: HeartBeat): void {
    const state = this.#state;
    this.heard(from, view, isVersion0 === true ? seq : seq - 1);
    this.#sync.claimed(from, seq - 1);
    if (view < state.view) {
      state.out.send([from], { type: 'heartBeatResponse', view: state.view });
    }
    if (isVersion0 !== true || view !== state.view || from !== state.leader || seq !== state.seq) {
      return;
    }
    // This node lacks one block, unless the leader is a Go orderer that has decided nothing since it started. A state request shows which
    // case applies.
    this.#sync.ask();
    if (state.decisionsInView === 0 || this.#doubtedSeq === seq) {
      return;
    }
    this.#doubtedSeq = seq;
    this.#sync.claimed(from, seq);
  }

  /** A leader that cannot propose sends no heartbeats, so that it is replaced and not mistaken for a censor. */
  tick(mayPropose: boolean): void {
    const state = this.#state;
    const { leaderHeartbeatTimeout, leaderHeartbeatCount } = state.options;
    if (state.leader !== state.id || state.changingView || state.writing === 'sync' || !mayPropose) {
      return;
    }
    if (state.now - this.#sentAt < leaderHeartbeatTimeout / leaderHeartbeatCount) {
      return;
    }
    this.#sentAt = state.now;
    state.broadcast({ type: 'heartBeat', view: state.view, seq: state.seq });
  }

  #paused(since: number): boolean {
    return this.#state.now - since >= this.#state.options.requestComplainTimeout / 2;
  }
}
