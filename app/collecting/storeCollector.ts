import { DERIVATION_CHECKPOINT } from '#app/store/storedReport.ts';
import { sleep } from '#base/clock.ts';
import { type RunningCollector, startCollector } from '#collector/collector.ts';
import { type CollectorOptions, readsStdin } from '#collector/openSources.ts';
import type { CollectorModules } from '#collector/options.ts';
import { LOG_SPEC_PREFIX, REPLICA_PREFIX } from '#trace/checkpoints/replicaMarks.ts';
import { SIGN_IN_CHECKPOINT } from '#trace/checkpoints/signInMark.ts';
import { ALERT_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { METRIC_PREFIX } from '#trace/checkpoints/metricHistory.ts';
import { VERIFICATION_PREFIX } from '#trace/checkpoints/verificationMarks.ts';
import { StoreError } from '#store/errors.ts';
import type { TraceStore } from '#store/traceStore.ts';

const RETRY_MS = 1000;

interface Modules extends CollectorModules {
  readonly store: TraceStore;
  /** Called with the error of a failed write, and with null when writes recover. */
  readonly onFailure?: (error: unknown) => void;
  /** Called with the number of records of each stored batch. */
  readonly onWritten?: (records: number) => void;
}

/**
 * A collector that restarts if the store is replaced. It resumes from the checkpoints of the new store, so that missing records are read
 * again if their sources still exist.
 */
export class StoreCollector implements RunningCollector {
  readonly #options: CollectorOptions;
  readonly #modules: Modules;
  readonly #ending = new AbortController();
  /** The latest stored checkpoints. They are needed if the collector must ignore lines from before its first start. */
  readonly #checkpoints = new Map<string, string>();
  /** Incremented for each new store, so that the collector of an earlier store can no longer write. */
  #generation = 0;
  #running: RunningCollector | null = null;
  #turn: Promise<void> = Promise.resolve();
  #isFailing = false;
  #unmatched: RunningCollector['unmatched'] = [];
  readonly #ended = Promise.withResolvers<void>();

  private constructor(options: CollectorOptions, modules: Modules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** @throws as `startCollector` */
  static async start(options: CollectorOptions, modules: Modules): Promise<StoreCollector> {
    const collector = new StoreCollector(options, modules);
    for (const [name, value] of await positionsIn(modules.store)) {
      collector.#checkpoints.set(name, value);
    }
    // A successor reads unknown files from the beginning, because a file that the previous collector did not see is new.
    const running = await collector.#begin(modules.followedSince === undefined ? {} : { fileStart: 'beginning' });
    collector.#running = running;
    collector.#unmatched = running.unmatched;
    // Only the end of standard input ends the collector. Other collectors also stop for a restart, which must not count.
    if (readsStdin(options)) {
      collector.#ended.resolve(running.ended);
    }
    return collector;
  }

  /** Must be called before the first write to the new store. */
  restart(): void {
    if (readsStdin(this.#options) || this.#ending.signal.aborted) {
      return;
    }
    this.#generation++;
    this.#turn = this.#turn.then(() => this.#exchange());
  }

  get unmatched(): RunningCollector['unmatched'] {
    return this.#unmatched;
  }

  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  status(): ReturnType<RunningCollector['status']> {
    return this.#current.status();
  }

  async untilCaughtUp(signal?: AbortSignal): Promise<void> {
    await this.#turn;
    await this.#current.untilCaughtUp(signal);
  }

  async stop(how?: Parameters<RunningCollector['stop']>[0]): Promise<void> {
    this.#ending.abort();
    await this.#turn;
    await this.#running?.stop(how);
    this.#ended.resolve();
  }

  get #current(): RunningCollector {
    if (this.#running === null) {
      throw new StoreError('gone', 'The collector is restarting.');
    }
    return this.#running;
  }

  async #exchange(): Promise<void> {
    const { logger, store } = this.#modules;
    // Stop without waiting for pending writes, because the next collector reads those records again.
    await this.#running?.stop({ signal: AbortSignal.abort() }).catch(() => {});
    this.#running = null;
    this.#report(null);
    while (!this.#ending.signal.aborted) {
      try {
        if (this.#options.start === 'end' && (await positionsIn(store)).length === 0) {
          await store.append([], this.#checkpoints);
        }
        this.#running = await this.#begin();
        logger.info('collector restarted from the checkpoints of the store');
        return;
      } catch (error) {
        logger.warn({ err: error }, 'failed to restart collector, retrying');
        await sleep(RETRY_MS, this.#ending.signal);
      }
    }
  }

  #report(failure: unknown): void {
    if (failure !== null || this.#isFailing) {
      this.#modules.onFailure?.(failure);
    }
    this.#isFailing = failure !== null;
  }

  #begin(overrides: Partial<CollectorOptions> = {}): Promise<RunningCollector> {
    const { store } = this.#modules;
    const generation = this.#generation;
    return startCollector(
      { ...this.#options, ...overrides },
      {
        ...this.#modules,
        store: {
          checkpoints: (prefix) => store.checkpoints(prefix),
          refresh: (how) => store.refresh(how),
          backlog: (how) => store.backlog(how),
          network: () => store.network(),
          channels: () => store.channels(),
          blockGaps: (channel) => store.blockGaps(channel),
          blockRecords: (channel, numbers) => store.blockRecords(channel, numbers),
          contents: (keys) => store.contents(keys),
          append: async (records, checkpoints = new Map()) => {
            if (generation !== this.#generation) {
              throw new StoreError('gone', 'The store has been replaced.');
            }
            try {
              const result = await store.append(records, checkpoints);
              for (const [name, value] of checkpoints) {
                this.#checkpoints.set(name, value);
              }
              this.#report(null);
              this.#modules.onWritten?.(records.length);
              return result;
            } catch (error) {
              if (generation === this.#generation) {
                this.#report(error);
              }
              throw error;
            }
          },
        },
      },
    );
  }
}

/** The prefixes of checkpoints that are not read positions. The server and commands also write them to a new store. */
const NOTES = [
  SIGN_IN_CHECKPOINT,
  ALERT_PREFIX,
  METRIC_PREFIX,
  DERIVATION_CHECKPOINT,
  REPLICA_PREFIX,
  LOG_SPEC_PREFIX,
  VERIFICATION_PREFIX,
];

async function positionsIn(store: Pick<TraceStore, 'checkpoints'>): Promise<[string, string][]> {
  return [...(await store.checkpoints())].filter(([name]) => !NOTES.some((prefix) => name.startsWith(prefix)));
}
