import { setImmediate } from 'node:timers/promises';
import { sleep } from '#base/clock.ts';
import type { Rounds } from '#base/round.ts';
import { ROUND_MS, untilTick } from '#base/ticks.ts';
import { BackfillFilter } from '#trace/history/backfillFilter.ts';
import type { Changes } from '#trace/reader.ts';
import type { TraceStore } from '#store/traceStore.ts';

/** A subscriber to the store's changes. */
export interface ChangeFollower {
  /** The longest interval between two polls that this subscriber accepts, in milliseconds. */
  readonly everyMs: number;
  /** The next batch waits until this has resolved. */
  receive(changes: Changes): void | Promise<void>;
  /** Called when the store was replaced. Later changes follow this revision. */
  restart(revision: number): void;
  /** Called when a poll fails. Polling continues. `isFirst` is true for the first failure of an outage. */
  fail(error: unknown, isFirst: boolean): void;
}

/** How often to check that the store's revision has not gone back, because a store can be replaced without any error. */
const COMPARE_MS = 1000;
/** An open page must not be more than two seconds behind, so the regular rounds are too rare for it. */
const LIVE_ROUND = { maxAgeMs: 900 };

/** Polls the store for changes on behalf of all subscribers, and only while there are any. It leaves out backfilled transactions. */
export class StoreChanges {
  readonly #store: TraceStore;
  readonly #batch: number;
  readonly #round: Rounds | undefined;
  readonly #backfill: BackfillFilter;
  readonly #followers = new Set<ChangeFollower>();
  readonly #stop = new AbortController();
  #wake = new AbortController();
  #isRunning = false;
  #ended: Promise<void> = Promise.resolve();
  #revision = 0;
  #isFailing = false;
  #comparedAt = -Infinity;

  /** @param batch the maximum number of traces to read in one request */
  constructor(store: TraceStore, batch: number, round?: Rounds) {
    this.#round = round;
    this.#store = store;
    this.#batch = batch;
    this.#backfill = new BackfillFilter(store, Date.now, { withCopies: true });
  }

  /** The revision up to which changes have been read. */
  get revision(): number {
    return this.#revision;
  }

  /**
   * Subscribes a follower to all changes from now on. Subscribing the same follower again has no effect.
   * @param newest the store's current revision
   * @returns the revision after which the follower receives changes
   */
  follow(follower: ChangeFollower, newest: number): number {
    this.#followers.add(follower);
    if (this.#isRunning) {
      // End the current pause, because the new follower may need a shorter interval.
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
    const shouldRun = () => this.#followers.size > 0 && !signal.aborted;
    while (shouldRun()) {
      const pause = Math.min(...Array.from(this.#followers, ({ everyMs }) => everyMs));
      await sleep(untilTick(pause), AbortSignal.any([signal, this.#wake.signal]));
      if (pause < ROUND_MS && shouldRun()) {
        await this.#round?.request(LIVE_ROUND);
      }
      try {
        while (shouldRun() && (await this.#poll())) {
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

  /** Reads one batch of changes and passes it on. Returns true if more changes are waiting. */
  async #poll(): Promise<boolean> {
    if (this.#isFailing || Date.now() - this.#comparedAt >= COMPARE_MS) {
      await this.#detectReplacedStore();
    }
    const { isFull, ...news } = await this.#backfill.news(this.#revision, this.#batch);
    if (news.revision <= this.#revision) {
      return false;
    }
    this.#revision = news.revision;
    await Promise.all(Array.from(this.#followers, async (follower) => follower.receive(news)));
    return isFull;
  }

  /** Detects a replaced store, whose revision is lower than the last revision that was read. */
  async #detectReplacedStore(): Promise<void> {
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
