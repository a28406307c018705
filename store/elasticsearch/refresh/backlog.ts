import { approximateTime } from '#base/timestamps.ts';
import type { Backlog, BacklogOptions } from '#trace/reader.ts';
import { PRESENT_US } from '../../core/present.ts';
import { ignoreRefusal } from '../../errors.ts';
import { anyOf } from '../database/clause.ts';
import { bodyOf } from '../database/searchPages.ts';
import type { Cluster } from '../database/cluster.ts';
import type { RefreshStateDocument, StateDocument } from '../database/documents.ts';
import { headsOf, indexOf, isOnlyShard } from '../database/readShards.ts';
import { readRefreshState } from './refreshState.ts';
import { restOfRebuild } from '../migrations/rebuild.ts';
import { IS_READ_POSITION, readPositionOf } from '../records/evidence.ts';
import type { Parts } from '../parts.ts';
import { readRecentSince, type UnreadByAge, unreadByAge } from './oldRecords.ts';
import { type ShardPositions, UnreadRanges } from './unreadRanges.ts';

// Finds out how much work waits for refresh. Refresh uses this to decide whether to start a batch, and monitoring reports it as lag.

const MAX_SAMPLES = 1000;
/** The count is cached, because an import of earlier blocks asks for it many times a second, and it falls only at the end of a batch. */
const COUNT_VALID_MS = 400;

export interface PendingWork {
  /**
   * The number of unread records. If there are none, the number of stored invalidations plus the summaries that have expired or whose read
   * basis is outdated. 0 if refresh has nothing to do.
   */
  readonly count: number;
  readonly heads: ShardPositions;
  /** Milliseconds until the next summary changes without new records. Absent if none will, or if other work is pending. */
  readonly dueInMs?: number;
}

/** Finds out whether there is anything to summarise. */
export async function pendingWorkOf(parts: Parts, refreshState: RefreshStateDocument): Promise<PendingWork> {
  const { cluster } = parts;
  const { names } = cluster;
  const heads = await headsOf(cluster);
  const unread = new UnreadRanges(refreshState, heads).count;
  if (unread > 0 || refreshState.unclean) {
    return { count: Math.max(1, unread), heads };
  }
  await cluster.makeVisible(names.state, names.traces);
  const now = parts.now();
  const { invalidations, read } = await readTriggers(cluster);
  const { outdated, until } = await parts.dueSummaries.read(refreshState, read, now);
  const count = invalidations + outdated;
  return { count, heads, ...(count === 0 && until !== null && { dueInMs: Math.ceil((until - now) / 1000) }) };
}

/** Counts the stored invalidations and reads the read position in one search, because every process asks for them all the time. */
async function readTriggers(cluster: Cluster) {
  const isInvalidation = { term: { kind: 'mark' } };
  const body = bodyOf(anyOf([isInvalidation, IS_READ_POSITION]), {
    post_filter: IS_READ_POSITION,
    seq_no_primary_term: true,
    aggs: { invalidations: { filter: isInvalidation } },
  });
  const { hits, aggregations } = await cluster.search<StateDocument>(cluster.names.state, body, {
    request_cache: true,
  });
  const { doc_count: invalidations = 0 } = (aggregations['invalidations'] ?? {}) as { readonly doc_count?: number };
  return { invalidations, read: readPositionOf(hits.map(({ source }) => source)) };
}

/** Estimates the waiting transactions: the IDs in the unread records, or the IDs left in the leader's batch if those are more. */
const estimateOf = ({ idsPerRecord = 1, pending = 0 }: RefreshStateDocument, unread: UnreadRanges): number =>
  Math.max(Math.ceil(unread.count * idsPerRecord), pending);

/**
 * Estimates the backlog without reading records. Elasticsearch does not store when it received a record, so a record's waiting time counts
 * from the first call of `read` that saw its sequence number.
 */
export class BacklogReader {
  readonly #parts: Parts;
  #counted = { transactions: 0, at: -Infinity };
  /** The heads of the shards as earlier calls saw them, the oldest first. `at` is in milliseconds. */
  #samples: { readonly at: number; readonly heads: ShardPositions }[] = [];

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  async read({ isOnlyCount = false, isRough = false }: BacklogOptions = {}): Promise<Backlog> {
    if (isOnlyCount && performance.now() - this.#counted.at < COUNT_VALID_MS) {
      return { transactions: this.#counted.transactions, oldestAt: null };
    }
    const refreshState = await readRefreshState(this.#parts.cluster);
    if (refreshState === null) {
      return { transactions: 0, oldestAt: null };
    }
    if (isRough) {
      const unread = new UnreadRanges(refreshState, await headsOf(this.#parts.cluster));
      return { transactions: estimateOf(refreshState, unread), oldestAt: null };
    }
    const { count, heads } = await pendingWorkOf(this.#parts, refreshState);
    const unread = new UnreadRanges(refreshState, heads);
    const transactions = count === 0 ? 0 : Math.max(unread.count > 0 ? 1 : count, estimateOf(refreshState, unread));
    if (isOnlyCount) {
      this.#counted = { transactions, at: performance.now() };
      return { transactions, oldestAt: null };
    }
    const ages = await this.#agesOf(unread, heads);
    const firsts = [...unread.gaps].map(([shard, gaps]) => ({
      shard,
      first: ages.has(shard) ? ages.get(shard)!.first : gaps[0]![0] + 1,
    }));
    const isWaiting = (then: ShardPositions) =>
      firsts.some(({ shard, first }) => (then[shard] ?? -1) >= (first ?? Infinity));
    const samples = [...this.#samples.slice(0, MAX_SAMPLES), { at: this.#parts.now() / 1000, heads }];
    const since = samples.findIndex((sample) => isWaiting(sample.heads));
    this.#samples = since < 0 ? [] : samples.slice(since);
    const [oldest] = this.#samples;
    const until = Math.max(...ages.values().map((age) => age.until ?? -Infinity));
    const present = Math.ceil((transactions * ages.values().reduce((sum, age) => sum + age.present, 0)) / unread.count);
    // Summaries that are waiting for a rebuild count as old data, so they are not reported as lag.
    const rebuild = await restOfRebuild(this.#parts.cluster);
    const past = (until >= 0 ? Math.max(1, transactions - present) : 0) + rebuild.count;
    return {
      transactions: transactions + rebuild.count,
      oldestAt: oldest === undefined ? null : new Date(oldest.at).toISOString(),
      ...(past > 0 && {
        past: { transactions: past, until: new Date(Math.max(0, until, rebuild.until)).toISOString() },
      }),
    };
  }

  /** Divides the unread records of each shard into recent and old ones. The result is empty if all are known to be recent. */
  async #agesOf(unread: UnreadRanges, heads: ShardPositions): Promise<ReadonlyMap<string, UnreadByAge>> {
    const { cluster, appendCache } = this.#parts;
    const { network, records } = cluster.names;
    const shards = [...unread.gaps].filter(([shard]) => indexOf(shard) !== network);
    const yesterday = this.#parts.now() - PRESENT_US;
    const areRecent = shards.every(
      ([shard, gaps]) =>
        isOnlyShard(shard, heads) &&
        gaps.every(
          (gap) => appendCache.within(shard, gap)?.every(({ time }) => approximateTime(time) >= yesterday) === true,
        ),
    );
    const present = areRecent ? null : await readRecentSince(this.#parts);
    if (present === null) {
      return new Map();
    }
    // Monitoring credentials may lack the right to refresh an index. They then see the records a few seconds later.
    await cluster.refresh(records).catch(ignoreRefusal);
    return new Map(
      await Promise.all(
        shards.map(async ([shard, gaps]) => [shard, await unreadByAge(cluster, shard, gaps, present)] as const),
      ),
    );
  }
}
