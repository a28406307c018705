import { NodeProblems } from '#node/tracing/nodeProblems.ts';
import type { NodeProblem, Tracer } from '#node/tracing/tracer.ts';
import type { ComplaintReason as RecordedReason } from '#trace/record/recordedConsensus.ts';
import { NO_NODE } from '../core/messages.ts';
import type { ComplaintReason } from '../core/nodeTypes.ts';
import { RecordBudget } from './recordBudget.ts';
import { ascending, type EventOf, type RecordContext, toMicros } from './recordContext.ts';

const REASONS: Readonly<Record<ComplaintReason, RecordedReason>> = {
  heartbeatTimeout: 'heartbeat',
  requestTimeout: 'request',
  invalidProposal: 'proposal',
  viewChangeTimeout: 'view_change',
  joined: 'joined',
};

/** Limits the records for each reason, because a leader can provoke one orderer again and again without being replaced. */
const COMPLAINTS_PER_MINUTE = 20;

interface Leadership {
  readonly leader: number;
  readonly view: number;
}

interface ViewChange {
  readonly from: number;
  readonly since: number;
  readonly complainers: readonly number[];
}

/** The records of leaders, complaints and view changes, and the problem `no_leader`. */
export class LeaderRecords {
  readonly #context: RecordContext;
  readonly #problems: NodeProblems;
  readonly #problem: NodeProblem;
  readonly #budget = new RecordBudget(COMPLAINTS_PER_MINUTE);
  /** The number of blocks in each leader's turn; 0 without rotation. */
  #rotation = 0;
  #blacklist: readonly number[] = [];
  #recorded: (Leadership & { readonly rotation: number }) | null = null;
  /** A configuration has turned rotation on or off, and the next leader is not known yet. */
  #mayBeOutdated = false;
  #change: ViewChange | null = null;
  /** Why the channel lacks a leader, and the consenter whose silence is the reason. */
  #lack: { readonly error: string; readonly silent: number } | null = null;

  constructor(context: RecordContext, tracer: Pick<Tracer, 'nodeEvent'>) {
    this.#context = context;
    this.#problem = { event: 'no_leader', channelId: context.channelId };
    this.#problems = new NodeProblems(tracer);
    this.#problems.watch(() => {
      if (this.#lack !== null) {
        this.#problems.failed('leader', this.#problem, this.#lack.error);
      }
      return Promise.resolve();
    });
  }

  configure(decisionsPerLeader: number): void {
    this.#rotation = decisionsPerLeader;
    this.#mayBeOutdated = this.#recorded !== null && this.#recorded.rotation !== decisionsPerLeader;
  }

  blacklistChanged({ blacklist }: EventOf<'blacklistChanged'>): void {
    this.#blacklist = blacklist;
  }

  /** Tracks the leader without a record per rotation. Such records would grow with the ledger, and every reader holds them in memory. */
  leaderChanged(event: EventOf<'leaderChanged'>): void {
    // Skip the end of a view change, which has a record of its own.
    if (event.cause !== 'viewChange' && (this.#change === null || event.view === this.#change.from)) {
      this.#follow(event);
    }
  }

  complained({ leader, view, reason, silentMs }: EventOf<'complained'>): void {
    const stage = REASONS[reason];
    if (!this.#budget.spend(stage)) {
      return;
    }
    if (this.#rotation > 0 && this.#change === null && this.#recorded?.leader !== leader) {
      this.#recordLeader({ leader, view }, { stage: 'rotation' });
    }
    this.#context.write({
      point: 'leader.complaint',
      stage,
      consensus: this.#consensus({ leader, view }),
      ...(stage === 'heartbeat' && { duration_us: toMicros(silentMs) }),
    });
    if (stage === 'heartbeat' && this.#change === null) {
      this.#lacksLeader(`Heartbeat timeout expired, complaining about leader: ${leader}`, leader);
    }
  }

  viewChangeBegun({ leader, nextView, complainers }: EventOf<'viewChangeBegun'>): void {
    this.#change ??= { from: this.#recorded?.view ?? nextView - 1, since: performance.now(), complainers };
    this.#lacksLeader(`view change to view ${nextView}: a quorum has complained about leader ${leader}`, NO_NODE);
  }

  viewChangeEnded(event: EventOf<'viewChangeEnded'>): void {
    const change = this.#change;
    this.#change = null;
    if (change === null) {
      this.#follow(event);
    } else {
      const took = { stage: 'view_change', duration_us: toMicros(performance.now() - change.since) };
      this.#recordLeader(event, took, change.complainers);
    }
    this.#hasLeader();
  }

  /** Cheap enough to call for each message. If the leader is heard again, the other consenters have not joined the complaint. */
  heard(id: number): void {
    if (this.#lack?.silent === id) {
      this.#hasLeader();
    }
  }

  decided(event: EventOf<'decided'>): void {
    if (this.#mayBeOutdated && event.leader !== NO_NODE) {
      this.#mayBeOutdated = false;
      this.#follow(event);
    }
    if (this.#lack !== null && this.#change === null) {
      this.#hasLeader();
    }
  }

  close(): void {
    this.#problems.close();
  }

  #follow(now: Leadership): void {
    const last = this.#recorded;
    const isSame = last?.view === now.view && last.rotation === this.#rotation;
    if (!isSame || (this.#rotation === 0 && last.leader !== now.leader)) {
      this.#recordLeader(now);
      this.#hasLeader();
    }
  }

  #lacksLeader(error: string, silent: number): void {
    this.#lack = { error, silent };
    this.#problems.began('leader', this.#problem, error);
  }

  #hasLeader(): void {
    this.#lack = null;
    this.#problems.works('leader', () => this.#problem);
  }

  #consensus({ leader, view }: Leadership) {
    return {
      node: this.#context.node,
      leader,
      view,
      ...(this.#rotation > 0 && { rotation: this.#rotation }),
      ...(this.#blacklist.length > 0 && { blacklist: [...this.#blacklist] }),
    };
  }

  #recordLeader(
    { leader, view }: Leadership,
    how?: { readonly stage: string; readonly duration_us?: number },
    complainers: readonly number[] = [],
  ): void {
    this.#recorded = { leader, view, rotation: this.#rotation };
    const consensus = this.#consensus({ leader, view });
    this.#context.write({
      point: 'leader.consensus',
      ...how,
      consensus: complainers.length === 0 ? consensus : { ...consensus, complainers: ascending(complainers) },
    });
  }
}
