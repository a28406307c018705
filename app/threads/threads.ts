import { availableParallelism } from 'node:os';
import type { Logger } from 'pino';
import type { Timer } from '#base/clock.ts';
import { onTicks, ROUND_MS } from '#base/ticks.ts';
import type { CollectorApi, CollectorEvent } from './collectorWorker.ts';
import { LoadMeter, type Load } from './loadMeter.ts';
import type { SummaryApi } from './summaryWorker.ts';
import { Thread } from './thread.ts';

export type CollectorThread = Thread<CollectorApi, CollectorEvent>;
export type SummaryThread = Thread<SummaryApi>;

/** Each worker starts on first use, and serves all networks. */
export interface Workers {
  readonly collector: () => CollectorThread;
  readonly summary: () => SummaryThread;
}

/** The work for one network's store. */
export interface MovableWork {
  /** Returns the number of records and traces that the main thread has written since the last call. */
  takeWritten(): number;
  moveTo(workers: Workers): Promise<void>;
  /** Does nothing unless the work was moved. Never rejects, even if the threads have failed. */
  moveBack(): Promise<void>;
}

/** After a thread has failed, the main thread does all work for this long. */
const AFTER_FAILURE_MS = 600_000;

/**
 * Moves collecting and summarising into a thread each while the main thread is overloaded, and back when the load has ended. A thread costs
 * 30 to 60 MB for its own copy of the modules, and a second connection makes SQLite reread its pages, so a moderate load is cheaper without
 * threads.
 */
export class Threads {
  readonly #logger: Logger;
  readonly #measure: (written: number) => Load;

  readonly #work = new Set<MovableWork>();
  readonly #timer: Timer | undefined;
  #collector: CollectorThread | null = null;
  #summary: SummaryThread | null = null;
  #turn: Promise<void> | null = null;
  #hasFailed = false;
  #blockedUntil = 0;

  /** @param measure called every two seconds; by default, a single core never gets threads */
  constructor(logger: Logger, measure?: (written: number) => Load) {
    const meter = new LoadMeter();
    this.#logger = logger;
    this.#measure = measure ?? ((written) => meter.sample(written));
    if (measure !== undefined || availableParallelism() > 1) {
      this.#timer = onTicks(ROUND_MS, () => void this.balance());
    }
  }

  add(work: MovableWork): void {
    this.#work.add(work);
  }

  /** Resolves when the work is back in the main thread. */
  async remove(work: MovableWork): Promise<void> {
    this.#work.delete(work);
    await this.#turn;
    await work.moveBack();
  }

  /** Takes a sample and moves the work if necessary. */
  async balance(): Promise<void> {
    this.#turn ??= this.#balance().finally(() => (this.#turn = null));
    await this.#turn;
  }

  /** Moves no more work. The threads run until `stop`. */
  async freeze(): Promise<void> {
    this.#timer?.cancel();
    await this.#turn;
    if (this.#hasFailed) {
      await this.balance();
    }
  }

  async stop(): Promise<void> {
    const threads = [this.#collector, this.#summary];
    this.#collector = this.#summary = null;
    await Promise.all(threads.map(async (thread) => thread?.stop()));
  }

  async #balance(): Promise<void> {
    const active = [...this.#work].map((work) => ({ work, written: work.takeWritten() }));
    const load = this.#measure(active.reduce((sum, { written }) => sum + written, 0));
    if (load === 'high' && !this.#hasFailed && performance.now() >= this.#blockedUntil) {
      await this.#moveOut(active.flatMap(({ work, written }) => (written > 0 ? [work] : [])));
    }
    if (this.#hasFailed || (load === 'low' && this.#summary !== null)) {
      await Promise.all([...this.#work].map((work) => work.moveBack()));
      await this.stop();
      this.#hasFailed = false;
      this.#logger.info('stopped worker threads');
    }
  }

  async #moveOut(works: readonly MovableWork[]): Promise<void> {
    const fail = (error: unknown): void => {
      if (!this.#hasFailed) {
        this.#logger.error({ err: error }, 'worker thread failed, continuing in the main thread');
      }
      this.#hasFailed = true;
      this.#blockedUntil = performance.now() + AFTER_FAILURE_MS;
    };
    if (works.length > 0 && this.#summary === null) {
      this.#logger.info('starting worker threads because of high load');
    }
    const workers: Workers = {
      collector: () => (this.#collector ??= new Thread(new URL('./collectorWorker.ts', import.meta.url), fail)),
      summary: () => (this.#summary ??= new Thread(new URL('./summaryWorker.ts', import.meta.url), fail)),
    };
    await Promise.all(works.map((work) => work.moveTo(workers).catch(fail)));
  }
}
