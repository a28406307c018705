import { HISTORY_PREFIX, joinHistory, pendingOfCopies } from '../checkpoints/history.ts';
import type { ChangeFeed, Changes } from '../reader.ts';
import type { TraceSummary } from '../trace.ts';
import type { HistoryReader } from './readCompleteness.ts';

/** During a backfill, transactions older than this are not reported as changes. */
const NEWS_MS = 3_600_000;
/** Transactions younger than this may be evidence of a current fault. */
const RECENT_MS = 86_400_000;
/** Each channel adds a clause to a query. For further channels, backfilled traces are loaded and then filtered out. */
const MAX_CHANNELS = 100;

/** Reads a store's changes for one reader, without the changes that come from a backfill. */
export class BackfillFilter {
  readonly #store: HistoryReader & Pick<ChangeFeed, 'revision' | 'changes'>;
  readonly #now: () => number;
  readonly #withCopies: boolean;
  /** By channel, the highest block that was pending since the backfill began. */
  readonly #highest = new Map<string, number>();

  /**
   * @param withCopies whether a backfill lasts until all copies of its channel are read. Copies change summaries, but add none.
   */
  constructor(
    store: HistoryReader & Pick<ChangeFeed, 'revision' | 'changes'>,
    now: () => number = Date.now,
    { withCopies = false } = {},
  ) {
    this.#withCopies = withCopies;
    this.#store = store;
    this.#now = now;
  }

  /** Returns the changes after a revision that matter to live streams and metrics. `isFull` means that more may follow at once. */
  async news(after: number, limit: number): Promise<Changes & { readonly isFull: boolean }> {
    const changes = await this.#read(after, limit);
    if (changes.revision <= after) {
      return { ...changes, isFull: false };
    }
    await this.#notice(changes.traces, NEWS_MS);
    const news = {
      revision: changes.revision,
      isFull: changes.traces.length >= limit,
      traces: changes.traces.filter((one) => !(this.#highest.has(one.channel) && this.#isOlder(one, NEWS_MS))),
      blocks: changes.blocks.filter(({ channel, number }) => !this.#wasPending(channel, number)),
    };
    // End the filtering only at the newest revision, because later pages may still belong to the backfill.
    if ((await this.#isDone()) && changes.revision >= (await this.#store.revision())) {
      this.#highest.clear();
    }
    return news;
  }

  /** The changes after a revision, without the traces that can wait until `takeEnd` is true. The caller must then read the store again. */
  async recent(after: number, limit: number): Promise<Changes> {
    const changes = await this.#read(after, limit);
    await this.#notice(changes.traces, RECENT_MS);
    // Keep the last day of a channel that has been idle since, because it still shows the channel's state.
    const traces = changes.traces.filter(
      (one) => !(this.#isOlder(one, RECENT_MS) && this.#wasPending(one.channel, one.block!.number)),
    );
    return { ...changes, traces };
  }

  /** Whether changes may have been left out since `takeEnd` was last true. */
  get isFiltering(): boolean {
    return this.#highest.size > 0;
  }

  /** True once after each backfill. */
  async takeEnd(): Promise<boolean> {
    const isDone = await this.#isDone();
    if (isDone) {
      this.#highest.clear();
    }
    return isDone;
  }

  /** The store leaves out the known backfilled blocks, because loading them would add a large share to the cost of writing them. */
  async #read(after: number, limit: number): Promise<Changes> {
    const beforeUs = (this.#now() - RECENT_MS) * 1000;
    const past = Array.from(this.#highest, ([channel, lastBlock]) => ({ channel, lastBlock, beforeUs }));
    return this.#store.changes(after, { limit, without: past.slice(0, MAX_CHANNELS) });
  }

  #wasPending(channel: string, block: number): boolean {
    return block <= (this.#highest.get(channel) ?? -1);
  }

  #isOlder({ block, startedAt, endedAt }: TraceSummary, ms: number): boolean {
    return block !== null && Date.parse(endedAt ?? startedAt ?? '') < this.#now() - ms;
  }

  /** Does not query the store while only live transactions arrive. */
  async #notice(traces: readonly TraceSummary[], ms: number): Promise<void> {
    if (traces.some((one) => this.#isOlder(one, ms))) {
      await this.#readPending();
    }
  }

  async #isDone(): Promise<boolean> {
    return this.isFiltering && !(await this.#readPending()) && (await this.#store.backlog()).past === undefined;
  }

  /** Returns whether any block is pending. */
  async #readPending(): Promise<boolean> {
    const marks = await this.#store.checkpoints(HISTORY_PREFIX);
    const pending = joinHistory(marks, this.#now())
      .filter(({ progress }) => progress !== null)
      .map(({ channel, completeFrom }) => [channel, completeFrom.block - 1] as const)
      .concat(this.#withCopies ? pendingOfCopies(marks, this.#now()) : []);
    for (const [channel, block] of pending) {
      this.#highest.set(channel, Math.max(block, this.#highest.get(channel) ?? -1));
    }
    return pending.length > 0;
  }
}
