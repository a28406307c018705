import type { Logger } from 'pino';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { StoreError } from '#store/errors.ts';
import type { Extent } from '#store/ledgerIndex/indexedLedger.ts';
import type { IndexThread, SentJob } from '#store/ledgerIndex/indexJobs.ts';
import type { IndexApi, IndexSource } from './indexWorker.ts';
import { Thread } from './thread.ts';

/** A network leaves the thread when it has had no long job for this time. */
const IDLE_MS = MINUTE_MS;

interface SharedThread {
  readonly thread: Thread<IndexApi>;
  members: number;
}

/** All networks share one thread, because after an upgrade each builds its indexes again. It ends when the last one leaves. */
let shared: SharedThread | null = null;

function startThread(logger: Logger): SharedThread {
  logger.info('starting a worker thread for the ledger index');
  // Its calls report a failure, and the next job starts another thread.
  const thread = new Thread<IndexApi>(new URL('./indexWorker.ts', import.meta.url), () => forget(started));
  const started = { thread, members: 0 };
  return started;
}

function forget(ended: SharedThread): void {
  shared = shared === ended ? null : shared;
}

/** The index thread, as one network uses it. */
export class NetworkIndexThread implements IndexThread {
  readonly #source: IndexSource;
  readonly #logger: Logger;
  readonly #idleMs: number;
  #joined: { readonly shared: SharedThread; readonly network: number } | null = null;
  #jobs = 0;
  #idleTimer: NodeJS.Timeout | undefined;
  #leaving: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(source: IndexSource, logger: Logger, idleMs = IDLE_MS) {
    this.#source = source;
    this.#logger = logger;
    this.#idleMs = idleMs;
  }

  get isBusy(): boolean {
    return this.#jobs > 0;
  }

  async run(job: SentJob): Promise<Extent | null> {
    if (this.#isClosed) {
      throw new StoreError('closed', 'The store is closed.');
    }
    shared ??= startThread(this.#logger);
    if (this.#joined?.shared !== shared) {
      shared.members++;
      this.#joined = { shared, network: shared.thread.join() };
    }
    clearTimeout(this.#idleTimer);
    this.#jobs++;
    try {
      return await shared.thread.call('run', this.#joined.network, this.#source, job);
    } finally {
      if (--this.#jobs === 0) {
        this.#idleTimer = setTimeout(() => this.#leave(), this.#idleMs).unref();
      }
    }
  }

  /** Resolves when the thread has closed the store. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#leave();
    await this.#leaving;
  }

  #leave(): void {
    const joined = this.#joined;
    this.#joined = null;
    if (joined !== null) {
      this.#leaving = Promise.all([this.#leaving, this.#leaveThread(joined.shared, joined.network)]);
    }
  }

  /** It waits for the running step, because the index takes a step that was cut off for a crash. */
  async #leaveThread(own: SharedThread, network: number): Promise<void> {
    // A thread that has failed has nothing open.
    await own.thread.call('close', network).catch(() => {});
    if (--own.members === 0) {
      forget(own);
      await own.thread.stop();
      this.#logger.info('stopped the worker thread for the ledger index');
    }
  }
}
