import { type Clock, pause } from '#node/util/clock.ts';
import type { ConsenterEvents } from '#node/tracing/consenterEvents.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import { textOfError } from '../../ordererError.ts';
import type { ConsenterSupport } from '../consenter.ts';
import type { PayloadMetrics } from '../payloads/payloadMetrics.ts';
import type { ChannelOptions } from './channelOptions.ts';
import type { ChannelMetrics } from './raftMetrics.ts';

export interface ChainLog {
  info(message: string): void;
  warn(message: string): void;
}

/** What all parts of one channel's consenter share. */
export interface ChainContext {
  /** This orderer's Raft ID in the channel. */
  readonly id: number;
  readonly support: ConsenterSupport;
  /** As in Fabric, a change of these takes effect at the next start. */
  readonly timing: Pick<ChannelOptions, 'tickMs' | 'electionTick' | 'heartbeatTick'>;
  /** Delay before a failed write is retried, in milliseconds. */
  readonly retryMs: number;
  readonly clock: Clock;
  readonly log: ChainLog;
  readonly tracer: Tracer;
  readonly events: ConsenterEvents;
  readonly metrics: ChannelMetrics & PayloadMetrics;
  /** Aborts when the consenter has halted or failed for good. */
  readonly signal: AbortSignal;
  /** Called whenever a part has made progress, or its `failure` has changed. */
  readonly changed: () => void;
  /** Resolves when a condition holds, which is checked at each `changed`, or after a time. @returns whether it holds */
  readonly until: (condition: () => boolean, limitMs: number) => Promise<boolean>;
  /** Stops the channel. The error's message names the cause and the way out. */
  readonly fail: (error: unknown) => void;
}

/** Repeats a write until it succeeds, so that a channel resumes by itself when a full disk has room again. */
export class RetriedWrites {
  readonly #context: ChainContext;
  #failure: string | null = null;

  constructor(context: ChainContext) {
    this.#context = context;
  }

  /** Why the current write has failed so far. */
  get failure(): string | null {
    return this.#failure;
  }

  /** @param what completes "failed to" @throws the reason of the context's signal */
  async run<T>(what: string, write: () => Promise<T>): Promise<T> {
    const { clock, retryMs, signal, log, changed } = this.#context;
    for (;;) {
      signal.throwIfAborted();
      try {
        const result = await write();
        if (this.#failure !== null) {
          this.#failure = null;
          log.info('Writes recovered, the channel resumes');
          changed();
        }
        return result;
      } catch (error) {
        signal.throwIfAborted();
        const isFirst = this.#failure === null;
        this.#failure = `failed to ${what}: ${textOfError(error)}`;
        if (isFirst) {
          log.warn(`${this.#failure}. Free disk space or repair the cause. The write is retried, and nothing is lost`);
        }
        changed();
        await pause(clock, retryMs, signal);
      }
    }
  }
}

export function microsecondsSince(started: number): number {
  return Math.round((performance.now() - started) * 1000);
}
