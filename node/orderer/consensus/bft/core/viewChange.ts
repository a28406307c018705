import { CommitPhase } from './commitPhase.ts';
import { proposalDigest } from './digests.ts';
import { type Choice, chooseInFlight } from './inFlightChoice.ts';
import type { Decision, NewView, PrePrepare, Proposal, SignedViewData } from './messages.ts';
import type { NodeState } from './nodeState.ts';
import type { Request } from './nodeTypes.ts';
import { checkBlock, validSignatures } from './proposalChecks.ts';
import { metadataOf, sameBlock, sameBytes } from './proposals.ts';
import { AnswerLimit, ResendTimer } from './resendTimer.ts';
import { readViewReport, reportBytes, type ViewReport } from './viewReport.ts';
import type { VoteBuffer } from './voteBuffer.ts';
import { encodeViewData } from './wire.ts';

/** Go's consenters must not get a new view twice, so it is repeated only for view data that arrives this much later. */
const NEW_VIEW_REPEAT_MS = 1000;

export interface ViewChangeHooks {
  /** Another consenter has the next decision. */
  deliver(decision: Decision, requestIds: readonly string[]): void;
  /** A consenter says that it has decided this sequence. */
  claimed(by: number, seq: number): void;
  enter(view: number, inFlight: boolean): void;
}

/** The start of a view whose new view message is accepted. */
interface Opening<R extends Request> {
  readonly view: number;
  /** The view starts when this sequence is decided. */
  readonly afterSeq: number;
  /** The proposals that may have to be decided first, until one is chosen. */
  candidates: readonly Proposal[];
  readonly vouched: boolean;
  commitPhase: CommitPhase<R> | null;
}

/** The second half of a view change: view data goes to the next leader, whose new view message tells all where to resume. */
export class ViewChange<R extends Request> {
  readonly #state: NodeState<R>;
  readonly #votes: VoteBuffer<R>;
  readonly #hooks: ViewChangeHooks;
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
  #opening: Opening<R> | null = null;
  #quorumSince: number | null = null;
  #checkingBlock = false;

  constructor(state: NodeState<R>, votes: VoteBuffer<R>, hooks: ViewChangeHooks) {
    this.#state = state;
    this.#votes = votes;
    this.#hooks = hooks;
  }

  /** Of the proposal that the next view must finish first. */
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
    if (signed.signer !== from || held?.status === 'checking') return;
    const repeated =
      held !== undefined && sameBytes(held.signed.rawViewData, signed.rawViewData) && held.status !== 'invalid';
    const report = repeated ? held : readViewReport(this.#state, signed);
    if (report === null) return;
    const announced = this.#announced;
    if (announced?.view === report.nextView) {
      if (now - announced.at >= NEW_VIEW_REPEAT_MS && this.#repeats.allows(from, now))
        out.send([from], announced.message);
    } else if (this.#awaits(report.nextView) && (held === undefined || report.nextView >= held.nextView))
      this.#reports.set(from, report);
  }

  receiveNewView(from: number, { signedViewData }: NewView): void {
    const state = this.#state;
    if (this.#newViews.get(from)?.reports.some((report) => report.status === 'checking')) return;
    const reports: ViewReport[] = [];
    // The order is kept, because it breaks ties between proposals.
    for (const signed of signedViewData.slice(0, 2 * state.nodes.length)) {
      if (!state.nodes.includes(signed.signer) || reports.some((report) => report.signed.signer === signed.signer))
        continue;
      const report = readViewReport(state, signed);
      if (report !== null && report.nextView === (reports[0] ?? report).nextView) reports.push(report);
    }
    const view = reports[0]?.nextView;
    if (view !== undefined && this.#awaits(view)) this.#newViews.set(from, { view, reports });
  }

  resend(): void {
    const { changingView, now, options } = this.#state;
    if (!changingView) return;
    if (this.#opening !== null) this.commitPhase?.resend();
    else if (this.#own?.resend.due(now, options.viewChangeResendInterval)) this.#sendOwn();
  }

  advance(): void {
    const state = this.#state;
    if (this.#opening !== null && (this.#opening.view !== state.target || !state.changingView)) this.#opening = null;
    if (
      this.#announced !== null &&
      (this.#announced.view < state.target || state.metadata.viewId >= this.#announced.view)
    ) {
      this.#announced = null;
    }
    for (const [from, { nextView }] of this.#reports)
      if (!this.#awaits(nextView) || !state.nodes.includes(from)) this.#reports.delete(from);
    for (const [from, { view, reports }] of this.#newViews) {
      if (!this.#awaits(view) || !state.nodes.includes(from) || this.#judge(from, view, reports))
        this.#newViews.delete(from);
    }
    if (state.writing !== null) return;
    if (this.#opening !== null) this.#open(this.#opening);
    else if (!state.changingView) this.#own = null;
    else {
      this.#signOwn();
      if (state.leaderOf(state.target) === state.id) this.#announce();
    }
  }

  #awaits(view: number): boolean {
    return view > this.#state.view && view >= this.#state.target && view !== this.#opening?.view;
  }

  /** View data is made anew after each decision, because a Go leader ignores that of a consenter that is behind. */
  #signOwn(): void {
    const state = this.#state;
    const { target: view, seq, last, inFlight } = state;
    if ((this.#own?.view === view && this.#own.seq === seq) || state.lostBlocks) return;
    const own = { view, seq, signed: null as SignedViewData | null, resend: new ResendTimer(state.now) };
    this.#own = own;
    this.#quorumSince = null;
    this.#reports.delete(state.id);
    const rawViewData = encodeViewData({
      nextView: view,
      lastDecision: last.proposal,
      lastDecisionSignatures: last.signatures,
      inFlightProposal: inFlight?.prePrepare.proposal ?? null,
      inFlightPrepared: inFlight !== null && inFlight.commit !== null,
    });
    const done = (signature: Uint8Array): void => {
      own.signed = { rawViewData, signer: state.id, signature };
      if (this.#own === own) this.#sendOwn();
    };
    state.out.start({ kind: 'signViewData', rawViewData, done });
  }

  #sendOwn(): void {
    const state = this.#state;
    const own = this.#own;
    if (own === null || own.signed === null || !this.#awaits(own.view)) return;
    const leader = state.leaderOf(own.view);
    if (leader !== state.id) state.out.send([leader], { type: 'viewData', ...own.signed });
    else if (!this.#reports.has(leader)) {
      const report = readViewReport(state, own.signed);
      if (report !== null) this.#reports.set(leader, { ...report, status: 'valid' });
    }
  }

  #announce(): void {
    const state = this.#state;
    const own = this.#reports.get(state.id);
    if (own?.nextView !== state.target) return;
    const reports = this.#usable([
      own,
      ...[...this.#reports.values()].filter((one) => one !== own && one.nextView === state.target),
    ]);
    if (reports === null || reports.length < state.quorum) return;
    const choice = this.#choose(reports);
    if (choice.kind === 'open') return;
    // More view data may allow a choice that Go's consenters accept too.
    this.#quorumSince ??= state.now;
    const patient = reports.length < state.nodes.length && state.now - this.#quorumSince < state.options.collectTimeout;
    if (choice.kind === 'unvouched' && patient) return;
    const message: NewView = { type: 'newView', signedViewData: reports.map((report) => report.signed) };
    this.#announced = { view: state.target, at: state.now, message };
    state.broadcast(message);
    this.#accept(state.target, reports, choice);
  }

  /** Returns whether the message is dealt with. One that is not yet convincing may become so after a sync. */
  #judge(from: number, view: number, received: readonly ViewReport[]): boolean {
    const state = this.#state;
    const reports = state.writing === null ? this.#usable(received) : null;
    if (reports === null) return false;
    if (reports.length < state.quorum)
      return !received.some((report) => report.status === 'valid' && report.lastSeq > state.seq);
    const choice = this.#choose(reports);
    if (choice.kind === 'open' || from !== state.leaderOf(view)) return true;
    if (view > state.target) {
      const complainers = reports.map((report) => report.signed.signer).sort((a, b) => a - b);
      state.out.report({
        type: 'viewChangeBegun',
        nextView: view,
        leader: state.leaderOf(state.target),
        nextLeader: from,
        complainers,
      });
      state.leaveFor(view);
    }
    this.#accept(view, reports, choice);
    return true;
  }

  /** The verified reports of consenters that are not ahead of this node. Null while checks run or a reported decision is delivered. */
  #usable(reports: readonly ViewReport[]): ViewReport[] | null {
    const state = this.#state;
    for (const report of reports) if (report.status === 'unchecked') this.#verify(report);
    if (this.#checkingBlock || reports.some((report) => report.status === 'checking')) return null;
    const valid = reports.filter((report) => report.status === 'valid' && state.nodes.includes(report.signed.signer));
    const oneAhead = valid.find((report) => report.lastSeq === state.seq);
    if (oneAhead !== undefined) {
      this.#takeDecision(oneAhead);
      return null;
    }
    const lastSeq = state.seq - 1;
    const agrees = (report: ViewReport): boolean =>
      lastSeq === 0 || sameBlock(report.last.proposal, state.last.proposal);
    return valid.filter((report) => report.lastSeq < lastSeq || (report.lastSeq === lastSeq && agrees(report)));
  }

  #verify(report: ViewReport): void {
    report.status = 'checking';
    const done = (valid: boolean): void => {
      report.status = valid ? 'valid' : 'invalid';
      if (valid) this.#hooks.claimed(report.signed.signer, report.lastSeq);
    };
    this.#state.out.start({ kind: 'verifyViewData', signed: report.signed, done });
  }

  /** The signatures do not cover the payload, so the block is verified too. */
  #takeDecision(report: ViewReport): void {
    const state = this.#state;
    const { writes } = state;
    const { proposal } = report.last;
    this.#checkingBlock = true;
    validSignatures(state, proposal, report.last.signatures, (signatures) => {
      if (state.writes !== writes || signatures.length < state.quorum) {
        this.#checkingBlock = false;
        if (state.writes === writes) report.status = 'invalid';
        return;
      }
      checkBlock(state, proposal, (verdict) => {
        this.#checkingBlock = false;
        if (verdict === null) return;
        if ('refusal' in verdict) report.status = 'invalid';
        else this.#hooks.deliver({ proposal, signatures }, verdict.requestIds);
      });
    });
  }

  #choose(reports: readonly ViewReport[]): Choice {
    const lastSeq = highestSeq(reports);
    const testimonies = reports.map((report) => (report.lastSeq === lastSeq ? report.inFlight : null));
    return chooseInFlight(testimonies, this.#state.quorum, this.#state.witnesses);
  }

  #accept(view: number, reports: readonly ViewReport[], choice: Choice): void {
    const candidates = 'proposals' in choice ? choice.proposals : [];
    const afterSeq = highestSeq(reports) + (candidates.length > 0 ? 1 : 0);
    this.#opening = { view, afterSeq, candidates, vouched: choice.kind === 'vouched', commitPhase: null };
    this.#open(this.#opening);
  }

  #open(opening: Opening<R>): void {
    const state = this.#state;
    if (state.seq > opening.afterSeq) {
      this.#opening = null;
      this.#hooks.enter(opening.view, opening.commitPhase !== null);
      return;
    }
    const [proposal, ...rest] = opening.candidates;
    if (proposal === undefined || this.#checkingBlock) return;
    if (opening.vouched) {
      this.#finish(opening, proposal, null);
      return;
    }
    this.#checkingBlock = true;
    checkBlock(state, proposal, (verdict) => {
      this.#checkingBlock = false;
      if (verdict === null || this.#opening !== opening || state.target !== opening.view || !state.changingView) return;
      const plausible = (metadataOf(proposal)?.blackList.length ?? 0) < state.witnesses;
      if ('requestIds' in verdict && plausible) this.#finish(opening, proposal, verdict.requestIds);
      else opening.candidates = rest;
    });
  }

  /** The commits for a proposal in flight name the view in which it was proposed. */
  #finish(opening: Opening<R>, proposal: Proposal, requestIds: readonly string[] | null): void {
    const state = this.#state;
    const view = metadataOf(proposal)?.viewId ?? 0;
    const prePrepare: PrePrepare = { type: 'prePrepare', view, seq: state.seq, proposal, prevCommitSignatures: [] };
    const digest = proposalDigest(proposal);
    opening.candidates = [];
    opening.commitPhase = new CommitPhase(state, this.#votes, prePrepare, digest);
    opening.commitPhase.requestIds = requestIds;
    if (!state.maySign(digest)) return;
    state.accept(prePrepare, digest);
    opening.commitPhase.sign();
  }
}

function highestSeq(reports: readonly ViewReport[]): number {
  return Math.max(...reports.map((report) => report.lastSeq));
}
