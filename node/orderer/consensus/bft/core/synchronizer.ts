import type { Decision, StateTransferResponse } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { BftConfig, Request, SyncReason } from './nodeTypes.ts';
import { reachedBy } from './quorum.ts';

/** A node that is further behind than this pulls blocks without waiting for messages. */
const MAX_LAG = 3;

export interface SynchronizerHooks {
  pulled(last: Decision, config: BftConfig): void;
  enter(view: number): void;
}

/** Notices that this node has missed decisions or a view change. It pulls missed blocks, and asks the other consenters about the view. */
export class Synchronizer<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #hooks: SynchronizerHooks;
  /** The highest sequence that each consenter seems to have decided. */
  readonly #claims = new Map<number, number>();
  readonly #answers = new Map<number, StateTransferResponse>();
  #wanted: SyncReason | null = null;
  #behind: { readonly seq: number; readonly since: number } | null = null;
  #askedAt = Number.NEGATIVE_INFINITY;
  #fruitlessAt = Number.NEGATIVE_INFINITY;

  constructor(state: NodeState<R>, hooks: SynchronizerHooks) {
    this.#state = state;
    this.#hooks = hooks;
  }

  claimed(by: number, seq: number): void {
    if (seq >= this.#state.seq && seq > (this.#claims.get(by) ?? 0)) {
      this.#claims.set(by, seq);
    }
  }

  pull(reason: SyncReason): void {
    if (this.#state.writing !== 'sync') {
      this.#wanted ??= reason;
    }
  }

  /** Asks all consenters for their view and sequence. Any consenter can trigger this, so it is cheap and rate-limited. */
  ask(): void {
    const state = this.#state;
    if (state.now - this.#askedAt < state.options.collectTimeout) {
      return;
    }
    this.#askedAt = state.now;
    state.broadcast({ type: 'stateTransferRequest' });
  }

  answered(from: number, answer: StateTransferResponse): void {
    this.claimed(from, answer.sequence - 1);
    if (answer.viewNum > this.#state.view) {
      this.#answers.set(from, answer);
    }
  }

  /** `working`: whether the node is verifying the next proposal. `hasProposal`: whether it has received one. */
  tick(working: boolean, hasProposal: boolean): void {
    const { now, seq, options, writing, lostBlocks } = this.#state;
    const ahead = this.#claims.size === 0 ? 0 : this.#decidedElsewhere();
    if ((ahead < seq && !lostBlocks) || working || writing !== null) {
      this.#behind = null;
      return;
    }
    if (this.#behind?.seq !== seq) {
      this.#behind = { seq, since: now };
    }
    const urgent = !hasProposal && ahead >= seq + MAX_LAG && now - this.#fruitlessAt >= options.collectTimeout;
    if (urgent || now - this.#behind.since >= options.collectTimeout) {
      this.pull('behind');
    }
  }

  advance(): void {
    const state = this.#state;
    if (state.writing !== null) {
      return;
    }
    if (this.#answers.size > 0) {
      this.#joinView();
    }
    const reason = this.#wanted;
    if (reason === null) {
      return;
    }
    const { seq } = state;
    this.#wanted = null;
    this.#claims.clear();
    state.writing = 'sync';
    state.writes++;
    state.out.report({ type: 'syncBegun', reason, seq });
    const done = ({ last, config }: { last: Decision; config: BftConfig }): void => {
      state.writing = null;
      this.#hooks.pulled(last, config);
      if (state.seq === seq) {
        this.#fruitlessAt = state.now;
      }
      state.out.report({ type: 'syncEnded', view: state.view, seq: state.seq, decisions: state.seq - seq });
      if (!state.removed) {
        this.ask();
      }
    };
    state.out.start({ kind: 'sync', done });
  }

  /** The current leader's claim is enough, because the leader can delay this node in other ways too. */
  #decidedElsewhere(): number {
    const { others, witnesses, leader, changingView } = this.#state;
    const claims = others.map((node) => this.#claims.get(node) ?? 0);
    return Math.max(reachedBy(witnesses, claims), changingView ? 0 : (this.#claims.get(leader) ?? 0));
  }

  /** Joins a view once an honest consenter has entered it and has the same blocks, and thus the same consenters, as this node. */
  #joinView(): void {
    const { view, seq, witnesses, others } = this.#state;
    for (const [from, answer] of this.#answers) {
      if (answer.viewNum <= view || !others.includes(from)) {
        this.#answers.delete(from);
      }
    }
    const views = [...this.#answers.values()]
      .filter((answer) => answer.sequence === seq)
      .map((answer) => answer.viewNum);
    const started = views.filter((one) => views.filter((other) => other === one).length >= witnesses);
    if (started.length > 0) {
      this.#hooks.enter(Math.max(...started));
    }
  }
}
