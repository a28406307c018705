import type { Backlog } from '../traceStore.ts';
import { readFollower } from './changes.ts';
import { markTotal, outdatedMark } from './concerned.ts';
import type { FollowerDocument } from './documents.ts';
import { headsOf } from './feed.ts';
import type { Parts } from './parts.ts';
import { type Positions, Unread } from './unread.ts';

const MAX_SAMPLES = 1000;

export interface Waiting {
  /** Number of unread records, or else of marks, or else of expired and outdated summaries. It is 0 only if nothing waits. */
  readonly count: number;
  readonly heads: Positions;
  /** Milliseconds until the next summary changes without new records. Absent if none will, or if something else waits. */
  readonly dueInMs?: number;
}

/** Finds out whether there is anything to summarise. */
export async function waitingOf(parts: Parts, follower: FollowerDocument): Promise<Waiting> {
  const { cluster } = parts;
  const { names } = cluster;
  const heads = await headsOf(cluster);
  const unread = new Unread(follower, heads).count;
  if (unread > 0 || follower.unclean) {
    return { count: Math.max(1, unread), heads };
  }
  await cluster.show(names.state, names.traces);
  const now = parts.now();
  const aggs = { over: { filter: { range: { until: { lte: now } } } }, next: { min: { field: 'until' } } };
  const [marks, open] = await cluster.searches([
    { index: names.state, body: { size: 0, track_total_hits: true, query: { term: { kind: 'mark' } } } },
    { index: names.traces, body: { size: 0, track_total_hits: false, query: { exists: { field: 'until' } }, aggs } },
  ]);
  const { over, next } = (open?.aggregations ?? {}) as {
    readonly over?: { readonly doc_count: number };
    readonly next?: { readonly value: number | null };
  };
  const until = next?.value ?? null;
  const outdated = await markTotal(cluster, await outdatedMark(cluster, now));
  const count = (marks?.total ?? 0) + (over?.doc_count ?? 0) + outdated;
  return { count, heads, ...(count === 0 && until !== null && { dueInMs: Math.ceil((until - now) / 1000) }) };
}

/**
 * Estimates the backlog without reading records. Elasticsearch does not store when it received a record, so its age counts from the first
 * call that saw its sequence number.
 */
export class BacklogReader {
  readonly #parts: Parts;
  #samples: { readonly at: number; readonly heads: Positions }[] = [];

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  async read(): Promise<Backlog> {
    const follower = await readFollower(this.#parts.cluster);
    if (follower === null) {
      return { transactions: 0, oldestAt: null };
    }
    const { count, heads } = await waitingOf(this.#parts, follower);
    const unread = new Unread(follower, heads).count;
    const isWaiting = (then: Positions) =>
      new Unread(follower, Object.fromEntries(Object.keys(heads).map((shard) => [shard, then[shard] ?? -1]))).count > 0;
    const samples = [...this.#samples.slice(0, MAX_SAMPLES), { at: this.#parts.now() / 1000, heads }];
    const first = samples.findIndex((sample) => isWaiting(sample.heads));
    this.#samples = first < 0 ? [] : samples.slice(first);
    const [oldest] = this.#samples;
    const { idsPerRecord = 1, pending = 0 } = follower;
    const estimate = unread > 0 ? Math.ceil(unread * idsPerRecord) : count;
    return {
      transactions: count === 0 ? 0 : Math.max(1, estimate, pending),
      oldestAt: oldest === undefined ? null : new Date(oldest.at).toISOString(),
    };
  }
}
