import type { ConsenterStatus } from './consensus/consenter.ts';
import type { OrdererMetrics } from './ordererMetrics.ts';

/** An orderer's part in one channel, in whatever state: ordering, following, onboarding or unable to open it. */
export interface Participant {
  readonly channelId: string;
  readonly height: number;
  /** `failed` exactly if there is a `failure`. */
  readonly status: ConsenterStatus;
  /** What makes the node unhealthy: the cause and the way out. */
  readonly failure: string | null;
  /** What delays the channel, although this node is healthy. */
  readonly obstacle?: string | null;
  start(): void;
  close(): Promise<void>;
}

export interface ReporterModules {
  readonly metrics: OrdererMetrics | null;
  readonly warn: (message: string, error: unknown) => void;
  readonly info: (message: string) => void;
}

/** Keeps the participation metrics current, and logs each change of a channel's status or failure once. */
export class StatusReporter {
  readonly #modules: ReporterModules;
  readonly #reported = new WeakMap<Participant, string>();

  constructor(modules: ReporterModules) {
    this.#modules = modules;
  }

  report(participant: Participant): void {
    const { channelId, status, failure, height } = participant;
    const state = failure ?? `${status.relation}, ${status.status}`;
    this.#modules.metrics?.participation(channelId, status);
    if (this.#reported.get(participant) === state) {
      return;
    }
    this.#reported.set(participant, state);
    if (failure === null) {
      this.#modules.info(`channel ${channelId} at height ${height}: ${state}`);
    } else {
      this.#modules.warn(`channel ${channelId} failed: ${failure}`, null);
    }
  }
}

/** A channel whose files cannot be opened. It can only be removed. */
export function unopenedChannel(channelId: string, cause: string): Participant {
  return {
    channelId,
    height: 0,
    status: { relation: 'other', status: 'failed' },
    failure: `cannot open the ledger: ${cause}. Restore its files and restart the orderer. If other orderers have the channel, you can instead remove it from this one and join it again`,
    start: () => {},
    close: () => Promise.resolve(),
  };
}
