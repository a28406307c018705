import { Worker } from 'node:worker_threads';
import type { Logger } from 'pino';
import { copyError, restoreError } from '#store/copiedError.ts';
import { optionNames } from '#trace/texts/optionNames.ts';
import { type ExportFigures, NOTHING_SENT } from './exportFigures.ts';
import type { OtlpExportMessage, OtlpExportWorkerData } from './otlpExportWorker.ts';

/** An unresponsive store must not delay the shutdown longer than this. Unsent spans are sent after the next start. */
const STOP_MS = 5000;

/** Sends traces in a separate thread, because reading and converting them takes longer than collecting them. */
export class OtlpExportThread {
  readonly #worker: Worker;
  readonly #exited: Promise<void>;
  #figures = NOTHING_SENT;

  private constructor(worker: Worker, exited: Promise<void>) {
    this.#worker = worker;
    this.#exited = exited;
  }

  /** Resolves when everything that is collected from now on will be sent. @throws ConfigError, StoreError */
  static async start(what: Omit<OtlpExportWorkerData, 'names'>, logger: Logger): Promise<OtlpExportThread> {
    const data: OtlpExportWorkerData = { ...what, names: optionNames() };
    const worker = new Worker(new URL('./otlpExportWorker.ts', import.meta.url), { workerData: data });
    const exited = Promise.withResolvers<void>();
    const started = Promise.withResolvers<void>();
    const thread = new OtlpExportThread(worker, exited.promise);
    worker.on('message', (told: OtlpExportMessage) => {
      if ('figures' in told) {
        thread.#figures = told.figures;
        started.resolve();
      } else if ('closed' in told) {
        // The exporters may still have timers and connections.
        void worker.terminate();
      } else {
        logger[told.level]({ ...told.details, ...(told.err && { err: restoreError(told.err) }) }, told.message);
      }
    });
    let isStarted = false;
    worker.on('error', (error) => {
      // Node keeps the name and the code of a thread's error, but not its class.
      started.reject(restoreError(copyError(error)));
      if (isStarted) {
        thread.#figures = { ...thread.#figures, failure: 'stopped' };
        logger.error({ err: error }, 'stopped sending spans because of an internal error; restart FTL');
      }
    });
    worker.on('exit', () => exited.resolve());
    await started.promise;
    isStarted = true;
    worker.unref();
    return thread;
  }

  get figures(): ExportFigures {
    return this.#figures;
  }

  async stop(): Promise<void> {
    this.#worker.postMessage('stop', []);
    const late = setTimeout(() => void this.#worker.terminate(), STOP_MS);
    await this.#exited;
    clearTimeout(late);
  }
}
