import { setTimeout as delay } from 'node:timers/promises';
import { highestRevision } from './changes.ts';
import type { RefreshStateDocument, ShareTask } from '../database/documents.ts';
import type { World } from '../../core/rows.ts';
import { readWorld } from '../records/evidence.ts';
import { LEASE_MS, type Lease, POLL_MS } from '../database/lease.ts';
import type { Parts } from '../parts.ts';
import {
  deleteShares,
  readShares,
  repair,
  SHARE,
  shareIds,
  SHARES_AT_ONCE,
  type ShareWorker,
  writeShares,
} from './shares.ts';
import { type Summarised, summariseIds } from './summariser.ts';
import { blockLines, type Workload } from './workload.ts';

/** The number of IDs that one process summarises in one step. */
const STEP = SHARE * SHARES_AT_ONCE;
/** The maximum length of the growing pauses in which the leader waits for other processes. */
const MAX_WAIT_MS = 500;
/** The minimum interval between publications of revisions, because each creates an index segment that the cluster must merge. */
const PUBLISH_EVERY_MS = 3000;

/** A share of the batch that was offered to other processes and is not finished. */
interface OpenShare {
  readonly task: ShareTask;
  isFree: boolean;
  /** The fencing token of the share's lease, and the time at which the leader first saw that token (`performance.now`). */
  turn: number;
  since: number;
}

/**
 * A batch is the new records and invalidations that are summarised before the refresh position advances. Only the leader, the process that
 * holds the refresh lease, has a `Batch`. Its `Workload` finds the affected transaction IDs. If there are more IDs than one step takes,
 * the leader divides them into shares, and offers these to all processes (shares.ts).
 *
 * All shares write with the fencing token that the leader had when it offered them, and each share has its own range of revisions. The
 * next batch begins only when searches see all summaries of this batch, so it compares its results with the latest state.
 */
export class Batch {
  readonly #parts: Parts;
  readonly #lease: Lease<RefreshStateDocument>;
  readonly #worker: ShareWorker;
  readonly #work: Workload;
  readonly #followsOwn: boolean;
  /** The open shares by document ID, in the order of their revisions. */
  readonly #open = new Map<string, OpenShare>();
  /** IDs that shares handed back unsummarised. The leader summarises them itself. */
  readonly #returned: string[] = [];
  /** `given` is the last revision that was assigned to a document or reserved for a share. */
  readonly #revisions = { given: 0, last: Infinity };
  /** The highest revision that a written document may have. It is lower than `given` if shares left revisions unused. */
  #highestRevision = 0;
  #world: World | null = null;
  /**
   * The refresh state at the start of the step. It is copied, because a failed renewal replaces the lease's document with the next
   * leader's.
   */
  #refreshState: RefreshStateDocument;
  #publishedAt = performance.now();
  #isBegun = false;
  #isDone = false;
  /** The number of IDs in the finished shares: of the leader alone, and of all processes. */
  readonly #shared = { own: 0, all: 0 };

  /** @param followsOwn whether this process finished the previous batch, and nobody has changed the refresh state since */
  constructor(
    parts: Parts,
    lease: Lease<RefreshStateDocument>,
    worker: ShareWorker,
    work: Workload,
    followsOwn: boolean,
  ) {
    this.#followsOwn = followsOwn;
    this.#parts = parts;
    this.#lease = lease;
    this.#worker = worker;
    this.#work = work;
    this.#refreshState = lease.document;
  }

  /** Whether the batch is finished, so that the refresh position has advanced. */
  get isDone(): boolean {
    return this.#isDone;
  }

  /** The number of IDs that were summarised or put into shares so far. */
  get size(): number {
    return this.#work.taken;
  }

  get hasShares(): boolean {
    return this.#open.size > 0;
  }

  /** Estimates the remaining work: the IDs that wait in this batch, plus the unread records. */
  get remaining(): number {
    return this.#pending + this.#work.unread.count;
  }

  /** Estimates how many processes have worked on the shares, assuming that each is as fast as the leader. */
  get workers(): number {
    return Math.round(this.#shared.all / Math.max(SHARE, this.#shared.own));
  }

  get #pending(): number {
    const own = this.#work.pending + this.#returned.length;
    return this.#open.values().reduce((sum, { task }) => sum + task.ids.length, own);
  }

  /**
   * Summarises at most `limit` IDs, or waits briefly for other processes, and then saves the refresh state with a new fencing token. If
   * this process has lost the lease and the batch is not done, the caller must drop the batch.
   * @param mayDelay whether the caller will refresh again, and does not need to see the summaries before that
   * @param atEnd runs at the end of the batch, while no process writes summaries
   */
  async step(limit: number, mayDelay: boolean, atEnd: () => Promise<void>): Promise<Summarised[]> {
    const lease = this.#lease;
    const { cluster } = this.#parts;
    const { names } = cluster;
    const work = this.#work;
    this.#refreshState = lease.document;
    const { done, ids, isVisible, isDone } = await lease.during(async () => {
      const own = await this.#summarise(limit);
      await this.#collect();
      const isOver = work.isDone && !this.hasShares && this.#returned.length === 0;
      const isLastOfCall = own.done.reduce((room, { count }) => room - count, limit) < SHARE;
      const isDue = isOver || (isLastOfCall && (!mayDelay || performance.now() - this.#publishedAt > PUBLISH_EVERY_MS));
      // Refresh the summaries' index first, because a revision may be published only once searches see them. Blocks are already visible.
      if (isDue) {
        await cluster.makeVisible(names.traces);
        this.#publishedAt = performance.now();
      }
      if (isOver) {
        await work.commit();
        await atEnd();
      }
      return { ...own, isVisible: isDue, isDone: isOver };
    });
    const [oldest] = this.#open.values();
    const isKept = await lease.change({
      given: isDone ? this.#highestRevision : this.#revisions.given,
      pending: this.#pending,
      ...(isVisible && { revision: Math.min(this.#highestRevision, oldest?.task.revisions[0] ?? Infinity) }),
      ...(!this.hasShares && { offer: null }),
      ...(isDone && work.progress),
      ...(isDone && work.unread.count === 0 && { holder: null, unclean: false }),
    });
    this.#isDone = isKept && isDone;
    if (!isKept) {
      await repair(cluster, ids);
      await deleteShares(cluster, [...this.#open.keys()]);
    }
    return done;
  }

  /** The returned `ids` are those summarised under the leader's lease rather than under a share's lease. */
  async #summarise(limit: number): Promise<{ readonly done: Summarised[]; readonly ids: readonly string[] }> {
    const work = this.#work;
    if (!this.#isBegun) {
      await this.#begin();
    }
    if (!this.hasShares && this.#returned.length === 0) {
      if (work.size === 0) {
        await this.#fill();
      }
      if (work.size > STEP && limit >= SHARE && !(await this.#offer())) {
        return { done: [], ids: [] };
      }
    }
    const free = [...this.#open].filter(([, { isFree }]) => isFree).map(([id]) => id);
    if (limit < SHARE && this.#returned.length === 0) {
      await this.#takeBack(free.slice(0, 1));
    }
    if (this.#returned.length > 0) {
      // These writes are forced, because the process that had the share may still be writing.
      return this.#summariseOwn([this.#returned.splice(0, Math.min(limit, SHARE))], true);
    }
    if (!this.hasShares) {
      const first = work.take(Math.min(limit, SHARE));
      const second = work.take(Math.min(limit - first.length, SHARE));
      return this.#summariseOwn([first, second], false);
    }
    const done = await this.#worker.work(free, limit, work.records);
    this.#shared.own += done.reduce((sum, { count }) => sum + count, 0);
    // Other processes are still working on the last shares.
    for (let ms = POLL_MS; done.length === 0 && ms < MAX_WAIT_MS && this.hasShares; ms *= 2) {
      await delay(ms);
      await this.#collect();
    }
    return { done, ids: [] };
  }

  async #begin(): Promise<void> {
    const { cluster } = this.#parts;
    const { names } = cluster;
    const { offer, unclean, given } = this.#refreshState;
    // The previous leader may have left the shares of an unfinished batch.
    await deleteShares(cluster, offer ? shareIds(offer) : []);
    // After this index refresh, searches find every document up to the head of each shard. If no other process has appended or summarised
    // since the last batch, this process knows which of the other indices need one.
    const ofOthers = this.#followsOwn && !unclean && this.#work.isOwn ? [] : [names.network, names.state, names.traces];
    await cluster.refresh(names.records, ...ofOthers, ...(unclean ? [names.blocks] : []));
    await cluster.makeVisible(names.state, names.traces);
    this.#highestRevision = this.#revisions.given = unclean ? Math.max(given, await highestRevision(cluster)) : given;
    this.#isBegun = true;
  }

  /** Lets the workload find more IDs, and writes the documents of the blocks that the new records refer to. */
  async #fill(): Promise<void> {
    const { cluster } = this.#parts;
    const { names } = cluster;
    const blocks = await this.#work.fill();
    const revision = () => (this.#highestRevision = ++this.#revisions.given);
    await cluster.write(blockLines(names.blocks, blocks, { turn: this.#refreshState.turn, revision }), [names.blocks]);
    // Make the blocks visible now, because the state of a transaction that is in no block depends on the times of later blocks.
    await cluster.makeVisible(names.blocks);
    this.#world = null;
  }

  async #summariseOwn(parts: readonly string[][], force: boolean) {
    const revisions = this.#revisions;
    const before = revisions.given;
    const some = parts.filter((ids) => ids.length > 0);
    if (some.length === 0) {
      return { done: [], ids: [] };
    }
    this.#world ??= await readWorld(this.#parts, this.#work.network);
    const step = { ...this.#taskSettings(force), revisions, world: this.#world, inMemory: this.#work.records };
    const done = await Promise.all(some.map(async (ids) => summariseIds(this.#parts, ids, step)));
    this.#highestRevision = revisions.given > before ? revisions.given : this.#highestRevision;
    this.#work.add(done.flatMap(({ related }) => related));
    return { done, ids: some.flat() };
  }

  /**
   * Returns the settings with which this step's IDs are summarised. All processes use the leader's clock, because otherwise a process
   * could consider a trace unsettled that the leader considers settled.
   */
  #taskSettings(force = false): Omit<ShareTask, 'ids' | 'revisions'> {
    const { turn, unclean } = this.#refreshState;
    const { lengths, hasRepairs, network } = this.#work;
    return { turn, network, force: force || unclean || hasRepairs, lengths: [...lengths], now: this.#parts.now() };
  }

  /** Divides the workload's IDs into shares, and stores the shares for any process to claim. Returns false if the lease was lost. */
  async #offer(): Promise<boolean> {
    const settings = this.#taskSettings();
    const tasks: ShareTask[] = [];
    while (this.#work.size > 0) {
      const ids = this.#work.take(SHARE, { wholeBlocks: true });
      tasks.push({ ...settings, ids, revisions: [this.#revisions.given, (this.#revisions.given += ids.length)] });
    }
    const offer = { by: this.#lease.me, turn: settings.turn, count: tasks.length };
    // Other processes must find the peer heights that this process keeps in memory (database/ownWrites.ts).
    await this.#parts.cluster.refresh(this.#parts.cluster.names.state);
    // The offer is saved first, so that the next leader knows the shares and their revisions.
    if (!(await this.#lease.change({ offer, given: this.#revisions.given, pending: this.#pending }))) {
      return false;
    }
    const byId = new Map(shareIds(offer).map((id, n) => [id, tasks[n]!]));
    for (const [id, task] of byId) {
      this.#open.set(id, { task, isFree: true, turn: 0, since: 0 });
    }
    await writeShares(this.#parts.cluster, byId);
    return true;
  }

  /** Collects the outcomes of finished shares, and reclaims the shares whose leases have expired. */
  async #collect(): Promise<void> {
    const { cluster } = this.#parts;
    const asked = performance.now();
    const finished: string[] = [];
    const states = await readShares(cluster, [...this.#open.keys()]);
    const lost = new Set(this.#open.keys());
    for (const { id, holder, turn, outcome } of states) {
      const share = this.#open.get(id)!;
      if (turn !== share.turn) {
        Object.assign(share, { turn, since: performance.now(), isFree: holder === null });
      }
      if (outcome !== undefined) {
        finished.push(id);
        this.#open.delete(id);
        this.#shared.all += share.task.ids.length;
        this.#highestRevision = Math.max(this.#highestRevision, outcome.revision);
        this.#work.add(outcome.related);
        this.#returned.push(...outcome.left);
        cluster.noteWriteByOthers(cluster.names.traces);
      }
      if (outcome !== undefined || share.isFree || asked - share.since <= LEASE_MS) {
        lost.delete(id);
      }
    }
    await deleteShares(cluster, finished);
    await this.#takeBack([...lost]);
    if (this.#returned.length > 0) {
      await cluster.makeVisible(cluster.names.traces);
    }
  }

  /** Deletes the shares with these document IDs, and leaves their transactions to the leader. */
  async #takeBack(ids: readonly string[]): Promise<void> {
    const { cluster } = this.#parts;
    await deleteShares(cluster, ids);
    for (const id of ids) {
      const { task } = this.#open.get(id)!;
      this.#open.delete(id);
      this.#returned.push(...task.ids);
      this.#highestRevision = Math.max(this.#highestRevision, task.revisions[1]);
      cluster.noteWriteByOthers(cluster.names.traces);
    }
  }
}
