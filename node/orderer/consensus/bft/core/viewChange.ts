import type { CommitPhase } from './commitPhase.ts';
import { type Choice, chooseInFlight } from './inFlightChoice.ts';
import { maxProposalBytes, proposalBytes } from './limits.ts';
import type { NewView, SignedViewData } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { sameBytes } from './proposals.ts';
import { historyOf } from './recovery.ts';
import { ReportChecks, type ReportHooks } from './reportChecks.ts';
import { AnswerLimit, ResendTimer } from './resendTimer.ts';
import { ViewOpening } from './viewOpening.ts';
import { readViewReport, reportBytes, type ViewReport } from './viewReport.ts';
import type { VoteBuffer } from './voteBuffer.ts';
import { encodeOwnViewData } from './wire.ts';

/** Go's consenters must not get a new view twice, so it is repeated only for view data that arrives this much later. */
const NEW_VIEW_REPEAT_MS = 1000;

export interface ViewChangeHooks extends ReportHooks {
  enter(view: number, inFlight: boolean): void;
}

/** The second half of a view change: view data goes to the next leader, whose new view message tells all consenters where to resume. */
export class ViewChange<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #votes: VoteBuffer<R>;
  readonly #hooks: ViewChangeHooks;
  readonly #checks: ReportChecks<R>;
  /** The latest view data of each consenter, for a view that this node may lead. */
  readonly #reports = new Map<number, ViewReport>();
  /** The latest new view message of each consenter, until it is judged. */
  readonly #newViews = new Map<number, { readonly view: number; readonly reports: readonly ViewReport[] }>();
  readonly #repeats = new AnswerLimit();
  #own: {
    readonly view: number;
    readonly seq: number;
    signed: SignedViewData | null;
    readonly resend: ResendTimer;
  } | null = null;
  #announced: { readonly view: number; readonly at: number; readonly message: NewView } | null = null;
  #opening: ViewOpening<R> | null = null;
  #quorumSince: number | null = null;

  constructor(state: NodeState<R>, votes: VoteBuffer<R>, hooks: ViewChangeHooks) {
    this.#state = state;
    this.#votes = votes;
    this.#hooks = hooks;
    this.#checks = new ReportChecks(state, hooks);
  }

  /** The commit phase of the proposal that the next view must finish first. */
  get commitPhase(): CommitPhase<R> | null {
    return this.#opening?.commitPhase ?? null;
  }

  get bytes(): number {
    const reports = [...this.#reports.values(), ...[...this.#newViews.values()].flatMap((newView) => newView.reports)];
    return reports.reduce((sum, report) => sum + reportBytes(report), 0);
  }

  receiveViewData(from: number, signed: SignedViewData): void {
    const { now, out } = this.#state;
    const held = this.#reports.get(from);
    if (signed.signer !== from || held?.status === 'checking') {
      return;
    }
    const repeated =
      held !== undefined && sameBytes(held.signed.rawViewData, signed.rawViewData) && held.status !== 'invalid';
    const report = repeated ? held : readViewReport(this.#state, signed);
    if (report === null) {
      return;
    }
    const announced = this.#announced;
    if (announced?.view === report.nextView) {
      if (now - announced.at >= NEW_VIEW_REPEAT_MS && this.#repeats.allows(from, now)) {
        out.send([from], announced.message);
      }
    } else if (this.#awaits(report.nextView) && (held === undefined || report.nextView >= held.nextView)) {
      this.#reports.set(from, report);
    }
  }

  receiveNewView(from: number, { signedViewData }: NewView): void {
    const state = this.#state;
    if (this.#newViews.get(from)?.reports.some((report) => report.status === 'checking')) {
      return;
    }
    const reports: ViewReport[] = [];
    // The order is kept, because it breaks ties between proposals.
    for (const signed of signedViewData.slice(0, 2 * state.nodes.length)) {
      if (!state.nodes.includes(signed.signer) || reports.some((report) => report.signed.signer === signed.signer)) {
        continue;
      }
      const report = readViewReport(state, signed);
      if (report !== null && report.nextView === (reports[0] ?? report).nextView) {
        reports.push(report);
      }
    }
    const view = reports[0]?.nextView;
    if (view !== undefined && this.#awaits(view)) {
      this.#newViews.set(from, { view, reports });
    }
  }

  resend(): void {
    const { changingView, now, options } = this.#state;
    if (!changingView) {
      return;
    }
    if (this.#opening !== null) {
      this.#opening.resend();
    } else if (this.#own?.resend.due(now, options.viewChangeResendInterval)) {
      this.#sendOwn();
    }
  }

  advance(): void {
    const state = this.#state;
    if (this.#opening?.current === false) {
      this.#opening = null;
      this.#announced = state.changingView ? null : this.#announced;
    }
    if (
      this.#announced !== null &&
      (this.#announced.view < state.target || state.metadata.viewId >= this.#announced.view)
    ) {
      this.#announced = null;
    }
    for (const [from, { nextView }] of this.#reports) {
      if (!this.#awaits(nextView) || !state.nodes.includes(from)) {
        this.#reports.delete(from);
      }
    }
    for (const [from, { view, reports }] of this.#newViews) {
      if (!this.#awaits(view) || !state.nodes.includes(from) || this.#judge(from, view, reports)) {
        this.#newViews.delete(from);
      }
    }
    if (state.writing !== null) {
      return;
    }
    if (this.#opening !== null) {
      this.#open(this.#opening);
    } else if (!state.changingView) {
      this.#own = null;
    } else {
      this.#signOwn();
      if (state.leaderOf(state.target) === state.id) {
        this.#announce();
      }
    }
  }

  #awaits(view: number): boolean {
    return view > this.#state.view && view >= this.#state.target && view !== this.#opening?.view;
  }

  /** View data is signed again after each decision, because a Go leader ignores view data from a consenter that is behind. */
  #signOwn(): void {
    const state = this.#state;
    const { target: view, seq, last, inFlight } = state;
    if ((this.#own?.view === view && this.#own.seq === seq) || state.lostBlocks) {
      return;
    }
    const own = { view, seq, signed: null as SignedViewData | null, resend: new ResendTimer(state.now) };
    this.#own = own;
    this.#quorumSince = null;
    this.#reports.delete(state.id);
    // The last block may be padded, or predate the size limit. Its header and metadata identify it, so a node that lacks it pulls it.
    const fits = proposalBytes(last.proposal) <= maxProposalBytes(state.options);
    const rawViewData = encodeOwnViewData({
      nextView: view,
      lastDecision: fits ? last.proposal : { ...last.proposal, payload: new Uint8Array() },
      lastDecisionSignatures: last.signatures,
      inFlightProposal: inFlight?.prePrepare.proposal ?? null,
      inFlightPrepared: (inFlight?.lock ?? inFlight?.commit ?? null) !== null,
      history: inFlight && historyOf(inFlight),
      channel: state.channel,
    });
    const done = (signature: Uint8Array): void => {
      own.signed = { rawViewData, signer: state.id, signature };
      if (this.#own === own) {
        this.#sendOwn();
      }
    };
    state.out.start({ kind: 'signViewData', rawViewData, done });
  }

  #sendOwn(): void {
    const state = this.#state;
    const own = this.#own;
    if (own === null || own.signed === null || !this.#awaits(own.view)) {
      return;
    }
    const leader = state.leaderOf(own.view);
    if (leader !== state.id) {
      state.out.send([leader], { type: 'viewData', ...own.signed });
    } else if (!this.#reports.has(leader)) {
      const report = readViewReport(state, own.signed);
      if (report !== null) {
        this.#reports.set(leader, { ...report, status: 'valid' });
      }
    }
  }

  #announce(): void {
    const state = this.#state;
    const own = this.#reports.get(state.id);
    if (own?.nextView !== state.target) {
      return;
    }
    const usable = this.#checks.usable([
      own,
      ...[...this.#reports.values()].filter((one) => one !== own && one.nextView === state.target),
    ]);
    // Leave out view data with an invalid locked proposal. Liars could otherwise fail each view with a proposal that nobody can adopt.
    const isUnvouched = usable.length >= state.quorum && this.#choose(usable).kind === 'unvouched';
    const reports = isUnvouched ? usable.filter((one) => one === own || this.#checks.hasValidLock(one)) : usable;
    if (reports.length < state.quorum) {
      return;
    }
    const choice = this.#choose(reports);
    if (choice.kind === 'open') {
      return;
    }
    this.#quorumSince ??= state.now;
    // Wait a while for more view data, which may allow a choice that Go's consenters accept too.
    const isWorthWaiting = choice.kind === 'unvouched' && reports.length < state.nodes.length;
    if (isWorthWaiting && state.now - this.#quorumSince < state.options.collectTimeout) {
      return;
    }
    const message: NewView = { type: 'newView', signedViewData: reports.map((report) => report.signed) };
    this.#announced = { view: state.target, at: state.now, message };
    state.broadcast(message);
    this.#accept(reports, choice);
  }

  /** Returns whether the message has been handled. A message that cannot be accepted yet may become acceptable after a sync. */
  #judge(from: number, view: number, received: readonly ViewReport[]): boolean {
    const state = this.#state;
    const reports = this.#checks.usable(received);
    // Wait until every report is checked, because all consenters must choose from the same view data.
    if (received.some((report) => report.status === 'checking')) {
      return false;
    }
    if (reports.length < state.quorum) {
      return !received.some((report) => report.status === 'valid' && report.lastSeq > state.seq);
    }
    const choice = this.#choose(reports);
    if (choice.kind === 'open' || from !== state.leaderOf(view)) {
      return true;
    }
    if (view > state.target) {
      const complainers = reports.map((report) => report.signed.signer).toSorted((a, b) => a - b);
      state.out.report({
        type: 'viewChangeBegun',
        nextView: view,
        leader: state.leaderOf(state.target),
        nextLeader: from,
        complainers,
      });
      state.leaveFor(view);
    }
    this.#accept(reports, choice);
    return true;
  }

  #choose(reports: readonly ViewReport[]): Choice {
    const lastSeq = highestSeq(reports);
    const testimonies = reports.map((report) => (report.lastSeq === lastSeq ? report.inFlight : null));
    return chooseInFlight(testimonies, this.#state.quorum, this.#state.witnesses);
  }

  #accept(reports: readonly ViewReport[], choice: Choice): void {
    this.#opening = new ViewOpening(this.#state, this.#votes, highestSeq(reports), choice);
    this.#open(this.#opening);
  }

  #open(opening: ViewOpening<R>): void {
    if (!opening.complete) {
      opening.advance();
      return;
    }
    this.#opening = null;
    this.#hooks.enter(opening.view, opening.commitPhase !== null);
  }
}

function highestSeq(reports: readonly ViewReport[]): number {
  return Math.max(...reports.map((report) => report.lastSeq));
}
