import { ConsenterEvents } from '#node/tracing/consenterEvents.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import type { ConsenterStatus, StopReason } from './consensus/consenter.ts';
import { REPLACE_CONSENTER } from './consensus/replaceConsenter.ts';
import type { OrdererMetrics } from './ordererMetrics.ts';

/** An orderer's part in one channel, in whatever state: ordering, following, onboarding or unable to open it. */
export interface Participant {
  readonly channelId: string;
  readonly height: number;
  /** `failed` exactly if there is a `failure`. */
  readonly status: ConsenterStatus;
  /** What makes the node unhealthy: the cause and the remedy. */
  readonly failure: string | null;
  /** What delays the channel, although this node is healthy. */
  readonly obstacle?: string | null;
  /** Whether a consenter runs, which writes the records of its own failures. */
  readonly hasConsenter?: boolean;
  start(): void;
  close(reason?: StopReason): Promise<void>;
}

export interface ReporterModules {
  readonly metrics: OrdererMetrics | null;
  readonly tracer: Tracer;
  readonly warn: (message: string, error: unknown) => void;
  readonly info: (message: string) => void;
}

/** Keeps the participation metrics current, logs each change of a channel's status once, and records failures for incidents. */
export class StatusReporter {
  readonly #modules: ReporterModules;
  readonly #reported = new Map<string, string>();
  readonly #standstills = new Map<string, ConsenterEvents>();

  constructor(modules: ReporterModules) {
    this.#modules = modules;
  }

  report({ channelId, status, failure, height, hasConsenter = false }: Participant): void {
    const state = failure ?? `${status.relation}, ${status.status}`;
    this.#modules.metrics?.participation(channelId, status);
    if (this.#reported.get(channelId) === state) {
      return;
    }
    this.#standstills.get(channelId)?.resumed();
    this.forget(channelId);
    this.#reported.set(channelId, state);
    if (failure === null) {
      this.#modules.info(`channel ${channelId} at height ${height}: ${state}`);
      return;
    }
    this.#modules.warn(`channel ${channelId} failed: ${failure}`, null);
    if (!hasConsenter) {
      const events = new ConsenterEvents(this.#modules.tracer, channelId, 0);
      this.#standstills.set(channelId, events);
      events.stopped(failure);
    }
  }

  /** For a channel that is removed or closed. */
  forget(channelId: string): void {
    this.#standstills.get(channelId)?.close();
    this.#standstills.delete(channelId);
    this.#reported.delete(channelId);
  }
}

/** A channel whose files cannot be opened. It can only be removed. */
export function unopenedChannel(channelId: string, cause: string): Participant {
  return {
    channelId,
    height: 0,
    status: { relation: 'other', status: 'failed' },
    failure: `cannot open the ledger: ${cause}. Restore its files and restart the orderer. Or, if other orderers have the channel, ${REPLACE_CONSENTER}`,
    start: () => {},
    close: () => Promise.resolve(),
  };
}
