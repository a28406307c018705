import type { Registry } from 'prom-client';
import { sleep } from '#base/clock.ts';
import type { CollectorStatus, RunningCollector } from '#collector/collector.ts';
import { canRestart, readsStdin } from '#collector/openSources.ts';
import type { StoreAccess } from '../store/configuredStore.ts';
import { restoreError } from '#store/copiedError.ts';
import type { CollectorThread } from '../threads/threads.ts';
import { type CollectorPlan, type CollectorRun, type RunModules, startRun } from './collectorRun.ts';
import type { StoreCollector } from './storeCollector.ts';
import { SummedMetrics } from './summedMetrics.ts';

const RETRY_MS = 1000;
/** How long a move waits for the last batches. */
const PATIENCE_MS = 10_000;

type Modules = Omit<RunModules, 'onFailure'>;

/** The collector of a network. It moves to another thread by restarting: it stops, and its successor resumes from the checkpoints. */
export class MovableCollector {
  /** The sources that matched nothing when the collector started. */
  readonly unmatched: RunningCollector['unmatched'];
  readonly otlp: CollectorStatus['otlp'];
  /** Resolves when standard input, if it is the only source, has been read. */
  readonly ended: Promise<void>;
  readonly #plan: CollectorPlan;
  readonly #modules: RunModules;
  readonly #failure: { error: unknown };
  readonly #metrics = new SummedMetrics(async () => (await this.#run?.metrics()) ?? []);
  readonly #ending = new AbortController();
  #run: (CollectorRun & { readonly collector?: StoreCollector }) | null;
  #returning: Promise<void> | null = null;

  /** @throws as `startCollector` */
  static async start(plan: CollectorPlan, modules: Modules, registry: Registry): Promise<MovableCollector> {
    const followedSince = Date.now();
    const failure = { error: null as unknown };
    const all = { ...modules, onFailure: (error: unknown) => void (failure.error = error) };
    const collector = new MovableCollector({ ...plan, followedSince }, all, await startRun(plan, all), failure);
    await collector.#metrics.registerIn(registry);
    return collector;
  }

  private constructor(
    plan: CollectorPlan,
    modules: RunModules,
    run: Awaited<ReturnType<typeof startRun>>,
    failure: { error: unknown },
  ) {
    const { options } = plan;
    const { beats, otlp } = run.collector.status();
    // Keep the port that the operating system selected, so that log shippers still reach the collector after a move.
    const port = options.beats !== undefined && beats !== null && { beats: { ...options.beats, port: beats.port } };
    this.#plan = { ...plan, options: { ...options, ...port } };
    this.#modules = modules;
    this.#failure = failure;
    this.#run = run;
    this.unmatched = run.collector.unmatched;
    this.otlp = otlp;
    this.ended = readsStdin(options) ? run.collector.ended : new Promise(() => {});
  }

  /** The error if the last write failed; null otherwise. */
  get failure(): unknown {
    return this.#failure.error;
  }

  get isMovable(): boolean {
    return this.#run?.collector !== undefined && this.failure === null && canRestart(this.#plan.options);
  }

  /** Called when this thread has opened another file as the store. A collector in another thread notices that itself. */
  restart(): void {
    this.#run?.collector?.restart();
  }

  /** If this rejects, the caller must call `moveBack`. */
  async moveTo(thread: CollectorThread, store: StoreAccess): Promise<void> {
    const { round, summaries, onFailure } = this.#modules;
    const logger = this.#modules.logger.child({}, { serializers: { err: (serialized: unknown) => serialized } });
    const network = thread.join((event) => {
      if ('appended' in event) {
        summaries.wake();
      } else if ('failure' in event) {
        onFailure(event.failure && restoreError(event.failure));
      } else {
        const { level, msg, ...details } = event.log;
        logger[level](details, msg);
      }
    });
    // The collector of this thread keeps running until the other thread has loaded its modules.
    await thread.call('open', network, store);
    await this.#finish(PATIENCE_MS);
    // The error is ignored, because the thread's failure has already been logged.
    const step = round.join('write', () => thread.call('round', network).catch(() => {}));
    this.#run = {
      metrics: () => thread.call('metrics', network),
      finish(patienceMs) {
        step.cancel();
        return thread.call('stop', network, patienceMs);
      },
    };
    await thread.call('start', network, this.#plan, logger.level, round.everyMs);
  }

  /** Resolves when the other thread has stopped collecting. This thread retries until its own collector starts. */
  async moveBack(): Promise<void> {
    if (this.#run?.collector !== undefined || this.#returning !== null) {
      return;
    }
    // The error is ignored, because the thread's failure has already been logged.
    await this.#finish(PATIENCE_MS).catch(() => {});
    this.#returning = this.#resume().finally(() => (this.#returning = null));
  }

  async stop(): Promise<void> {
    this.#ending.abort();
    await this.#returning;
    await this.#finish(null);
  }

  async #finish(patienceMs: number | null): Promise<void> {
    const run = this.#run;
    this.#run = null;
    let last;
    try {
      last = await run?.finish(patienceMs);
    } finally {
      this.#metrics.retire(last);
      this.#failure.error = null;
    }
  }

  async #resume(): Promise<void> {
    const { signal } = this.#ending;
    while (!signal.aborted) {
      try {
        this.#run = await startRun(this.#plan, this.#modules);
        this.#failure.error = null;
        return;
      } catch (error) {
        this.#modules.logger[this.failure === null ? 'warn' : 'debug'](
          { err: error },
          'failed to restart collector, retrying',
        );
        this.#failure.error = error;
        await sleep(RETRY_MS, signal);
      }
    }
  }
}
