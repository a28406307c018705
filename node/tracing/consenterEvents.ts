import { formatMillis } from '#base/duration.ts';
import type { NodeEventKind } from '#trace/nodeEvents.ts';
import { NodeProblems } from './nodeProblems.ts';
import type { NodeProblem, Tracer } from './tracer.ts';

export interface ConsenterAddress {
  readonly id: number;
  /** `host:port`. */
  readonly endpoint: string;
}

interface Other {
  readonly key: string;
  readonly problem: () => NodeProblem;
  /** Time of its last message. */
  heardAt: number;
  /** Why sending to it has failed since then. */
  error: string | null;
  /** BFT: since when a message of it is due. */
  expectedAt: number | null;
}

/** Without a leader, consenters call each other only once in one or two election timeouts. */
const LEADERLESS_TIMEOUTS = 3;
const REPEAT_MS = 60_000;
/** The votes of others can arrive this long before an orderer has verified the proposal itself. */
const VOTE_LEAD_MS = 2000;

/**
 * Turns what the Raft consenter of one channel sees into `leader.consensus` and `node.event` records, of the same kinds that the logs of
 * Go's orderers give. No method throws, and `leader` and `heard` are cheap enough for each message. A BFT consenter uses it for all but
 * its leaders.
 */
export class ConsenterEvents {
  readonly #tracer: Pick<Tracer, 'nodeEvent' | 'leaderConsensus'>;
  readonly #channelId: string;
  readonly #node: number;
  readonly #problems: NodeProblems;
  readonly #others = new Map<number, Other>();
  #electionTimeoutMs = Infinity;
  #leader = 0;
  #term = 0;
  #changedAt = performance.now();
  #proposedAt: number | null = null;
  #behind: string | null = null;
  #stop: { readonly problem: NodeProblem; readonly repeat: NodeJS.Timeout } | null = null;

  /** @param node this orderer's consenter ID */
  constructor(tracer: Pick<Tracer, 'nodeEvent' | 'leaderConsensus'>, channelId: string, node: number) {
    this.#tracer = tracer;
    this.#channelId = channelId;
    this.#node = node;
    this.#problems = new NodeProblems(tracer);
    this.#problems.watch(() => Promise.resolve(this.#check()));
  }

  /**
   * At the start, and after each configuration block.
   * @param consenters all of them, with this one
   * @param electionTimeoutMs Infinity with BFT
   */
  configure(consenters: readonly ConsenterAddress[], electionTimeoutMs: number): void {
    const wasCluster = this.#others.size > 0;
    this.#electionTimeoutMs = electionTimeoutMs;
    for (const [id, { key, problem }] of this.#others) {
      if (!consenters.some((one) => one.id === id)) {
        this.#others.delete(id);
        this.#problems.forget(key);
        const error = `a configuration update removed consenter ${id}`;
        this.#tracer.nodeEvent({ ...problem(), event: 'consenter_removed' }, 'began', error);
      }
    }
    for (const { id, endpoint } of consenters.filter((one) => one.id !== this.#node)) {
      const other = { kind: 'orderer', address: endpoint, seat: `${this.#channelId}/${id}` } as const;
      this.#others.set(id, {
        key: `consenter ${id}`,
        heardAt: performance.now(),
        error: null,
        expectedAt: null,
        ...this.#others.get(id),
        problem: () => ({ ...this.#problem('consenter_unreachable'), other }),
      });
    }
    // The records of blocks differ between one orderer and a cluster.
    if (this.#leader !== 0 && wasCluster !== this.#others.size > 0) {
      this.#recordLeader();
    }
  }

  /** The current leader, 0 for none. Only changes are recorded. */
  leader(leader: number, term: number): void {
    if (leader === this.#leader && (leader === 0 || term === this.#term)) {
      return;
    }
    const now = performance.now();
    const silenceMs = leader === 0 ? now - (this.#others.get(this.#leader)?.heardAt ?? now) : 0;
    this.#leader = leader;
    this.#term = term;
    this.#changedAt = now;
    // A consenter that votes for another one gives its leader up a little before its own timeout.
    const wasSilent = silenceMs >= this.#electionTimeoutMs / 2;
    this.#recordLeader(wasSilent ? Math.round(silenceMs * 1000) : undefined);
    if (wasSilent) {
      const error = `no Raft leader: the last one has been silent for ${formatMillis(Math.round(silenceMs))}`;
      this.#problems.began('leader', this.#problem('no_leader'), error);
    }
    if (leader !== 0 && this.#others.size > 0) {
      this.#problems.works('leader', () => this.#problem('no_leader'));
    }
    if (this.#isFollower) {
      this.#others.forEach(({ key }) => this.#problems.forget(key));
    }
  }

  /** A message came from another consenter. */
  heard(id: number): void {
    const other = this.#others.get(id);
    if (other !== undefined) {
      other.heardAt = performance.now();
      other.error = null;
      other.expectedAt = null;
      this.#problems.works(other.key, other.problem);
    }
  }

  /** BFT: every consenter must vote now. While nothing is to be agreed, only the leader speaks. */
  expectAll(): void {
    const now = performance.now();
    for (const other of this.#others.values()) {
      const silenceMs = now - other.heardAt;
      if (silenceMs > VOTE_LEAD_MS) {
        // After a longer silence, the channel was idle, and the consenter may have failed only just now.
        other.expectedAt ??= silenceMs < 2 * VOTE_LEAD_MS ? other.heardAt : now;
      }
    }
  }

  /** BFT: whether a proposal waits for votes. If it waits for long, a consenter that failed just before it is missed too. */
  proposalWaits(isWaiting: boolean): void {
    this.#proposedAt = isWaiting ? performance.now() : null;
  }

  /** BFT: the leader's heartbeats have ceased. */
  expectedSinceHeard(leader: number): void {
    const other = this.#others.get(leader);
    if (other !== undefined) {
      other.expectedAt = other.heardAt;
    }
  }

  /** A connection or stream to another consenter failed. @param error names the consenter */
  sendFailed(id: number, error: string): void {
    const other = this.#others.get(id);
    if (other !== undefined) {
      other.error = error;
    }
  }

  /** It pulls blocks that the leader's log no longer has. @param lastBlock null if unknown @param error why the last attempt failed */
  behind(lastBlock: number | null, error?: string): void {
    const blocks = lastBlock === null ? 'blocks' : `the blocks up to ${lastBlock}`;
    this.#behind = `pulling ${blocks} from other orderers${error === undefined ? '' : `: ${error}`}`;
  }

  caughtUp(): void {
    this.#behind = null;
    this.#problems.works('behind', () => this.#problem('behind'));
  }

  /** It is no longer among the channel's consenters. */
  evicted(): void {
    this.close();
    const error = 'Detected our own eviction from the channel: its configuration no longer lists this orderer';
    this.#tracer.nodeEvent(this.#problem('configuration'), 'began', error);
  }

  /** The channel stands still for an error, which is reported every minute until `resumed` or `close`. Further calls change nothing. */
  stopped(error: string): void {
    if (this.#stop === null) {
      const problem = this.#problem(/ENOSPC|EDQUOT|no space left/i.test(error) ? 'disk_full' : 'channel_stopped');
      this.#tracer.nodeEvent(problem, 'began', error);
      const repeat = setInterval(() => this.#tracer.nodeEvent(problem, 'lasts', error), REPEAT_MS).unref();
      this.#stop = { problem, repeat };
      this.#problems.forget('leader');
      this.#others.forEach(({ key }) => this.#problems.forget(key));
    }
  }

  /** A write has worked. Cheap enough for each one. */
  resumed(): void {
    if (this.#stop !== null) {
      clearInterval(this.#stop.repeat);
      this.#tracer.nodeEvent(this.#stop.problem, 'ended');
      this.#stop = null;
    }
  }

  close(): void {
    this.#problems.close();
    clearInterval(this.#stop?.repeat);
  }

  get #isFollower(): boolean {
    return this.#leader !== 0 && this.#leader !== this.#node;
  }

  #problem(event: NodeEventKind): NodeProblem {
    return { event, channelId: this.#channelId };
  }

  #recordLeader(silenceUs?: number): void {
    const raft = { term: this.#term, consenters: this.#others.size + 1, ...(silenceUs !== undefined && { silenceUs }) };
    this.#tracer.leaderConsensus(this.#channelId, this.#node, this.#leader, raft);
  }

  #check(): void {
    // A consenter that stands still hears nobody, by its own fault.
    if (this.#stop !== null) {
      return;
    }
    const now = performance.now();
    if (this.#behind !== null) {
      this.#problems.failed('behind', this.#problem('behind'), this.#behind);
    }
    if (this.#leader === 0 && this.#others.size > 0 && this.#electionTimeoutMs < Infinity) {
      const error = `no Raft leader for ${formatMillis(Math.round(now - this.#changedAt))}`;
      this.#problems.failed('leader', this.#problem('no_leader'), error);
    }
    const proposedAt = this.#proposedAt;
    if (proposedAt !== null && now - proposedAt > VOTE_LEAD_MS) {
      for (const other of this.#others.values().filter(({ heardAt }) => heardAt < proposedAt)) {
        other.expectedAt ??= proposedAt;
      }
    }
    const limit = this.#electionTimeoutMs * (this.#leader === 0 ? LEADERLESS_TIMEOUTS : 1);
    for (const [id, { key, problem, heardAt, error, expectedAt }] of this.#others) {
      // Followers do not talk to each other.
      if (this.#isFollower && id !== this.#leader) {
        continue;
      }
      const silenceMs = Math.round(now - (expectedAt ?? Math.max(heardAt, this.#changedAt)));
      if (error !== null) {
        this.#problems.failed(key, problem(), error);
      } else if (silenceMs > (expectedAt === null ? limit : VOTE_LEAD_MS)) {
        this.#problems.failed(key, problem(), `consenter ${id} has not responded for ${formatMillis(silenceMs)}`);
      }
    }
  }
}
