import { NodeProblems } from '#node/tracing/nodeProblems.ts';
import { type ConsenterAddress, OtherConsenters } from '#node/tracing/otherConsenters.ts';
import type { Tracer } from '#node/tracing/tracer.ts';

/** The votes of others can arrive this long before an orderer has verified the proposal itself. */
const VOTE_LEAD_MS = 2000;

/** Reports a consenter as unreachable when a message of it is overdue. Silence alone means nothing, because idle followers send nothing. */
export class MissedVotes {
  readonly #problems: NodeProblems;
  /** The suspicion is the time since which a message is due. */
  readonly #others: OtherConsenters<number>;
  #proposedAt: number | null = null;
  #isStopped = false;

  /** @param node this orderer's consenter ID */
  constructor(tracer: Pick<Tracer, 'nodeEvent'>, channelId: string, node: number) {
    this.#problems = new NodeProblems(tracer);
    this.#others = new OtherConsenters(tracer, this.#problems, channelId, node);
    this.#problems.watch(() => Promise.resolve(this.#check()));
  }

  /** @param consenters all of them, with this one */
  configure(consenters: readonly ConsenterAddress[]): void {
    this.#others.configure(consenters);
  }

  heard(id: number): void {
    this.#others.heard(id);
  }

  /** Every consenter must vote now. */
  expectAll(): void {
    const now = performance.now();
    for (const other of this.#others.byId.values()) {
      const silenceMs = now - other.heardAt;
      if (silenceMs > VOTE_LEAD_MS) {
        // After a longer silence, the channel was idle, and the consenter may have failed only just now.
        other.suspicion ??= silenceMs < 2 * VOTE_LEAD_MS ? other.heardAt : now;
      }
    }
  }

  /** Whether a proposal waits for votes. If it waits for long, a consenter that failed just before it is missed too. */
  proposalWaits(isWaiting: boolean): void {
    this.#proposedAt = isWaiting ? performance.now() : null;
  }

  /** The leader's heartbeats have ceased. */
  expectedSinceHeard(leader: number): void {
    const other = this.#others.byId.get(leader);
    if (other !== undefined) {
      other.suspicion = other.heardAt;
    }
  }

  /** A stopped consenter receives no votes, by its own fault. */
  stopped(): void {
    this.#isStopped = true;
    this.#others.forget();
  }

  resumed(): void {
    this.#isStopped = false;
  }

  close(): void {
    this.#problems.close();
  }

  #check(): void {
    if (this.#isStopped) {
      return;
    }
    const now = performance.now();
    const proposedAt = this.#proposedAt;
    for (const other of this.#others.byId.values()) {
      if (proposedAt !== null && now - proposedAt > VOTE_LEAD_MS && other.heardAt < proposedAt) {
        other.suspicion ??= proposedAt;
      }
      const silenceMs = Math.round(now - (other.suspicion ?? now));
      if (silenceMs > VOTE_LEAD_MS) {
        this.#others.silent(other, silenceMs);
      }
    }
  }
}
