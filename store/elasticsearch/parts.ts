import type { KnownGaps } from '../core/keys/keyIndexRows.ts';
import { TraceStatistics } from '../core/statistics/traceStatistics.ts';
import { AppendCache } from './refresh/appendCache.ts';
import { DueSummaries } from './refresh/dueSummaries.ts';
import { Cluster } from './database/cluster.ts';
import type { Connection } from './database/connection.ts';
import { Facts } from './records/facts.ts';
import { indexNames } from './database/indices.ts';
import { ElasticsearchTraceSource } from './statistics/traceSource.ts';
import { SumIndex } from './sums/sumIndex.ts';

/** The connection, the clock and the caches that all operations of one open store share. */
export class Parts {
  /** Caches the blocks that are missing in each channel (core/keys/keyIndexRows.ts). */
  readonly knownGaps = new Map<string, KnownGaps>();
  readonly cluster: Cluster;
  readonly appendCache = new AppendCache();
  /** The checkpoint prefixes that this process has already read (checkpoints.ts). */
  readonly polledCheckpoints = new Set<string>();
  readonly dueSummaries: DueSummaries;
  readonly facts: Facts;
  readonly sumIndex: SumIndex;
  readonly source: ElasticsearchTraceSource;
  readonly statistics: TraceStatistics;

  readonly #clock: () => number;

  /** @param clock milliseconds since 1970 */
  constructor(connection: Connection, clock: () => number = Date.now) {
    this.#clock = clock;
    this.cluster = new Cluster(connection, indexNames(connection.prefix));
    this.dueSummaries = new DueSummaries(this.cluster);
    this.facts = new Facts(this.cluster);
    this.sumIndex = new SumIndex(this.cluster);
    this.source = new ElasticsearchTraceSource(this.cluster, this.sumIndex, () => this.now());
    this.statistics = new TraceStatistics(this.source);
  }

  /** Microseconds since 1970. */
  now(): number {
    return this.#clock() * 1000;
  }
}
