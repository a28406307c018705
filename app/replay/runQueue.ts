import { dropOldest } from '#base/boundedMap.ts';
import type { ChaincodeHost } from './chaincodeHost.ts';
import type { PastTransaction } from './pastTransaction.ts';
import { type Run, type RunLimits, runTransaction, type Variant } from './runTransaction.ts';

const MAX_RUNNING = 32;
/** The timeout in a shared process. A transaction that exceeds it runs again in a new process, with the whole timeout. */
const SHARED_TIMEOUT_MS = 5000;
const MAX_FUNCTIONS = 1000;

interface Job extends PromiseWithResolvers<Run> {
  readonly past: PastTransaction;
  readonly variant: Variant;
  readonly isAlone: boolean;
  /** The run in which the transaction crashed alone. It counts as the result if the chaincode service does not come back. */
  readonly crashedAlone?: Run | undefined;
}

/**
 * Runs many transactions at a time. A crash or an endless loop fails them all, and may even happen after the transaction that caused it has
 * returned. So a crash counts only if it happens to the first and only transaction of a new process.
 */
export class RunQueue {
  readonly #host: ChaincodeHost;
  readonly #limits: RunLimits;
  readonly #waiting: Job[] = [];
  readonly #functions = new Set<string | null>();
  #running = 0;
  #isAlone = false;
  /** The state of the chaincodes' processes and connections. */
  #state: 'new' | 'used' | 'crashed' = 'new';

  constructor(host: ChaincodeHost, limits: RunLimits) {
    this.#host = host;
    this.#limits = limits;
  }

  run(past: PastTransaction, variant: Variant = {}): Promise<Run> {
    // A function's first call runs alone, because most crashes occur there and a chaincode service may not come back afterwards.
    const name = past.envelope.transaction.action.functionName;
    const isAlone = !this.#functions.has(name) || variant.hasSteps === true;
    dropOldest(this.#functions.add(name), MAX_FUNCTIONS);
    const job = { past, variant, isAlone, ...Promise.withResolvers<Run>() };
    this.#waiting.push(job);
    this.#startNext();
    return job.promise;
  }

  #startNext(): void {
    for (let job = this.#waiting[0]; job !== undefined; job = this.#waiting[0]) {
      if (this.#isAlone || this.#running >= (job.isAlone ? 1 : MAX_RUNNING)) {
        return;
      }
      this.#waiting.shift();
      this.#running++;
      this.#isAlone = job.isAlone;
      this.#execute(job)
        .catch(job.reject)
        .finally(() => {
          this.#running--;
          this.#isAlone = false;
          this.#startNext();
        });
    }
  }

  async #execute(job: Job): Promise<void> {
    const { past, variant, isAlone } = job;
    const { signal, timeoutMs } = this.#limits;
    signal.throwIfAborted();
    if (isAlone && this.#state === 'crashed') {
      await this.#reset();
    }
    const isFinal = isAlone && this.#state === 'new';
    this.#state = this.#state === 'new' ? 'used' : this.#state;
    const limits = { signal, timeoutMs: isFinal ? timeoutMs : Math.min(timeoutMs, SHARED_TIMEOUT_MS) };
    const run = await runTransaction(past, variant, this.#host, limits);
    if (run.crash !== null && !isFinal) {
      this.#state = 'crashed';
      this.#waiting.unshift({ ...job, isAlone: true, crashedAlone: isAlone ? run : undefined });
      return;
    }
    if (run.crash !== null) {
      await this.#reset();
    }
    job.resolve(run.unknown?.reason === 'unreachable' ? (job.crashedAlone ?? run) : run);
  }

  async #reset(): Promise<void> {
    await this.#host.reset();
    this.#state = 'new';
  }
}
