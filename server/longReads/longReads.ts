import { statSync } from 'node:fs';
import type { Response } from 'express';
import type { Logger } from 'pino';
import { tryOr } from '#base/tryOr.ts';
import { hasIndexChanged } from '#store/errors.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Answer, Call } from '../http/answer.ts';
import type { ServerLimits } from '../http/limits.ts';
import type { ServerMetrics } from '../http/metrics.ts';
import { accountOf } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { keepWhileWorking } from '../http/transport/keepWhileWorking.ts';
import { untilDoneOrSlow } from '../http/transport/slowClients.ts';
import { FairQueue } from './fairQueue.ts';
import type { ReadSource } from './messages.ts';
import { type Client, ReadWorkers, type WorkerRead } from './readWorkers.ts';

const TEXTS = defineTexts('longReads', {
  heapFull: [
    'A thread for long reads ran out of memory. Repeat the request. If it happens again, ask for a shorter time range or fewer rows.',
    '执行长时间读取的线程内存不足。请重试该请求。如果再次发生，请缩短时间范围或减少行数。',
  ],
  failed: [
    'A thread for long reads has ended unexpectedly. Repeat the request. The operator finds the reason in FTL’s log.',
    '执行长时间读取的线程意外终止。请重试该请求。运维人员可在 FTL 的日志中查看原因。',
  ],
});

/** While no worker runs, the main thread takes this many reads at once. */
const READS_IN_MAIN_THREAD = 2;
const WATCH_MS = 100;
/** A read that gets little CPU time keeps its place in the main thread for at most this long before workers start. */
const MAX_HELD_MS = 3000;
/** The sizes of stores with about 20,000 and 100,000 transactions. */
const LARGE_EXPORT_BYTES = 20_000_000;
export const LARGE_LEDGER_BYTES = 100_000_000;
/** The workers stop when no read has been long for this time. */
const IDLE_MS = 120_000;
/** After a worker has failed, the main thread does all reads for this long. */
const AFTER_FAILURE_MS = 600_000;

const interrupted = (): ApiProblem => new ApiProblem('busy', { headers: { 'Retry-After': '1' } });

/**
 * Whether a read of a large store does not wait to be measured. A file stays in the thread in which it has begun. The totals of an asset
 * are single statements, which cannot give way.
 */
function needsWorker({ operation, long, source }: WorkerRead): boolean {
  const large = operation.kind === 'raw' ? LARGE_EXPORT_BYTES : long.reads === 'ledger' ? LARGE_LEDGER_BYTES : null;
  return large !== null && tryOr(() => statSync(source.file).size, 0) >= large;
}

/**
 * Decides when and where the long reads of all networks run. They take turns in a fair queue, and end when their client has gone. A thread
 * costs about 100 MB, so they run in the main thread until one of them turns out to be long. All later ones then run in workers.
 */
export class LongReads {
  readonly #limits: ServerLimits;
  readonly #logger: Logger;
  readonly #queue: FairQueue;
  #workers: ReadWorkers | null = null;
  #stopping: Promise<unknown> = Promise.resolve();
  #idleTimer: NodeJS.Timeout | undefined;
  /** The reads that have had their turn and have not ended. */
  #reads = 0;
  #readsInWorkers = 0;
  #readsHere = 0;
  /** Resolves when a read in the main thread ends, or the workers start. */
  #change = Promise.withResolvers<void>();
  #blockedUntil = 0;

  constructor(limits: ServerLimits, metrics: ServerMetrics, logger: Logger) {
    this.#limits = limits;
    this.#logger = logger;
    const refused = () => metrics.refused.inc({ reason: 'busy' });
    this.#queue = new FairQueue({ running: limits.runningReads, waiting: limits.waitingReads }, refused);
  }

  get counts(): { readonly main: number; readonly worker: number; readonly waiting: number } {
    return { main: this.#reads - this.#readsInWorkers, worker: this.#readsInWorkers, waiting: this.#queue.waiting };
  }

  /**
   * Answers any call, and a short one at once.
   * @param sourceOf returns null if only the main thread can read the store
   * @throws ApiProblem `busy`, and the errors of the handler
   */
  async run(call: Call, client: Client, sourceOf: () => ReadSource | null): Promise<Answer | null> {
    const { long } = call.operation;
    // A search among the transactions of an incident is short, and needs the incidents.
    if (long === undefined || (call.input.query as { readonly incident?: string }).incident !== undefined) {
      return call.answerHere();
    }
    const { response } = client;
    const clientGone = whenGone(response);
    const endKeeping = keepWhileWorking(response, this.#limits.idleMs);
    try {
      const turn = await this.#queue.run(accountOf(response), clientGone, async () => {
        const source = sourceOf();
        this.#reads++;
        const read = () =>
          source === null ? call.answerHere(clientGone) : this.#place({ ...call, ...client, long, source }, clientGone);
        // The second attempt builds a damaged index again, or waits until retention has left it.
        const reading = read().catch((error: unknown) =>
          hasIndexChanged(error) && !response.headersSent ? read() : Promise.reject(error as Error),
        );
        const answer = reading.finally(() => this.#reads--);
        await untilDoneOrSlow(response, answer);
        return { answer };
      });
      return await turn.answer;
    } catch (error) {
      // Cancelled work may throw any error, which must not be logged as a server error.
      throw clientGone.aborted ? clientGone.reason : error;
    } finally {
      endKeeping();
    }
  }

  /** Resolves when no worker has this store open. Reads of other stores that the workers are doing then fail as `busy`. */
  async release(file: string): Promise<void> {
    if (this.#workers?.files.has(file) === true) {
      this.#stopWorkers();
    }
    await this.#stopping;
  }

  async close(): Promise<void> {
    this.#blockedUntil = Infinity;
    this.#stopWorkers();
    await this.#stopping;
  }

  async #place(read: WorkerRead, clientGone: AbortSignal): Promise<Answer | null> {
    if (this.#limits.longReadMs === 0 || needsWorker(read)) {
      this.#startWorkers();
    }
    while (this.#workers === null && this.#readsHere >= READS_IN_MAIN_THREAD && !this.#isBlocked) {
      await this.#change.promise;
    }
    clientGone.throwIfAborted();
    return this.#workers === null ? this.#runHere(read, clientGone) : this.#runIn(this.#workers, read, clientGone);
  }

  async #runHere(read: WorkerRead, clientGone: AbortSignal): Promise<Answer | null> {
    const [began, usedBefore] = [performance.now(), process.threadCpuUsage()];
    const handedOver = new AbortController();
    // CPU time is the measure, because on a busy machine every read takes long, and a worker would only add to the load.
    const look = (mayHandOver: boolean): void => {
      const { user, system } = process.threadCpuUsage(usedBefore);
      if ((user + system) / 1000 >= this.#limits.longReadMs || performance.now() - began >= MAX_HELD_MS) {
        this.#startWorkers();
      }
      if (mayHandOver && this.#workers !== null) {
        handedOver.abort(interrupted());
      }
    };
    // Building an index is the longest work of all, and a worker can continue it. A file cannot move, because it may have begun.
    const canMove = read.long.reads === 'ledger' && read.operation.kind === 'json';
    const watch = setInterval(() => look(canMove), WATCH_MS).unref();
    this.#readsHere++;
    const answer = read.answerHere(AbortSignal.any([clientGone, handedOver.signal]));
    void untilDoneOrSlow(read.response, answer).finally(() => {
      this.#readsHere--;
      this.#announceChange();
    });
    try {
      return await answer;
    } catch (error) {
      if (!handedOver.signal.aborted) {
        throw error;
      }
    } finally {
      clearInterval(watch);
      // The read may have left an index of the ledger unfinished. A worker continues it at the next request.
      look(true);
    }
    return this.#place(read, clientGone);
  }

  async #runIn(workers: ReadWorkers, read: WorkerRead, clientGone: AbortSignal): Promise<Answer | null> {
    const began = performance.now();
    this.#logger.debug({ read: read.operation.id }, 'running a long read in a worker thread');
    this.#readsInWorkers++;
    try {
      return await workers.run(read, clientGone);
    } finally {
      this.#readsInWorkers--;
      if (performance.now() - began >= this.#limits.longReadMs || needsWorker(read)) {
        this.#idleTimer?.refresh();
      }
    }
  }

  get #isBlocked(): boolean {
    return this.#limits.readWorkers === 0 || performance.now() < this.#blockedUntil;
  }

  #startWorkers(): void {
    if (this.#workers !== null || this.#isBlocked) {
      return;
    }
    this.#logger.info('starting worker threads for long reads');
    this.#workers = new ReadWorkers(this.#limits.readWorkers, (error) => this.#afterFailure(error));
    const stopIfIdle = () => (this.#readsInWorkers === 0 ? this.#stopWorkers() : this.#idleTimer?.refresh());
    this.#idleTimer = setTimeout(stopIfIdle, IDLE_MS).unref();
    this.#announceChange();
  }

  /** The client repeats a read that has filled a worker's heap. In the main thread, that would end the server. */
  #afterFailure(error: unknown): void {
    const isHeapFull = (error as NodeJS.ErrnoException | undefined)?.code === 'ERR_WORKER_OUT_OF_MEMORY';
    this.#logger.error(
      { err: error },
      isHeapFull
        ? 'worker thread for long reads ran out of memory, starting another'
        : 'worker thread for long reads failed, continuing in the main thread',
    );
    const detail = isHeapFull ? TEXTS.heapFull() : TEXTS.failed();
    this.#stopWorkers(new ApiProblem('interrupted', { detail, headers: { 'Retry-After': '1' } }));
    if (isHeapFull) {
      this.#startWorkers();
    } else {
      this.#blockedUntil = performance.now() + AFTER_FAILURE_MS;
    }
  }

  /** @param reason the answer to the reads that the workers are doing */
  #stopWorkers(reason = interrupted()): void {
    if (this.#workers !== null) {
      clearTimeout(this.#idleTimer);
      const stopped = this.#workers.stop(reason);
      this.#stopping = this.#stopping.then(() => stopped);
      this.#workers = null;
      this.#idleTimer = undefined;
      this.#logger.info('stopped worker threads for long reads');
    }
  }

  #announceChange(): void {
    this.#change.resolve();
    this.#change = Promise.withResolvers();
  }
}

/** Aborts if the client leaves before it has the whole response. */
function whenGone(response: Response): AbortSignal {
  const gone = new AbortController();
  const check = () => response.writableFinished || gone.abort(interrupted());
  if (response.destroyed) {
    check();
  }
  response.once('close', check);
  return gone.signal;
}
