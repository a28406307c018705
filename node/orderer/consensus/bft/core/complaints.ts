import { MAX_REASON_LENGTH } from './limits.ts';
import type { ViewChange } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { ComplaintReason, Request } from './nodeTypes.ts';
import { reachedBy } from './quorum.ts';
import { AnswerLimit, ResendTimer } from './resendTimer.ts';

/** The longest view change is this many times `viewChangeTimeout`. */
const MAX_BACKOFF = 8;

export interface ComplaintHooks {
  /** Returns the reason why this node wants to replace the leader now, or null. */
  grievance(): ComplaintReason | null;
  complained(reason: ComplaintReason): void;
  /** Called when the complaint has had no effect so far, which may mean that this node has missed messages. */
  unanswered(timedOut: boolean): void;
}

/**
 * The first half of a view change: which view each consenter asks for. A request for a view also counts for all earlier
 * ones. A node votes in its view until a quorum has complained, so a lone complaint costs nothing.
 */
export class Complaints<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #hooks: ComplaintHooks;
  readonly #asked = new Map<number, number>();
  readonly #help = new AnswerLimit();
  #own: number;
  #reason: ComplaintReason | null = null;
  #since: number;
  #outvotedSince: number | null = null;
  #resend: ResendTimer;

  constructor(state: NodeState<R>, hooks: ComplaintHooks) {
    this.#state = state;
    this.#hooks = hooks;
    this.#own = state.target;
    this.#since = state.now;
    this.#resend = new ResendTimer(state.now);
  }

  get nextView(): number {
    return Math.max(this.#own, this.#state.target);
  }

  get complaining(): boolean {
    return this.#reason !== null;
  }

  receive(from: number, { nextView, reason }: ViewChange): void {
    const state = this.#state;
    if (nextView <= state.view) {
      return;
    }
    const before = this.#asked.get(from) ?? 0;
    if (nextView > before) {
      this.#asked.set(from, nextView);
      if (nextView <= state.target + 1) {
        state.out.report({ type: 'complaintReceived', from, nextView, reason: reason.slice(0, MAX_REASON_LENGTH) });
      }
      this.#count();
    }
    // Repeat the complaint with the sender's view, because Go's consenters count only complaints that name the view after their own.
    if (nextView < this.nextView && nextView >= before && this.#help.allows(from, state.now)) {
      state.out.send([from], { type: 'viewChange', nextView, reason: '' });
    }
  }

  tick(): void {
    const state = this.#state;
    const { viewChangeTimeout, viewChangeResendInterval } = state.options;
    const grievance = state.changingView ? null : this.#hooks.grievance();
    if (grievance !== null && (this.#reason === null || this.#own <= state.view)) {
      this.#ask(state.view + 1, grievance);
    }
    this.#count();
    if (!state.changingView && grievance === null && this.#supported() <= state.view) {
      this.#reason = null;
    }
    if (this.#reason === null && !state.changingView) {
      return;
    }

    const backoff = Math.min(Math.max(1, state.target - state.view), MAX_BACKOFF);
    if (state.now - this.#since >= viewChangeTimeout * backoff) {
      this.#since = state.now;
      if (state.changingView && this.#own <= state.target) {
        this.#ask(state.target + 1, 'viewChangeTimeout');
      }
      this.#hooks.unanswered(true);
    } else if (this.#resend.due(state.now, viewChangeResendInterval)) {
      this.#send();
      this.#hooks.unanswered(false);
    }
  }

  viewEntered(): void {
    this.#own = this.#state.target;
    this.#reason = null;
    this.#outvotedSince = null;
  }

  /** The highest view that at least one other honest consenter asks for. */
  #supported(): number {
    return this.#asked.size === 0 ? 0 : reachedBy(this.#state.witnesses, this.#requests());
  }

  #requests(): number[] {
    return this.#state.others.map((node) => this.#asked.get(node) ?? 0);
  }

  #count(): void {
    const state = this.#state;
    this.#join();
    if (this.#own <= state.target) {
      return;
    }
    const nextView = reachedBy(state.quorum, [this.#own, ...this.#requests()]);
    if (nextView <= state.target) {
      return;
    }
    const leader = state.leaderOf(state.target);
    const complainers = state.nodes.filter(
      (node) => (node === state.id ? this.#own : (this.#asked.get(node) ?? 0)) >= nextView,
    );
    state.leaveFor(nextView);
    this.#since = state.now;
    state.out.report({ type: 'viewChangeBegun', nextView, leader, nextLeader: state.leaderOf(nextView), complainers });
  }

  /**
   * Joins others' complaints. Without `speedUpViewChange`, it waits unless it completes the quorum, but not for ever, or they could be
   * stuck.
   */
  #join(): void {
    const { now, options, quorum } = this.#state;
    const supported = this.#supported();
    if (supported <= this.nextView) {
      this.#outvotedSince = null;
      return;
    }
    this.#outvotedSince ??= now;
    const waited = options.speedUpViewChange || now - this.#outvotedSince >= options.viewChangeResendInterval;
    const view = waited ? supported : Math.min(supported, reachedBy(quorum - 1, this.#requests()));
    if (view > this.nextView) {
      this.#ask(view, 'joined');
    }
  }

  #ask(view: number, reason: ComplaintReason): void {
    const { now, changingView } = this.#state;
    this.#own = Math.max(this.#own, view);
    this.#reason = reason;
    if (!changingView) {
      this.#since = now;
    }
    this.#resend = new ResendTimer(now);
    this.#hooks.complained(reason);
    this.#send();
  }

  #send(): void {
    this.#state.broadcast({ type: 'viewChange', nextView: this.nextView, reason: this.#reason ?? '' });
  }
}
