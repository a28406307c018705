import { formatMillis } from '#base/duration.ts';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import { NodeProblems } from './nodeProblems.ts';
import { type ConsenterAddress, OtherConsenters } from './otherConsenters.ts';
import type { NodeProblem, Tracer } from './tracer.ts';

/** Election timeouts of silence to tolerate without a leader. Consenters then call each other only once in one or two timeouts. */
const LEADERLESS_TIMEOUTS = 3;
const REPEAT_MS = 60_000;

/**
 * Turns what the Raft consenter of one channel sees into `leader.consensus` and `node.event` records, of the same kinds that the logs of
 * Go's orderers give. No method throws, and `leader` and `heard` are cheap enough for each message. Consenters of other types use it only
 * to report their own state, and do not call `configure`.
 */
export class ConsenterEvents {
  readonly #tracer: Pick<Tracer, 'nodeEvent' | 'leaderConsensus'>;
  readonly #channelId: string;
  readonly #node: number;
  readonly #problems: NodeProblems;
  /** A consenter's suspicion is the error of the last failed send. */
  readonly #others: OtherConsenters<string>;
  #electionTimeoutMs = 0;
  #leader = 0;
  #term = 0;
  #changedAt = performance.now();
  #behind: string | null = null;
  #stop: { readonly problem: NodeProblem; readonly repeat: NodeJS.Timeout } | null = null;

  /** @param node this orderer's consenter ID */
  constructor(tracer: Pick<Tracer, 'nodeEvent' | 'leaderConsensus'>, channelId: string, node: number) {
    this.#tracer = tracer;
    this.#channelId = channelId;
    this.#node = node;
    this.#problems = new NodeProblems(tracer);
    this.#others = new OtherConsenters(tracer, this.#problems, channelId, node);
    this.#problems.watch(() => Promise.resolve(this.#check()));
  }

  /**
   * Call this at the start, and after each configuration block.
   * @param consenters all of them, with this one
   */
  configure(consenters: readonly ConsenterAddress[], electionTimeoutMs: number): void {
    const wasCluster = this.#others.byId.size > 0;
    this.#electionTimeoutMs = electionTimeoutMs;
    this.#others.configure(consenters);
    // Record the leader again if the channel became or ceased to be a cluster, because the records of blocks depend on that.
    if (this.#leader !== 0 && wasCluster !== this.#others.byId.size > 0) {
      this.#recordLeader();
    }
  }

  /** The current leader, 0 for none. Only changes are recorded. */
  leader(leader: number, term: number): void {
    if (leader === this.#leader && (leader === 0 || term === this.#term)) {
      return;
    }
    const now = performance.now();
    const silenceMs = leader === 0 ? now - (this.#others.byId.get(this.#leader)?.heardAt ?? now) : 0;
    this.#leader = leader;
    this.#term = term;
    this.#changedAt = now;
    // Half a timeout counts as silence: a consenter that votes for another candidate abandons its leader before its own timeout.
    const wasSilent = silenceMs >= this.#electionTimeoutMs / 2;
    this.#recordLeader(wasSilent ? Math.round(silenceMs * 1000) : undefined);
    if (wasSilent) {
      const error = `no Raft leader: the last one has been silent for ${formatMillis(Math.round(silenceMs))}`;
      this.#problems.began('leader', this.#problem('no_leader'), error);
    }
    if (leader !== 0 && this.#others.byId.size > 0) {
      this.#problems.works('leader', () => this.#problem('no_leader'));
    }
    if (this.#isFollower) {
      this.#others.forget();
    }
  }

  /** A message came from another consenter. */
  heard(id: number): void {
    this.#others.heard(id);
  }

  /** A connection or stream to another consenter failed. @param error names the consenter */
  sendFailed(id: number, error: string): void {
    const other = this.#others.byId.get(id);
    if (other !== undefined) {
      other.suspicion = error;
    }
  }

  /** This node pulls blocks that the leader's log has dropped. @param lastBlock null if unknown @param error why the last attempt failed */
  behind(lastBlock: number | null, error?: string): void {
    const blocks = lastBlock === null ? 'blocks' : `the blocks up to ${lastBlock}`;
    this.#behind = `pulling ${blocks} from other orderers${error === undefined ? '' : `: ${error}`}`;
  }

  caughtUp(): void {
    this.#behind = null;
    this.#problems.works('behind', () => this.#problem('behind'));
  }

  /** Call this when this orderer is no longer among the channel's consenters. */
  evicted(): void {
    this.close();
    const error = 'Detected our own eviction from the channel: its configuration no longer lists this orderer';
    this.#tracer.nodeEvent(this.#problem('configuration'), 'began', error);
  }

  /**
   * The channel has halted because of an error, which is reported every minute until `resumed` or `close`. Further calls change nothing.
   */
  stopped(error: string): void {
    if (this.#stop === null) {
      const problem = this.#problem(/ENOSPC|EDQUOT|no space left/i.test(error) ? 'disk_full' : 'channel_stopped');
      this.#tracer.nodeEvent(problem, 'began', error);
      const repeat = setInterval(() => this.#tracer.nodeEvent(problem, 'lasts', error), REPEAT_MS).unref();
      this.#stop = { problem, repeat };
      this.#problems.forget('leader');
      this.#others.forget();
    }
  }

  /** Call this when a write has succeeded. It is cheap enough to call for every write. */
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
    const raft = {
      term: this.#term,
      consenters: this.#others.byId.size + 1,
      ...(silenceUs !== undefined && { silenceUs }),
    };
    this.#tracer.leaderConsensus(this.#channelId, this.#node, this.#leader, raft);
  }

  #check(): void {
    // A stopped consenter receives no messages, so the other consenters are not to blame for their silence.
    if (this.#stop !== null) {
      return;
    }
    const now = performance.now();
    if (this.#behind !== null) {
      this.#problems.failed('behind', this.#problem('behind'), this.#behind);
    }
    if (this.#leader === 0 && this.#others.byId.size > 0) {
      const error = `no Raft leader for ${formatMillis(Math.round(now - this.#changedAt))}`;
      this.#problems.failed('leader', this.#problem('no_leader'), error);
    }
    const limit = this.#electionTimeoutMs * (this.#leader === 0 ? LEADERLESS_TIMEOUTS : 1);
    for (const [id, other] of this.#others.byId) {
      // Skip other followers, because followers do not talk to each other.
      if (this.#isFollower && id !== this.#leader) {
        continue;
      }
      const silenceMs = Math.round(now - Math.max(other.heardAt, this.#changedAt));
      if (other.suspicion !== null) {
        this.#others.failed(other, other.suspicion);
      } else if (silenceMs > limit) {
        this.#others.silent(other, silenceMs);
      }
    }
  }
}
