import { sleep } from '#base/clock.ts';
import { giveWay } from '#base/priority.ts';
import { beginLongStep, BRIEF_STEP, isBrief, MAX_BRIEF_STEPS } from './briefSteps.ts';
import type { IndexFile } from './files/indexFile.ts';
import { TRANSACTIONS_PER_STEP } from './indexDatabase.ts';

/** A step of this size keeps other jobs waiting for some tens of milliseconds. */
const GENTLE_STEP = 250;
const MAX_PAUSE_MS = 500;
const SNAPSHOT_POLL_MS = 20;

export interface Pace {
  /** When the caller stops waiting (`performance.now`). */
  readonly deadline: number;
  /**
   * Set for background work. Such a job takes small steps, pauses after each step for as long as the step took, and stops as soon as
   * another job waits.
   */
  readonly isGentle: boolean;
}

/** Gets the number of transactions to handle, and returns whether more steps follow. */
type Step = (transactions: number) => boolean | Promise<boolean>;

/** Runs the jobs that update one part of a ledger index one after another, so that no job repeats the work of another. */
export class JobQueue {
  readonly #db: IndexFile;
  #last: Promise<unknown> = Promise.resolve();
  readonly #waiting = new Set<{ readonly deadline: number; readonly resolve: (isDone: boolean) => void }>();

  constructor(db: IndexFile) {
    this.#db = db;
  }

  /**
   * Repeats a step until it returns false. Returns false if work remains after the deadline, and the job then continues in the background.
   * Deadlines are checked only between steps, so a short job is finished even on a busy machine.
   */
  run({ deadline, isGentle }: Pace, step: Step): Promise<boolean> {
    const { promise, resolve, reject } = Promise.withResolvers<boolean>();
    const caller = { deadline, resolve };
    this.#waiting.add(caller);
    // If a job fails after its deadline, the next job repeats the step, and its caller gets the error.
    this.#last = this.#last
      .then(() =>
        isBrief() ? this.#repeatBriefly(step, isGentle) : isGentle ? this.#repeatGently(step) : this.#repeat(step),
      )
      .then(resolve, reject)
      .finally(() => this.#waiting.delete(caller));
    return promise;
  }

  async #repeat(step: Step): Promise<boolean> {
    while (await step(TRANSACTIONS_PER_STEP)) {
      this.#releaseOverdue();
      await giveWay();
      // While nobody waits for the job, a question goes first, because the write-ahead log cannot restart until its snapshot has ended.
      while (this.#db.hasSnapshots && this.#releaseOverdue()) {
        await sleep(SNAPSHOT_POLL_MS);
      }
    }
    return true;
  }

  /** Lets the callers whose deadline has passed go on. Returns whether these are all callers. */
  #releaseOverdue(): boolean {
    const overdue = [...this.#waiting].filter(({ deadline }) => deadline <= performance.now());
    overdue.forEach(({ resolve }) => resolve(false));
    return overdue.length === this.#waiting.size;
  }

  /** All these steps together are shorter than one ordinary step, so no deadline ends them. */
  async #repeatBriefly(step: Step, isGentle: boolean): Promise<boolean> {
    for (let [steps, began] = [1, performance.now()]; await step(BRIEF_STEP.transactions); began = performance.now()) {
      if (++steps > MAX_BRIEF_STEPS) {
        beginLongStep();
      }
      if (isGentle) {
        await this.#pauseAfter(began);
      }
      await giveWay();
    }
    return true;
  }

  #pauseAfter(began: number): Promise<unknown> {
    return sleep(this.#waiting.size > 1 ? 0 : Math.min(MAX_PAUSE_MS, performance.now() - began));
  }

  async #repeatGently(step: Step): Promise<boolean> {
    for (let began = performance.now(); await step(GENTLE_STEP); began = performance.now()) {
      const version = this.#db.dataVersion();
      await this.#pauseAfter(began);
      await giveWay();
      // Another thread or process that writes to the index would only take the same steps.
      if (this.#waiting.size > 1 || this.#db.dataVersion() !== version) {
        return false;
      }
    }
    return true;
  }
}
