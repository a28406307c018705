import { Assistance } from './assistance.ts';
import { CommitPhase } from './commitPhase.ts';
import { Complaints } from './complaints.ts';
import { EquivocationWatch } from './equivocationWatch.ts';
import { complaintEvent, type Evidence, grievanceOf } from './grievances.ts';
import { LeaderWatch } from './leaderWatch.ts';
import { type Decision, type Message, NO_NODE } from './messages.ts';
import { NodeState } from './nodeState.ts';
import type { BftConfig, BftMachine, BftStart, BftStatus, Ready, Request, SubmitResult } from './nodeTypes.ts';
import { metadataOf, NO_METADATA } from './proposals.ts';
import { RequestPool } from './requestPool.ts';
import { Round } from './round.ts';
import { Synchronizer } from './synchronizer.ts';
import { ViewChange } from './viewChange.ts';
import { type Vote, VoteBuffer } from './voteBuffer.ts';

/** A longer gap between two ticks means that this process was frozen. The leader is not to blame for that time. */
const MAX_TICK_MS = 2000;

type Cause = 'rotation' | 'viewChange' | 'sync' | 'reconfiguration';

/**
 * One consenter of one channel, without clock, I/O or keys. Inputs only update the state, and `ready` computes the resulting actions.
 */
export class BftNode<R extends Request = Request> implements BftMachine<R> {
  readonly #state: NodeState<R>;
  readonly #pool: RequestPool<R>;
  readonly #votes: VoteBuffer<R>;
  readonly #sync: Synchronizer<R>;
  readonly #leaderWatch: LeaderWatch<R>;
  readonly #complaints: Complaints<R>;
  readonly #viewChange: ViewChange<R>;
  readonly #assistance: Assistance<R>;
  #round: Round<R>;
  /** The equivocation watches of the current round and the previous round. */
  #watches: readonly [EquivocationWatch<R>, EquivocationWatch<R>?];
  /** The commit phase of a proposal that this node has voted for outside this round. Its commits may still arrive. */
  #leftOver: CommitPhase<R> | null = null;
  #thawedAt = Number.NEGATIVE_INFINITY;

  constructor(start: BftStart) {
    const state = new NodeState<R>(start);
    this.#state = state;
    this.#pool = new RequestPool(state, start.poolObserver);
    this.#votes = new VoteBuffer(state);
    this.#assistance = new Assistance(state);
    this.#sync = new Synchronizer(state, {
      pulled: (last, config) => this.#written(last, config, 'sync'),
      enter: (view) => this.#enter(view, false, 'sync'),
    });
    this.#leaderWatch = new LeaderWatch(state, this.#sync);
    this.#complaints = new Complaints(state, {
      grievance: () => (this.#upToDate() || this.#complaints.complaining ? grievanceOf(this.#evidence()) : null),
      complained: (reason) => state.out.report(complaintEvent(this.#evidence(), reason)),
      unanswered: (timedOut) => (timedOut ? this.#sync.pull('viewChangeTimeout') : this.#sync.ask()),
    });
    this.#viewChange = new ViewChange(state, this.#votes, {
      deliver: (decision, requestIds) => this.#deliver(decision, requestIds, NO_NODE),
      claimed: (by, seq) => this.#sync.claimed(by, seq),
      enter: (view, inFlight) => this.#enter(view, inFlight, 'viewChange'),
    });
    this.#round = new Round(state, this.#votes, this.#pool);
    this.#watches = [new EquivocationWatch(state, this.#votes, this.#round)];
    this.#keepLeftOver();
    if (state.removed) {
      return;
    }
    state.out.report({
      type: 'leaderChanged',
      view: state.view,
      seq: state.seq,
      leader: state.leader,
      previous: NO_NODE,
      cause: 'start',
    });
    if (state.options.syncOnStart) {
      this.#sync.pull('start');
    } else {
      this.#sync.ask();
    }
  }

  tick(now: number): void {
    const state = this.#state;
    if (now <= state.now) {
      return;
    }
    if (now - state.now > MAX_TICK_MS) {
      this.#thawedAt = now;
    }
    state.now = now;
    if (state.removed) {
      return;
    }
    this.#leaderWatch.tick(state.unbound || this.#round.commitPhase !== null);
    if (state.leader !== state.id && !state.changingView && this.#upToDate()) {
      this.#pool.runTimers();
    }
    this.#complaints.tick();
    if (state.writing === null) {
      this.#round.resend();
      this.#viewChange.resend();
    }
    this.#sync.tick(this.#round.busy, this.#round.commitPhase !== null);
  }

  batchDueAt(): number | null {
    return this.#round.batchDueAt();
  }

  step(from: number, message: Message): void {
    const state = this.#state;
    if (state.removed || !state.others.includes(from)) {
      return;
    }
    switch (message.type) {
      case 'prePrepare':
      case 'prepare':
      case 'lock':
      case 'commit':
        this.#receiveVote(from, message);
        break;
      case 'viewChange':
        this.#complaints.receive(from, message);
        break;
      case 'viewData':
        this.#viewChange.receiveViewData(from, message);
        break;
      case 'newView':
        this.#viewChange.receiveNewView(from, message);
        break;
      case 'heartBeat':
        this.#leaderWatch.receive(from, message);
        break;
      case 'heartBeatResponse':
        if (message.view > state.view) {
          this.#sync.ask();
        }
        break;
      case 'stateTransferRequest':
        state.out.send([from], { type: 'stateTransferResponse', viewNum: state.view, sequence: state.seq });
        break;
      case 'stateTransferResponse':
        this.#sync.answered(from, message);
        break;
    }
  }

  submit(request: R, from: number = NO_NODE): SubmitResult {
    return this.#pool.add(request, from);
  }

  pooled(id: string): R | undefined {
    return this.#pool.verified(id);
  }

  pending(): R[] {
    return this.#pool.all();
  }

  removeRequests(ids: readonly string[]): void {
    this.#pool.removeOrdered(ids);
  }

  recallRequests(ids: readonly string[]): boolean {
    return this.#pool.recall(ids);
  }

  ready(): Ready<R> | null {
    if (!this.#state.removed) {
      this.#advance();
    }
    return this.#state.out.take();
  }

  status(): BftStatus {
    const state = this.#state;
    return {
      view: state.view,
      currentView: state.target,
      nextView: this.#complaints.nextView,
      leader: state.leaderOf(state.target),
      seq: state.seq,
      decisionsInView: state.decisionsInView,
      phase: this.#phase(),
      syncing: state.writing === 'sync',
      blacklist: state.metadata.blackList,
      poolCount: this.#pool.count,
      poolBytes: this.#pool.bytes,
      heldBytes: this.#votes.bytes + this.#viewChange.bytes,
    };
  }

  #phase(): BftStatus['phase'] {
    if (this.#state.removed) {
      return 'removed';
    }
    if (this.#state.changingView) {
      return 'viewChange';
    }
    if (this.#round.commitPhase === null) {
      return 'idle';
    }
    return this.#round.prepared ? 'prepared' : 'proposed';
  }

  #receiveVote(from: number, vote: Vote): void {
    if (!this.#votes.wellFormed(from, vote)) {
      return;
    }
    const earlier = this.#votes.add(from, vote);
    for (const watch of this.#watches) {
      watch?.observe(from, vote, earlier);
    }
    this.#leaderWatch.heard(from, vote.view, vote.seq);
    if (vote.type !== 'prePrepare') {
      this.#assistance.receive(from, vote);
    }
    // Count a commit for a proposal that this node lacks as a decision, because the other consenters will decide it without this node.
    const lacking = vote.type === 'commit' && this.#lacks(vote.view, vote.seq, vote.digest);
    this.#sync.claimed(from, lacking ? vote.seq : vote.seq - 1);
  }

  #lacks(view: number, seq: number, digest: string): boolean {
    const round = this.#round;
    if (seq !== round.seq || view !== round.view || round.busy || this.#state.changingView) {
      return false;
    }
    return round.commitPhase?.digest !== digest;
  }

  #advance(): void {
    const state = this.#state;
    if (state.writing === null) {
      this.#viewChange.advance();
    }
    if (state.writing === null) {
      this.#pool.revalidate();
      this.#round.advance();
      this.#watches[0].advance();
      this.#decide();
    }
    const round = this.#round;
    this.#sync.advance();
    if (this.#round !== round) {
      this.#advance();
    }
  }

  #decide(): void {
    const state = this.#state;
    const opening = this.#viewChange.commitPhase;
    for (const phase of [opening, this.#round.commitPhase, this.#leftOver]) {
      if (
        phase === null ||
        phase.prePrepare.seq !== state.seq ||
        (phase !== opening && phase.digest === opening?.digest)
      ) {
        continue;
      }
      const decision = phase.collect();
      if (decision === null) {
        continue;
      }
      this.#deliver(decision, phase.requestIds, phase === this.#round.commitPhase ? this.#round.leader : NO_NODE);
      return;
    }
  }

  #deliver(decision: Decision, requestIds: readonly string[] | null, leader: number): void {
    const state = this.#state;
    const { proposal, signatures } = decision;
    state.writing = 'deliver';
    state.writes++;
    const append = (ids: readonly string[]): void => {
      const { viewId: view } = metadataOf(proposal) ?? NO_METADATA;
      state.out.report({
        type: 'decided',
        view,
        seq: state.seq,
        leader,
        signers: signatures.map(({ signer }) => signer),
        decision,
      });
      const done = (config: BftConfig): void => {
        state.writing = null;
        this.#pool.removeOrdered(ids);
        this.#written(decision, config, 'rotation');
      };
      state.out.start({ kind: 'deliver', decision, done });
    };
    // A proposal from the log or from view data is known to be valid, so it is verified only to get the IDs of its requests.
    if (requestIds !== null) {
      append(requestIds);
    } else {
      state.out.start({
        kind: 'verifyProposal',
        proposal,
        done: (result) => append('requestIds' in result ? result.requestIds : []),
      });
    }
  }

  #written(last: Decision, config: BftConfig, cause: 'rotation' | 'sync'): void {
    const state = this.#state;
    if ((metadataOf(last.proposal)?.latestSequence ?? 0) < state.seq) {
      return;
    }
    const before = { view: state.view, nodes: state.nodes, config: state.config, blacklist: state.metadata.blackList };
    this.#assistance.decided(state.inFlight?.commit ?? null);
    state.moveTo(last, config);
    this.#watches[0].decided();
    const { view, seq, nodes, removed } = state;
    const blacklist = state.metadata.blackList;
    if (blacklist.join() !== before.blacklist.join()) {
      state.out.report({ type: 'blacklistChanged', view, seq, blacklist });
    }
    let reconfigured = false;
    if (config.verificationSequence !== before.config.verificationSequence) {
      this.#pool.configurationChanged();
      reconfigured = JSON.stringify([nodes, config.options]) !== JSON.stringify([before.nodes, before.config.options]);
    }
    if (reconfigured) {
      state.out.report({ type: 'reconfigured', nodes, removed });
    }
    if (removed) {
      return;
    }
    if (view > before.view) {
      this.#entered(false, 'sync');
    } else {
      this.#nextRound(reconfigured ? 'reconfiguration' : cause);
    }
  }

  #enter(view: number, inFlight: boolean, cause: 'viewChange' | 'sync'): void {
    this.#state.enter(view);
    this.#entered(inFlight, cause);
  }

  #entered(inFlight: boolean, cause: 'viewChange' | 'sync'): void {
    const { view, seq, leader, changingView, out } = this.#state;
    if (!changingView) {
      this.#complaints.viewEntered();
      out.report({ type: 'viewChangeEnded', view, seq, leader, inFlight, bySync: cause === 'sync' });
    }
    this.#nextRound(cause);
  }

  #nextRound(cause: Cause): void {
    const state = this.#state;
    const before = this.#round;
    this.#round = new Round(state, this.#votes, this.#pool);
    this.#watches = [new EquivocationWatch(state, this.#votes, this.#round), this.#watches[0]];
    this.#keepLeftOver();
    this.#votes.prune();
    const { view, seq, leader } = this.#round;
    if (leader === before.leader && view === before.view) {
      return;
    }
    this.#pool.restartTimers();
    this.#leaderWatch.leaderChanged();
    state.out.report({ type: 'leaderChanged', view, seq, leader, previous: before.leader, cause });
  }

  #keepLeftOver(): void {
    const { inFlight } = this.#state;
    const apart = inFlight !== null && this.#round.commitPhase === null;
    this.#leftOver = apart ? new CommitPhase(this.#state, this.#votes, inFlight.prePrepare, inFlight.digest) : null;
  }

  /** A node that pulls blocks, or has yet to read what arrived while it was frozen, cannot judge its leader. */
  #upToDate(): boolean {
    const { writing, now, options } = this.#state;
    return writing !== 'sync' && now - this.#thawedAt >= 2 * options.collectTimeout;
  }

  #evidence(): Evidence<R> {
    return { state: this.#state, pool: this.#pool, leaderWatch: this.#leaderWatch, round: this.#round };
  }
}
