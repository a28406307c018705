import { NodeProblems } from '#node/tracing/nodeProblems.ts';
import { type ConsenterAddress, OtherConsenters } from '#node/tracing/otherConsenters.ts';
import type { Tracer } from '#node/tracing/tracer.ts';

/** A consenter is probed after it has been silent for this long, and has the same time to answer. */
const QUIET_MS = 2000;

/**
 * Reports the consenters from which this consenter receives no messages. Followers send nothing while they wait for a proposal, so a quiet
 * consenter is probed. Both ends of a broken connection then report it, which distinguishes it from a frozen process.
 */
export class SilentConsenters {
  readonly #problems: NodeProblems;
  /** The value stored for a suspected consenter is the time since which a message from it is due. */
  readonly #others: OtherConsenters<number>;
  /** Consenters whose last message was only a state request or response. Their silence is normal until they are probed. */
  readonly #idle = new Set<number>();
  #isStopped = false;

  /** @param node this orderer's consenter ID */
  constructor(tracer: Pick<Tracer, 'nodeEvent'>, channelId: string, node: number) {
    this.#problems = new NodeProblems(tracer);
    this.#others = new OtherConsenters(tracer, this.#problems, channelId, node);
  }

  /** @param ask sends a message that every running consenter answers */
  watch(ask: (id: number) => void): void {
    this.#problems.watch(() => Promise.resolve(this.#check(ask)));
  }

  /** @param consenters all consenters, including this one */
  configure(consenters: readonly ConsenterAddress[]): void {
    this.#others.configure(consenters);
  }

  heard(id: number, isIdle: boolean): void {
    this.#others.heard(id);
    if (isIdle) {
      this.#idle.add(id);
    } else {
      this.#idle.delete(id);
    }
  }

  /** Call this when the consenter stops. It then receives no votes, which is not the other consenters' fault. */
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

  #check(ask: (id: number) => void): void {
    if (this.#isStopped) {
      return;
    }
    const now = performance.now();
    for (const other of this.#others.byId.values()) {
      if (now - other.heardAt > QUIET_MS) {
        ask(other.id);
        other.suspicion ??= this.#idle.has(other.id) ? now : other.heardAt;
        if (now - other.suspicion >= QUIET_MS) {
          this.#others.silent(other, Math.round(now - other.suspicion));
        }
      }
    }
  }
}
