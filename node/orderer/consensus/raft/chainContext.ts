import type { ConsenterEvents } from '#node/tracing/consenterEvents.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import type { ConsenterSupport } from '../consenter.ts';
import type { PayloadMetrics } from '../payloads/payloadMetrics.ts';
import type { RetryContext } from '../retriedWrites.ts';
import type { ChannelOptions } from './channelOptions.ts';
import type { ChannelMetrics } from './raftMetrics.ts';

/** What all parts of one channel's consenter share. */
export interface ChainContext extends RetryContext {
  /** This orderer's Raft ID in the channel. */
  readonly id: number;
  readonly support: ConsenterSupport;
  /** As in Fabric, a change of these takes effect at the next start. */
  readonly timing: Pick<ChannelOptions, 'tickMs' | 'electionTick' | 'heartbeatTick'>;
  readonly tracer: Tracer;
  readonly events: ConsenterEvents;
  readonly metrics: ChannelMetrics & PayloadMetrics;
  /** Aborts when the consenter has halted or failed for good. */
  readonly signal: AbortSignal;
  /** Called whenever a part has made progress, or its `failure` has changed. */
  readonly changed: () => void;
  /** Resolves when a condition holds, which is checked at each `changed`, or after a time. @returns whether it holds */
  readonly until: (condition: () => boolean, limitMs: number) => Promise<boolean>;
  /** Stops the channel. The error's message names the cause and the remedy. */
  readonly fail: (error: unknown) => void;
}
