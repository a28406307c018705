import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { sleep } from '#base/clock.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { Consenter, ConsenterStatus } from '../consenter.ts';
import { BftChain, type BftChainModules } from './bftChain.ts';
import { validateBftUpdate } from '#fabric/ordering/bftConfig.ts';
import type { BftContext } from './bftContext.ts';
import { stopped } from './intake.ts';
import { requestOf } from './requests.ts';
import { typeRefusal } from './verifier.ts';

export type BftConsenterContext = Omit<BftContext, 'signal' | 'changed' | 'fail'>;

/** How long a graceful stop waits for the pool's requests to be in blocks. */
const HAND_OVER_MS = 2000;
const POLL_MS = 10;
const WARN_INTERVAL_MS = 10_000;
const MAX_RECORDED_ID = 256;

/** The consenter of one channel as the orderer sees it: what it accepts, its health, and its start and stop. `BftChain` does the work. */
export class BftConsenter implements Consenter {
  /** As in Fabric, Deliver continues without a leader. Clients compare orderers, and a view change may need blocks from this one. */
  readonly unavailable = null;
  readonly #context: BftContext;
  readonly #modules: BftChainModules;
  readonly #stop = new AbortController();
  #chain: BftChain | null = null;
  #fatal: string | null = null;
  #reported: string | null = null;
  #handingOver: Promise<void> | null = null;
  #halting: Promise<void> | null = null;
  #closing: Promise<void> | undefined;
  #isStopped = false;
  #warnedAt = -Infinity;

  constructor(context: BftConsenterContext, modules: BftChainModules) {
    const { signal } = this.#stop;
    this.#context = { ...context, signal, changed: () => this.#changed(), fail: (error) => this.#fail(error) };
    this.#modules = modules;
  }

  get failure(): string | null {
    if (this.#halting !== null) {
      return stopped().message;
    }
    return this.#fatal ?? (this.#chain === null ? 'chain is not started' : this.#chain.failure);
  }

  get status(): ConsenterStatus {
    return { relation: 'consenter', status: this.#isStopped ? 'inactive' : 'active' };
  }

  /** The request is then in this orderer's memory only. It is safe once a quorum has accepted it. */
  async order(envelope: EnvelopeView, sequence: number): Promise<void> {
    const chain = this.#accepting();
    const refusal = typeRefusal(envelope);
    if (refusal === null) {
      await chain.intake.submit(requestOf(envelope, sequence));
    } else {
      this.#discard(envelope, refusal);
    }
  }

  configure(envelope: EnvelopeView, sequence: number): Promise<void> {
    return this.order(envelope, sequence);
  }

  /** Does not wait for room, because a full pool delays `order` instead. */
  async waitReady(): Promise<void> {
    this.#accepting();
  }

  validateTransition(next: ChannelBundle): void {
    validateBftUpdate(next);
  }

  start(): void {
    if (this.#chain === null && this.#halting === null) {
      try {
        this.#chain = new BftChain(this.#context, this.#modules);
        this.#chain.start();
      } catch (error) {
        this.#fail(error);
      }
    }
  }

  /** The protocol has no hand-over of the leadership. The others change the view when the heartbeats stop. */
  handOver(): Promise<void> {
    this.#handingOver ??= this.#emptyPool();
    return this.#handingOver;
  }

  halt(): Promise<void> {
    this.#halting ??= this.#halt();
    return this.#halting;
  }

  /** @throws OrdererError `unavailable` */
  #accepting(): BftChain {
    const { failure } = this;
    if (failure !== null) {
      throw new OrdererError('unavailable', failure);
    }
    const chain = this.#chain as BftChain;
    if (this.#handingOver !== null || chain.isRemoved) {
      throw stopped();
    }
    return chain;
  }

  /** Go accepts such a message too, and never orders it. In Go it stays in the pool, and a leader that proposes it is replaced. */
  #discard({ channelHeader }: EnvelopeView, reason: string): void {
    const { clock, log, records } = this.#context;
    records.dropped(channelHeader.txId.slice(0, MAX_RECORDED_ID), reason);
    if (clock.now() - this.#warnedAt >= WARN_INTERVAL_MS) {
      this.#warnedAt = clock.now();
      log.warn(`Discarding an accepted request: ${reason}`);
    }
  }

  async #emptyPool(): Promise<void> {
    const { clock, signal, support, log } = this.#context;
    const chain = this.#chain;
    if (chain === null || signal.aborted) {
      return;
    }
    chain.intake.close();
    void chain.forwardPool();
    let { height } = support;
    let waitedMs = 0;
    while (chain.status.poolCount > 0 && waitedMs < HAND_OVER_MS && !signal.aborted) {
      await sleep(POLL_MS, signal, clock);
      // The only consenter has the only copy of its requests, so it continues for as long as it makes progress.
      waitedMs = chain.isAlone && support.height > height ? 0 : waitedMs + POLL_MS;
      ({ height } = support);
    }
    const { poolCount } = chain.status;
    if (poolCount > 0) {
      log.warn(`Stopping with ${poolCount} requests in the pool. They are lost unless other consenters have them`);
    }
  }

  async #halt(): Promise<void> {
    await this.#abort();
    this.#context.records.close();
    await this.#modules.wal.close();
    this.#isStopped = true;
  }

  #abort(): Promise<void> | undefined {
    this.#stop.abort();
    this.#closing ??= this.#chain?.close();
    return this.#closing;
  }

  #fail(error: unknown): void {
    if (!this.#stop.signal.aborted) {
      this.#fatal = `the chain stopped: ${textOfError(error)}`;
      void this.#abort();
      this.#changed();
    }
  }

  #changed(): void {
    const { records, support } = this.#context;
    const { failure } = this;
    if (failure !== this.#reported && this.#halting === null) {
      this.#reported = failure;
      if (failure === null) {
        records.resumed();
      } else {
        records.stopped(failure);
      }
      support.statusChanged();
    }
  }
}
