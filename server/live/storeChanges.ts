import { setImmediate } from 'node:timers/promises';
import { sleep } from '#base/clock.ts';
import { BackfillFilter } from '#trace/history/backfillFilter.ts';
import type { Changes } from '#trace/reader.ts';
import type { TraceStore } from '#store/traceStore.ts';

/** Who wants to know what changes. */
export interface ChangeFollower {
  /** Milliseconds within which it wants to know. */
  readonly everyMs: number;
  /** The next batch waits until this has resolved. */
  receive(changes: Changes): void | Promise<void>;
  /** Another store has taken the place of the one before; what comes continues at this revision. */
  restart(revision: number): void;
  /** The store cannot be read; it is tried again. `isFirst`: of this outage. */
  fail(error: unknown, isFirst: boolean): void;
}

/** Milliseconds between two comparisons of revisions: a store may be replaced without any error. */
const COMPARE_MS = 1000;

/** The one loop that asks the store what has changed, for all who follow it, and only while somebody does. It leaves out a backfill. */
export class StoreChanges {
  readonly #store: TraceStore;
  readonly #batch: number;
  readonly #backfill: BackfillFilter;
  readonly #followers = new Set<ChangeFollower>();
  readonly #stop = new AbortController();
  #wake = new AbortController();
  #isRunning = false;
  #ended: Promise<void> = Promise.resolve();
  #revision = 0;
  #isFailing = false;
  #comparedAt = -Infinity;

  /** @param batch traces asked of the store at one time */
  constructor(store: TraceStore, batch: number) {
    this.#store = store;
    this.#batch = batch;
    this.#backfill = new BackfillFilter(store, Date.now, { withCopies: true });
  }

  /** Up to where the store has been read. */
  get revision(): number {
    return this.#revision;
  }

  /**
   * Tells this one all that changes from now on. Whoever follows already is not told twice.
   *
   * @param newest the store's revision
   * @returns the revision after which changes are told
   */
  follow(follower: ChangeFollower, newest: number): number {
    this.#followers.add(follower);
    if (this.#isRunning) {
      // It may want to know sooner than those before.
      this.#wake.abort();
      this.#wake = new AbortController();
    } else {
      this.#isRunning = true;
      this.#revision = newest;
      this.#ended = this.#run();
    }
    return this.#revision;
  }

  leave(follower: ChangeFollower): void {
    this.#followers.delete(follower);
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#ended;
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    const goesOn = () => this.#followers.size > 0 && !signal.aborted;
    while (goesOn()) {
      const pause = Math.min(...Array.from(this.#followers, ({ everyMs }) => everyMs));
      await sleep(pause, AbortSignal.any([signal, this.#wake.signal]));
      try {
        while (goesOn() && (await this.#look())) {
          await setImmediate();
        }
        this.#isFailing = false;
      } catch (error) {
        const isFirst = !this.#isFailing;
        this.#isFailing = true;
        for (const follower of this.#followers) {
          follower.fail(error, isFirst);
        }
      }
    }
    this.#isRunning = false;
  }

  /** One look at the store; true if there is more at once. */
  async #look(): Promise<boolean> {
    if (this.#isFailing || Date.now() - this.#comparedAt >= COMPARE_MS) {
      await this.#compare();
    }
    const { isFull, ...news } = await this.#backfill.news(this.#revision, this.#batch);
    if (news.revision <= this.#revision) {
      return false;
    }
    this.#revision = news.revision;
    await Promise.all(Array.from(this.#followers, async (follower) => follower.receive(news)));
    return isFull;
  }

  /** A store whose revisions are behind is not the one that the followers know. */
  async #compare(): Promise<void> {
    const newest = await this.#store.revision();
    this.#comparedAt = Date.now();
    if (newest >= this.#revision) {
      return;
    }
    this.#revision = newest;
    for (const follower of this.#followers) {
      follower.restart(newest);
    }
  }
}
