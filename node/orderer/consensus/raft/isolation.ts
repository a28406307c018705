import { textOfError } from '#fabric/ordering/ordererError.ts';
import type { BlockApplier } from './blockApplier.ts';
import type { ChainContext } from './chainContext.ts';

export interface IsolationModules {
  readonly applier: BlockApplier;
  /** Whether the configuration in force lists this orderer, with its ID and its key. */
  readonly isListed: () => boolean;
  readonly evict: () => void;
}

/** An election begins within two timeouts. A third timeout leaves time for a split vote. */
const REFUSAL_TIMEOUTS = 3;

/**
 * Counts the ticks for which a consenter has had no leader that it can reach. After a few election timeouts it accepts no more messages.
 * After `Consensus.EvictionSuspicion` it asks the other orderers whether it was removed.
 */
export class Isolation {
  readonly #context: ChainContext;
  readonly #modules: IsolationModules;
  readonly #suspicionTicks: number;
  #now = 0;
  #ticks = 0;
  #sendFailedAt = -Infinity;
  #checkedAt = -Infinity;
  #hasLostQuorum = false;
  #isStopped = false;
  #checking: Promise<void> | null = null;

  constructor(context: ChainContext, modules: IsolationModules, evictionSuspicionMs: number) {
    this.#context = context;
    this.#modules = modules;
    // Wait at least the election timeouts before suspecting an eviction, because an election is the cheaper way to find a leader.
    this.#suspicionTicks = Math.max(this.#refusalTicks, Math.ceil(evictionSuspicionMs / context.timing.tickMs));
  }

  get isCutOff(): boolean {
    return this.#hasLostQuorum || this.#ticks >= this.#refusalTicks;
  }

  /** A leader that has stepped down knows that it reaches no majority, so its clients need not wait for an election. */
  quorumLost(): void {
    this.#hasLostQuorum = true;
  }

  /** Stops looking for an eviction, because the consenter knows that it was evicted. */
  stopChecking(): void {
    this.#isStopped = true;
  }

  /** Call this when sending to the leader fails. A leader that sends messages but cannot be reached counts as no leader. */
  leaderUnreachable(): void {
    this.#sendFailedAt = this.#now;
  }

  /** Messages flow to a leader of a new term. */
  leaderFound(): void {
    this.#ticks = 0;
    this.#hasLostQuorum = false;
    this.#sendFailedAt = -Infinity;
  }

  /** @param hasLeader whether a leader is known, and this consenter has applied an entry of its term */
  tick(hasLeader: boolean): void {
    const { applier, isListed, evict } = this.#modules;
    const hasFailed = ++this.#now - this.#sendFailedAt <= this.#context.timing.electionTick;
    this.#ticks = hasLeader && !hasFailed ? 0 : this.#ticks + 1;
    // A removed consenter may miss the second step of its removal (the Raft voter change). It leaves early unless the only remaining
    // consenter needs its vote for that step.
    if (this.#ticks >= this.#refusalTicks && applier.membership.members.length > 1 && !isListed()) {
      evict();
    } else if (this.#ticks > 0 && this.#ticks % this.#suspicionTicks === 0) {
      this.#check();
    } else if (this.#mayHaveMissedMigration && !applier.isCatchingUp) {
      applier.pullAvailable();
    }
  }

  /** The others address this orderer by another ID, as after a removal and an addition that it has missed. */
  wrongId(id: number): void {
    if (this.#now - this.#checkedAt > this.#refusalTicks) {
      this.#context.log.warn(`Received a message for consenter ${id}. This orderer's configuration may be out of date`);
      this.#check();
    }
  }

  /** Resolves when no request is running. Abort the context's signal first. */
  async close(): Promise<void> {
    await this.#checking;
  }

  get #refusalTicks(): number {
    return REFUSAL_TIMEOUTS * this.#context.timing.electionTick;
  }

  /** Whether to check for a missed migration. One needs maintenance mode, and the other consenters leave Raft soon after its block. */
  get #mayHaveMissedMigration(): boolean {
    const { support, timing } = this.#context;
    const isDue = this.#ticks >= this.#refusalTicks && this.#ticks % timing.electionTick === 0;
    return isDue && support.bundle.orderer?.maintenance === true;
  }

  #check(): void {
    this.#checkedAt = this.#now;
    if (!this.#isStopped && !this.#modules.applier.isCatchingUp) {
      this.#checking ??= this.#compareWithOthers().finally(() => (this.#checking = null));
    }
  }

  async #compareWithOthers(): Promise<void> {
    const { support, signal, log } = this.#context;
    const { applier, isListed, evict } = this.#modules;
    if (!isListed()) {
      evict();
      return;
    }
    log.info('Suspecting our own eviction from the channel');
    try {
      const config = await support.pullLastConfig(signal);
      if (config === null) {
        log.info('No other orderer has a later configuration, so this orderer remains a consenter');
      } else {
        applier.catchUp(config);
      }
    } catch (error) {
      if (!signal.aborted) {
        log.warn(`Failed to pull the last configuration block: ${textOfError(error)}`);
        // After a migration to BFT, the configuration can only be verified through the blocks in between.
        applier.pullAvailable();
      }
    }
  }
}
