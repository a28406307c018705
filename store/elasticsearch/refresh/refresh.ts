import { setTimeout as delay } from 'node:timers/promises';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import { StoreError } from '../../errors.ts';
import type { RefreshOptions, RefreshResult } from '../../traceStore.ts';
import { pendingWorkOf } from './backlog.ts';
import { Batch } from './batch.ts';
import { compressNextIndices } from '../database/compression.ts';
import type { RefreshStateDocument } from '../database/documents.ts';
import { headsOf } from '../database/readShards.ts';
import { REFRESH_STATE_ID } from '../database/indices.ts';
import { Lease } from '../database/lease.ts';
import type { Parts } from '../parts.ts';
import { type Rollover, rollOver } from '../database/rollover.ts';
import { readShares, SHARE, shareIds, ShareWorker } from './shares.ts';
import type { Summarised } from './summariser.ts';
import { type ShardPositions, UnreadRanges } from './unreadRanges.ts';
import { Workload } from './workload.ts';

const ROLL_OVER_EVERY_MS = 60_000;
/** Number of attempts to wait for another process's refresh, and the pause between them. */
const ATTEMPTS = 100;
const RETRY_PAUSE_MS = 200;
/** How long `close` waits for a running refresh. */
const CLOSE_TIMEOUT_MS = 3000;
/** If a batch has more IDs than this, the store is considered under load. */
const FEW_IDS = 50;
/**
 * How long other processes leave the next batch to the last leader, in multiples of `quietMs`. It exceeds the pause in
 * store/summaryLoop.ts.
 */
const LAST_LEADER_HEAD_START = 5;

/** One call of `refresh`, and what it has done so far. */
class RefreshCall {
  refreshed = 0;
  readonly failed: Summarised[] = [];
  readonly #limit: number;
  readonly quietMs: number;
  readonly mayDelay: boolean;
  /** If set, the call ends once the records up to these sequence numbers are summarised, even if more have arrived. */
  readonly upTo: ShardPositions | undefined;

  constructor({ limit = Infinity, quietMs = 0, isBulk = false }: RefreshOptions, upTo?: ShardPositions) {
    this.#limit = limit;
    this.quietMs = quietMs;
    this.mayDelay = isBulk || quietMs > 0;
    this.upTo = upTo;
  }

  /** The number of IDs that this call may still summarise. */
  get room(): number {
    return this.#limit - this.refreshed;
  }

  /**
   * Whether the call has reached its limit.
   * @param inShares whether the work comes in shares. A share is not divided just to use up the limit
   */
  isFull(inShares: boolean): boolean {
    return this.room <= 0 || (inShares && this.refreshed > 0 && this.room < SHARE);
  }

  /** Adds the results to this call's totals. Returns whether anything was summarised. */
  add(done: readonly Summarised[]): boolean {
    this.refreshed = done.reduce((sum, { count }) => sum + count, this.refreshed);
    this.failed.push(...done.filter(({ failures }) => failures.length > 0));
    return done.length > 0;
  }
}

type RemainingWork = Omit<RefreshResult, 'refreshed'>;

/**
 * Runs refresh, which updates the summaries with the records of all writers. The process that gets the refresh lease is the leader, and
 * works through a batch (batch.ts). Every other process that is asked to refresh meanwhile works on shares of that batch (shares.ts).
 *
 * After an interruption, the next leader starts at the old refresh position and produces the same summaries. A process that has lost a
 * lease notices this when it next renews the lease. Until then it writes with an old fencing token, so its summaries cannot overwrite
 * those of the new holder.
 */
export class Refresher {
  readonly #parts: Parts;
  readonly #lease: Lease<RefreshStateDocument>;
  readonly #worker: ShareWorker;
  readonly #rollover: Rollover;
  #batch: Batch | null = null;
  /** The state that each batch of this process passes on to the next one. */
  readonly #history = { workers: 1, failedUpTo: new Map<string, number>() };
  /** A batch was dropped while this process had the lease, and the refresh state does not say so yet. */
  #isUnclean = false;
  /** The fencing token with which this process finished its last batch. */
  #finishedTurn = -Infinity;
  #queue: Promise<unknown> = Promise.resolve();
  #rolledOverAt = -Infinity;
  /** After a large batch or the work of another process, the next batch waits for `times` × `quietMs` from `since` (`performance.now`). */
  #quiet = { since: 0, times: 0 };

  constructor(parts: Parts, rollover: Rollover) {
    this.#parts = parts;
    this.#lease = new Lease(parts.cluster, REFRESH_STATE_ID);
    this.#worker = new ShareWorker(parts);
    this.#rollover = rollover;
  }

  /**
   * `refreshed` and `remaining` count IDs. The number for unread records is an estimate. Rejects with `not_assembled` after all other
   * traces are done.
   */
  async refresh(options: RefreshOptions): Promise<RefreshResult> {
    return this.#serially(async () => this.#refresh(new RefreshCall(options)));
  }

  /**
   * Summarises all existing records, and then runs `work` while no process writes summaries.
   * @throws StoreError `busy` if other processes take too long
   */
  async runExclusively<T>(work: () => Promise<T>): Promise<T> {
    return this.#serially(async () => this.#runExclusively(work));
  }

  /** Releases the lease. Waits only briefly for a running refresh, because another process can repeat it. */
  async close(): Promise<void> {
    const idle = this.#queue.then(() => true);
    const isIdle = await orTimeout(idle, CLOSE_TIMEOUT_MS, () => false, BACKGROUND_CLOCK);
    if (!isIdle || !this.#lease.isMine || this.#isUnclean) {
      return;
    }
    const hasShares = this.#batch?.hasShares === true;
    this.#batch = null;
    await this.#lease.change({ holder: null, ...(hasShares && { unclean: true }) });
  }

  /** Refreshes run one after the other within a process. */
  async #serially<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(work);
    this.#queue = result.catch(() => undefined);
    return result;
  }

  async #runExclusively<T>(work: () => Promise<T>): Promise<T> {
    const heads = await headsOf(this.#parts.cluster);
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const { remaining } = await this.#refresh(new RefreshCall({}, heads));
      await this.#lease.reload();
      if (remaining === 0 && (await this.#lease.take())) {
        try {
          // Do not run the work after a takeover from a leader whose shares other processes may still be writing.
          if (!(this.#lease.document.unclean && this.#lease.document.offer)) {
            return await this.#lease.during(work);
          }
        } finally {
          await this.#lease.change({ holder: null });
        }
      }
      await delay(RETRY_PAUSE_MS);
    }
    throw new StoreError(
      'busy',
      'Another process is still updating summaries. Expired data can be deleted only after it has finished.',
    );
  }

  async #refresh(call: RefreshCall): Promise<RefreshResult> {
    const rest = await this.#run(call).catch((error: unknown) => {
      this.#dropBatch();
      throw error;
    });
    const [first] = call.failed;
    if (first !== undefined) {
      const failures = call.failed.flatMap((one) => one.failures).join('; ');
      throw new StoreError('not_assembled', `Failed to assemble traces from the records of ${failures}`, {
        cause: first.cause,
      });
    }
    return { refreshed: call.refreshed, ...rest };
  }

  async #run(call: RefreshCall): Promise<RemainingWork> {
    await this.#reloadLease();
    // A batch that began before this call may not include the latest invalidations.
    const earlier = this.#batch;
    for (;;) {
      const batch = this.#batch;
      if (batch === null) {
        const rest = await this.#leadOrHelp(call);
        if (rest !== null) {
          return rest;
        }
        continue;
      }
      if (call.isFull(batch.hasShares)) {
        return { remaining: batch.remaining };
      }
      call.add(await batch.step(call.room, call.mayDelay, async () => this.#rollOver()));
      if (batch.isDone || !this.#lease.isMine) {
        this.#batch = null;
        this.#finishedTurn = batch.isDone ? this.#lease.document.turn : -Infinity;
        this.#history.workers = Math.max(1, batch.workers);
        this.#quiet = { since: performance.now(), times: batch.size > FEW_IDS ? 1 : 0 };
      }
      if (batch.isDone && batch !== earlier && call.upTo !== undefined && this.#hasRead(call.upTo)) {
        return { remaining: 0 };
      }
    }
  }

  /** Reads the refresh state again. If another process has changed it, this process drops its batch and lets the other lead. */
  async #reloadLease(): Promise<void> {
    const isFirst = !this.#lease.isKnown;
    if (!(await this.#lease.reload()) && !isFirst) {
      this.#dropBatch();
      this.#quiet = { since: performance.now(), times: LAST_LEADER_HEAD_START };
    }
  }

  /** Starts a batch as leader, or works on another leader's shares. If the call ends instead, returns the remaining work. */
  async #leadOrHelp(call: RefreshCall): Promise<RemainingWork | null> {
    const lease = this.#lease;
    this.#isUnclean &&= lease.isMine && !(await lease.change({ unclean: true }));
    // Pause between batches, because small batches in quick succession would summarise each transaction many times.
    const pause = Math.ceil(this.#quiet.since + this.#quiet.times * call.quietMs - performance.now());
    if (pause > 0 && lease.document.holder === null) {
      return { remaining: 0, dueInMs: pause };
    }
    const { count: remaining, heads, dueInMs } = await pendingWorkOf(this.#parts, lease.document);
    if (remaining === 0 || call.isFull(!lease.isFree)) {
      return { remaining, ...(dueInMs !== undefined && { dueInMs }) };
    }
    const { refreshed } = call;
    const { turn } = lease.document;
    const help = async () => call.add(await this.#help(call.room));
    // A caller that allows a delay will call again, so it does not need to wait for the lease.
    if (call.quietMs > 0 && lease.isTaken) {
      await help();
    } else if (await lease.take(help)) {
      // Read the heads again if the lease changed hands meanwhile, because another leader may have read a new index that `heads` lacks.
      const newest = lease.document.turn === turn + 1 ? heads : await headsOf(this.#parts.cluster);
      const work = new Workload(this.#parts, lease.document, newest, this.#history);
      this.#batch = new Batch(this.#parts, lease, this.#worker, work, lease.document.turn === this.#finishedTurn + 1);
      return null;
    }
    if (call.refreshed === refreshed) {
      return { remaining };
    }
    await this.#reloadLease();
    return null;
  }

  /** Whether the refresh position has reached these heads. */
  #hasRead(heads: ShardPositions): boolean {
    const { document } = this.#lease;
    const existing = Object.entries(heads).filter(([shard]) => shard in document.positions);
    return new UnreadRanges(document, Object.fromEntries(existing)).count === 0;
  }

  /** Gives up the batch. Some of its IDs were taken and perhaps not written. */
  #dropBatch(): void {
    this.#isUnclean ||= this.#batch !== null;
    this.#batch = null;
  }

  /** Works on the shares of another leader. The leader takes them in order, so this process starts at a random share. */
  async #help(limit: number): Promise<Summarised[]> {
    const { offer, holder } = this.#lease.document;
    // Ignore an offer that is left over from a previous leader.
    if (limit < SHARE || offer?.by !== holder) {
      return [];
    }
    const shares = await readShares(this.#parts.cluster, shareIds(offer));
    const free = shares.filter((share) => share.holder === null).map(({ id }) => id);
    const first = Math.floor(Math.random() * free.length);
    return this.#worker.work([...free.slice(first), ...free.slice(0, first)], limit);
  }

  /** Starts new indices if the current ones are old or large. This is checked at the end of a batch, at most once a minute. */
  async #rollOver(): Promise<void> {
    const now = performance.now();
    if (now - this.#rolledOverAt < ROLL_OVER_EVERY_MS) {
      return;
    }
    const isFirst = this.#rolledOverAt === -Infinity;
    this.#rolledOverAt = now;
    if (isFirst) {
      await compressNextIndices(this.#parts.cluster);
    }
    await rollOver(this.#parts.cluster, this.#rollover);
  }
}
