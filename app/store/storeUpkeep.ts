import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { Counter, type Registry } from 'prom-client';
import type { Round } from '#base/round.ts';
import type { LedgerIndexOptions } from '#store/ledgerIndex/ledgerIndexes.ts';
import { SummaryLoop, type SummaryLoopOptions } from '#store/summaryLoop.ts';
import type { StoreMaintenance, TraceStore } from '#store/traceStore.ts';
import type { SummaryThread } from '../threads/threads.ts';
import type { StoreAccess } from './configuredStore.ts';
import type { IncidentKeeper } from './incidentKeeper.ts';
import { cleanLedgerIndexes } from './ledgerOptions.ts';
import { type RetainedStore, type RetentionOptions, startRetention } from './retention.ts';
import { StepLimit } from './stepLimit.ts';

export type UpkeepOptions = SummaryLoopOptions & Omit<RetentionOptions, 'everyMs'>;

interface Modules {
  readonly store: TraceStore;
  readonly round: Round;
  readonly logger: Logger;
  readonly registry: Registry;
  readonly ledgers: LedgerIndexOptions;
  readonly incidents: Pick<IncidentKeeper, 'keep'>;
  /** Called with the number of traces that the main thread has summarised. */
  readonly onWritten: (traces: number) => void;
}

/**
 * The pause after a refresh step, as a share of the step's duration. Reading a file takes many turns of the event loop. Without the pause,
 * sources would drift apart, and traces would be summarised repeatedly from incomplete records.
 */
const PAUSE_PER_STEP = 1 / 3;

export const createRefreshErrors = (registry: Registry): Counter =>
  new Counter({
    name: 'ftl_collector_refresh_errors_total',
    help: 'Failed updates of summaries. They are retried.',
    registers: [registry],
  });

/** Summaries and retention of a store. The main thread decides when they run, and either it or the summary thread does the work. */
export class StoreUpkeep {
  readonly summaries: SummaryLoop;
  readonly #endRetention: () => void;
  readonly #stopping = new AbortController();
  #moved: Pick<StoreMaintenance, 'refresh' | 'dropBefore' | 'dropContentsBefore' | 'close'> | null = null;

  constructor(
    { keepMs, keepContentsMs = null, keepSumsMs = null, ...options }: UpkeepOptions,
    { store, round, logger, registry, ledgers, incidents, onWritten }: Modules,
  ) {
    const errors = createRefreshErrors(registry);
    const step = new StepLimit();
    const placed: RetainedStore & Pick<TraceStore, 'refresh'> = {
      append: (...values) => store.append(...values),
      blockGaps: (channel) => store.blockGaps(channel),
      channels: () => store.channels(),
      checkpoints: (prefix) => store.checkpoints(prefix),
      dropBefore: async (time, sumsTime) => {
        await incidents.keep(time);
        return (this.#moved ?? store).dropBefore(time, sumsTime);
      },
      dropContentsBefore: (time) => (this.#moved ?? store).dropContentsBefore(time),
      refresh: async (how) => {
        if (this.#moved !== null) {
          return this.#moved.refresh(how);
        }
        const began = performance.now();
        const result = await store.refresh({ ...how, limit: Math.min(how?.limit ?? Infinity, step.traces) });
        const tookMs = performance.now() - began;
        onWritten(result.refreshed);
        // A shared store needs no limit and no pause, because its requests go over the network and do not block this thread.
        if (options.pollMs === undefined) {
          step.noteStep(result.refreshed, tookMs);
          if (result.remaining > 0) {
            await sleep(tookMs * PAUSE_PER_STEP);
          }
        }
        return result;
      },
    };
    this.summaries = new SummaryLoop(options, { store: placed, round, logger, onFailure: () => errors.inc() });
    this.#endRetention = startRetention(
      { keepMs, keepContentsMs, keepSumsMs },
      {
        store: placed,
        logger,
        cleanIndexes: (hasDeleted) => cleanLedgerIndexes(store, ledgers, hasDeleted, this.#stopping.signal),
      },
    );
  }

  get isMoved(): boolean {
    return this.#moved !== null;
  }

  async moveTo(thread: SummaryThread, store: StoreAccess): Promise<void> {
    const network = thread.join();
    await thread.call('open', network, store);
    this.#moved = {
      refresh: (how) => thread.call('refresh', network, how),
      dropBefore: (time, sumsTime) => thread.call('dropBefore', network, time, sumsTime),
      dropContentsBefore: (time) => thread.call('dropContentsBefore', network, time),
      close: () => thread.call('close', network),
    };
  }

  async moveBack(): Promise<void> {
    const moved = this.#moved;
    this.#moved = null;
    // The error is ignored, because the thread's failure has already been logged.
    await moved?.close().catch(() => {});
  }

  async stop(): Promise<void> {
    this.summaries.stop();
    this.#endRetention();
    this.#stopping.abort();
    await this.moveBack();
  }
}
