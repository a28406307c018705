import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ConsenterEvents } from '#node/tracing/consenterEvents.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { Consenter, ConsenterStatus, StopReason } from '../consenter.ts';
import { AcceptedMessages } from './accepted/acceptedMessages.ts';
import type { AcceptedOptions } from './accepted/acceptedTypes.ts';
import type { ChainContext } from './chainContext.ts';
import { validateConsenters } from '#fabric/ordering/consenterChecks.ts';
import { RaftChain, type RaftChainModules } from './raftChain.ts';

export type RaftConsenterContext = Omit<ChainContext, 'events' | 'signal' | 'changed' | 'until' | 'fail'>;

const STOPPED = 'chain is stopped';

/** The consenter of one channel as the orderer sees it: what it accepts, its health, and its start and stop. `RaftChain` does the work. */
export class RaftConsenter implements Consenter {
  readonly #base: RaftConsenterContext;
  readonly #modules: RaftChainModules;
  readonly #stop = new AbortController();
  readonly #conditions = new Set<() => void>();
  #events: ConsenterEvents | null = null;
  #chain: RaftChain | null = null;
  #fatal: string | null = null;
  #reported: string | null = null;
  #handingOver: Promise<void> | null = null;
  #halting: Promise<void> | null = null;
  #closing: Promise<void> | undefined;
  #isStopped = false;

  private constructor(context: RaftConsenterContext, modules: RaftChainModules) {
    this.#base = context;
    this.#modules = modules;
  }

  /** Recovers the messages that were accepted but are not in a block. @throws OrdererError `corrupt`; errors of the file system */
  static async open(
    context: RaftConsenterContext,
    modules: Omit<RaftChainModules, 'accepted'>,
    options: AcceptedOptions,
  ): Promise<RaftConsenter> {
    let consenter: RaftConsenter | undefined;
    const router = () => (consenter === undefined ? undefined : consenter.#chain?.router);
    const accepted = await AcceptedMessages.open(options, {
      support: context.support,
      handOver: (message, leader) => router()?.handOver(message, leader),
      dropped: (message, error) => router()?.dropped(message, error),
      duplicated: (envelope, blockNumber) => router()?.duplicated(envelope, blockNumber),
    });
    consenter = new RaftConsenter(context, { ...modules, accepted });
    return consenter;
  }

  get failure(): string | null {
    if (this.#halting !== null) {
      return STOPPED;
    }
    return this.#fatal ?? (this.#chain === null ? 'chain is not started' : this.#chain.failure);
  }

  /** As in Fabric, a cluster of one or two keeps delivering, or the second consenter could never fetch the blocks it needs to vote. */
  get unavailable(): string | null {
    const chain = this.#chain;
    if (chain === null) {
      return null;
    }
    return chain.hasLeader || chain.membership.members.length <= 2 ? chain.missingPayloads : 'no Raft leader';
  }

  get status(): ConsenterStatus {
    return { relation: 'consenter', status: this.#isStopped ? 'inactive' : 'active' };
  }

  order(envelope: EnvelopeView, sequence: number): Promise<void> {
    this.#base.metrics.normalProposals.inc();
    return this.#accept(envelope, 'normal', sequence);
  }

  configure(envelope: EnvelopeView, sequence: number): Promise<void> {
    this.#base.metrics.configProposals.inc();
    return this.#accept(envelope, 'config', sequence);
  }

  async waitReady(): Promise<void> {
    const { accepted } = this.#modules;
    while (accepted.isFull && this.#refusal === null) {
      await accepted.waitForRoom();
    }
    const refusal = this.#refusal;
    if (refusal !== null) {
      await this.#refuse(new OrdererError('unavailable', refusal));
    }
  }

  validateTransition(next: ChannelBundle): void {
    const migration = this.#chain?.migration ?? null;
    if (migration !== null) {
      throw new OrdererError('unavailable', migration);
    }
    const { membership, activeNodes } = this.#chain ?? { ...this.#modules, activeNodes: [] };
    validateConsenters(next, { membership, activeNodes, cluster: this.#modules.cluster });
  }

  start(): void {
    if (this.#chain !== null || this.#halting !== null) {
      return;
    }
    const { tracer, support, id } = this.#base;
    this.#events = new ConsenterEvents(tracer, support.channelId, id);
    this.#chain = new RaftChain(
      {
        ...this.#base,
        events: this.#events,
        signal: this.#stop.signal,
        changed: () => this.#changed(),
        until: (condition, limitMs) => this.#until(condition, limitMs),
        fail: (error) => this.#fail(error),
      },
      this.#modules,
    );
    this.#chain.start();
  }

  handOver(reason?: StopReason): Promise<void> {
    this.#handingOver ??=
      this.#chain?.handOver(reason).catch((error: unknown) => this.#fail(error)) ?? Promise.resolve();
    this.#modules.accepted.release();
    return this.#handingOver;
  }

  halt(): Promise<void> {
    this.#halting ??= this.#halt();
    return this.#halting;
  }

  get #refusal(): string | null {
    return this.failure ?? (this.#handingOver === null ? (this.#chain as RaftChain).refusal : STOPPED);
  }

  #accept(envelope: EnvelopeView, kind: 'normal' | 'config', sequence: number): Promise<void> {
    const refusal = this.#refusal;
    return refusal === null
      ? this.#modules.accepted.accept(envelope, kind, sequence).catch(this.#refuse)
      : this.#refuse(new OrdererError('unavailable', refusal));
  }

  readonly #refuse = (error: Error): Promise<never> => {
    this.#base.metrics.proposalFailures.inc();
    return Promise.reject(error);
  };

  async #halt(): Promise<void> {
    const { accepted, storage, payloadStore } = this.#modules;
    // A cluster continues without this orderer. A sole consenter first orders the messages that it has accepted.
    const isAlone = this.#chain?.membership.members.every(({ id }) => id === this.#base.id) ?? false;
    if (isAlone) {
      await this.handOver();
    }
    await this.#abort();
    this.#events?.close();
    try {
      await accepted.close();
    } finally {
      await Promise.all([storage.close(), payloadStore.close()]);
      this.#isStopped = true;
      this.#base.log.info('Raft node stopped');
    }
  }

  #abort(): Promise<void> | undefined {
    this.#stop.abort();
    this.#closing ??= this.#chain?.close();
    this.#changed();
    return this.#closing;
  }

  #fail(error: unknown): void {
    if (!this.#stop.signal.aborted) {
      this.#fatal = `the chain stopped: ${textOfError(error)}`;
      void this.#abort();
    }
  }

  #changed(): void {
    try {
      if (!this.#stop.signal.aborted) {
        this.#chain?.update();
      }
    } catch (error) {
      this.#fail(error);
    }
    for (const check of this.#conditions) {
      check();
    }
    if (this.#refusal !== null) {
      this.#modules.accepted.release();
    }
    const { failure } = this;
    if (failure !== this.#reported && this.#halting === null) {
      this.#reported = failure;
      if (failure === null) {
        this.#events?.resumed();
      } else {
        this.#events?.stopped(failure);
      }
      this.#base.support.statusChanged();
    }
  }

  #until(condition: () => boolean, limitMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const end = (holds: boolean): void => {
        timer.cancel();
        this.#conditions.delete(check);
        resolve(holds);
      };
      const check = (): void => {
        const { aborted } = this.#stop.signal;
        if (aborted || condition()) {
          end(!aborted);
        }
      };
      const timer = this.#base.clock.after(limitMs, () => end(false));
      this.#conditions.add(check);
      check();
    });
  }
}
