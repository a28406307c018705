import { giveWay } from '#base/priority.ts';

/** Runs jobs on the same data one after another, so that none repeats another's work. */
export class JobQueue {
  #last: Promise<unknown> = Promise.resolve();
  readonly #waiting = new Set<{ readonly deadline: number; readonly resolve: (isDone: boolean) => void }>();

  /**
   * Repeats a step until it returns false. Returns false if work remains after the deadline, and the job then continues in the background.
   * Deadlines are checked only between steps, so a short job is finished even on a busy machine.
   */
  run(deadline: number, step: () => boolean | Promise<boolean>): Promise<boolean> {
    const { promise, resolve, reject } = Promise.withResolvers<boolean>();
    const caller = { deadline, resolve };
    this.#waiting.add(caller);
    // If a job fails after its deadline, the next job repeats the step, and its caller gets the error.
    this.#last = this.#last
      .then(() => this.#repeat(step))
      .then(() => resolve(true), reject)
      .finally(() => this.#waiting.delete(caller));
    return promise;
  }

  async #repeat(step: () => boolean | Promise<boolean>): Promise<void> {
    while (await step()) {
      for (const { deadline, resolve } of this.#waiting) {
        if (deadline <= performance.now()) {
          resolve(false);
        }
      }
      await giveWay();
    }
  }
}
