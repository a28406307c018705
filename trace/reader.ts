import type { BehaviourReader } from './behaviour/sums.ts';
import type { BlockDetails, BlockOverview } from './block.ts';
import { HEARTBEAT_PREFIX } from './checkpoints/heartbeats.ts';
import type { ChannelVerification } from './checkpoints/verificationMarks.ts';
import type { Contents } from './record/contents.ts';
import type { KeyReader } from './keys/keyReader.ts';
import type { StoredRecord } from './record/record.ts';
import type { Page, PartialCount, PartialPage, ThinSample, TraceKey, TraceQuery } from './search/traceQuery.ts';
import type { View } from './search/view.ts';
import type { SpanList } from './spans/span.ts';
import type { Activity, LoggedPeriod, LoggedQuery, StateCounts, Statistics, StatisticsQuery } from './statistics.ts';
import type { Certificate } from './topology/certificates.ts';
import type { NodeHistories } from './settings/nodeHistories.ts';
import type { Network } from './topology/network.ts';
import type { ChannelHistory, ChannelSummary, KnownChannel, LeaderTerm, NodeSummary } from './topology/summaries.ts';
import type { Trace, TraceSummary } from './trace.ts';
import type { Visibility } from './visibility.ts';
import type { Completeness } from './history/completeness.ts';
import type { Lag } from './lagSchema.ts';
import type { ProbeState } from './record/probe.ts';

export interface Changes {
  /** Pass it as `after` to get later changes. */
  readonly revision: number;
  readonly traces: readonly TraceSummary[];
  readonly blocks: readonly { readonly channel: string; readonly number: number }[];
}

/** The transactions whose summaries wait for a refresh. */
export interface Backlog {
  /** The count. It is an estimate until a change that affects many transactions has been examined, but is 0 only if nothing waits. */
  readonly transactions: number;
  /** When the store received the change that has waited longest (ISO 8601); null if nothing waits or the store cannot tell. */
  readonly oldestAt: string | null;
  /** The number of old waiting transactions, which are refreshed last, and the time of the newest. `oldestAt` ignores them. */
  readonly past?: { readonly transactions: number; readonly until: string };
}

export interface BacklogOptions {
  /** Set it if a recent value of `transactions` is enough, which is cheaper in Elasticsearch. */
  readonly isOnlyCount?: boolean;
  /** Estimates `transactions` without a search, so that Elasticsearch responds even while its search threads are busy. */
  readonly isRough?: boolean;
}

export interface TraceOptions {
  /** Skips the lookups of key-level policies and of the transactions that set a policy, which are most of the cost in Elasticsearch. */
  readonly withoutPolicyLookups?: boolean;
}

export interface FindOptions {
  readonly channel?: string;
  readonly limit?: number;
  readonly isWhole?: boolean;
}

/** Looks up single transactions. They are assembled from their records on request, so they are always up to date. */
export interface TraceLookup {
  /**
   * Returns at most `limit` (10) keys whose transaction ID equals or starts with `idOrPrefix` (4 or more characters). With `isWhole`, the
   * ID must be equal, which is faster.
   */
  find(idOrPrefix: string, options?: FindOptions): Promise<readonly TraceKey[]>;
  /**
   * Returns the trace, assembled from all its records, or null if there are none. If no record contains the requested full ID, but it
   * begins with exactly one shortened ID of the channel, returns the trace of that shortened ID. `txId` is then the requested ID, and
   * `txIdPrefix` the shortened one.
   */
  trace(key: TraceKey, options?: TraceOptions): Promise<Trace | null>;
  /** The records of the trace, sorted by time. */
  records(key: TraceKey): Promise<readonly StoredRecord[]>;
  /**
   * The spans of OpenTelemetry that belong to the transaction, whether the spans or the transaction arrived first. These are all spans of
   * the traces
   *
   * - that its client sent with it (`traceparent`), - in which a span names its ID, and its channel if it names one, - with the trace ID
   * that FTL derives (`traceIdOf`).
   *
   * They are claims of the applications, so they change no conclusion of the trace.
   */
  spans(key: TraceKey): Promise<SpanList>;
}

export interface ContentsChanges {
  /** Pass it to the next call. It stays valid across processes. It counts hidden contents too, so never show it to a user. */
  readonly cursor: string;
  /**
   * The lowest block whose contents were added or replaced since the given cursor, or null if there is none. It is 0 if anything may have
   * changed: without a cursor, with the cursor of another store, and whenever the store cannot tell. Retention is not reported. It
   * deletes contents in the order of their times, so the oldest contents that a caller knows show it.
   */
  readonly firstBlock: number | null;
}

/** Reads the contents of transactions. It does not check the right to see them, so routes must use `server/contents/` instead. */
export interface ContentsLookup {
  /**
   * The stored contents of at most 1,000 transactions, sorted by channel, block and position. A transaction that is in the ledger twice has
   * an entry for each copy. A limited reader returns only the contents of transactions that its organisations started.
   */
  contents(keys: readonly TraceKey[]): Promise<readonly Contents[]>;
  /** Whether any contents are stored that this visibility shows. A limited reader uses its own, narrowed to the given channels. */
  hasContents(visibility?: Visibility): Promise<boolean>;
  /** Whether a search may miss protobuf values, because an earlier release stored contents that `refresh` has not indexed again yet. */
  mayMissProtobuf(): Promise<boolean>;
  /** What any process has changed in a channel's contents. The cost depends on the changes, not on the size of the store. */
  contentsChanges(channel: string, cursor: string | null): Promise<ContentsChanges>;
}

export interface Outcome extends Pick<TraceSummary, 'code' | 'findings'> {
  readonly startedUs: number | null;
}

/** Searches and counts transactions, using their summaries. */
export interface TraceSearch {
  traces(query: TraceQuery): Promise<Page<TraceSummary>>;
  /** Counts the matching traces, up to `limit`. The query's sort order and paging are ignored. */
  countTraces(query: TraceQuery, limit: number): Promise<number>;
  /**
   * Like `traces` and `countTraces`, but they stop after examining about `maxExamined` transactions. A limited reader lacks both methods,
   * because the position of the stop would reveal how many transactions are hidden.
   */
  partialTraces?(query: TraceQuery, maxExamined: number): Promise<PartialPage<TraceSummary>>;
  partialCount?(query: TraceQuery, limit: number, maxExamined: number): Promise<PartialCount>;
  /** Returns a sample of at most `most` matches. Null if the store has no sample for this query, or counts its matches from sums. */
  thinSample?(query: TraceQuery, most: number): Promise<ThinSample<TraceSummary> | null>;
  /** The outcomes of transactions with a problem, newest first. Much faster than `traces`, but an unsettled transaction may repeat. */
  problemOutcomes?(limit: number): Promise<readonly Outcome[]>;
  /** Counts the traces of a time range by state, like `statistics`, but much faster. */
  countStates(query: Pick<TraceQuery, 'from' | 'to' | 'view'>): Promise<StateCounts>;
  /** Who took part in transactions, and what they called, as far as the view shows it. */
  activity(view?: View): Promise<Activity>;
  statistics(query: StatisticsQuery): Promise<Statistics>;
  /** The periods in which logs show transactions, ascending. Such transactions are recognised by their duration, which only logs give. */
  loggedPeriods(query: LoggedQuery): Promise<readonly LoggedPeriod[]>;
}

/** Blocks, nodes and channels. */
export interface NetworkReader {
  blocks(query: {
    readonly channel?: string;
    /**
     * The beginning of a block hash, data hash or commit hash in lower-case hex. A previous hash matches if no block is known by that hash.
     * A page may then be empty although more follow.
     */
    readonly hash?: string;
    /** How many blocks the page searches for `hash`. */
    readonly searched?: number;
    readonly limit?: number;
    readonly cursor?: string;
  }): Promise<Page<BlockOverview>>;
  block(channel: string, number: number): Promise<BlockDetails | null>;
  nodes(): Promise<readonly NodeSummary[]>;
  /** @param isOrderingNow returns only the current consensus terms, which is cheaper after many restarts */
  leaders(channel?: string, isOrderingNow?: boolean): Promise<readonly LeaderTerm[]>;
  channels(): Promise<readonly KnownChannel[]>;
  /** Also counts each channel's traces, which for a limited account takes a query for each channel. */
  channelSummaries(): Promise<readonly ChannelSummary[]>;
  /** Null if no configuration, chaincode definition or approval of the channel was collected. */
  channelHistory(channel: string): Promise<ChannelHistory | null>;
  /** The certificates found in blocks, sorted by expiry, earliest first. */
  certificates(): Promise<readonly Certificate[]>;
  /** The records with the field `encoded`: the channel's configurations and definitions, and the certificates of all channels. */
  encodedFacts(channel: string): Promise<readonly StoredRecord[]>;
}

/** The transactions in the blocks of a channel up to `lastBlock` that started before a time. */
export interface ChannelPast {
  readonly channel: string;
  readonly lastBlock: number;
  readonly beforeUs: number;
}

export interface ChangeOptions {
  /** The maximum number of traces to return. Default 500. */
  readonly limit?: number;
  /** The last revision to read. A trace that has changed again since is left out. */
  readonly upTo?: number;
  /** Traces to leave out. Changes of their blocks are still returned. */
  readonly without?: readonly ChannelPast[];
}

/** Which summaries and blocks have changed. */
export interface ChangeFeed {
  /** Returns the changes after `revision` (0 for all), oldest first. */
  changes(revision: number, options?: ChangeOptions): Promise<Changes>;
  /** The newest revision. */
  revision(): Promise<number>;
}

/** The queries that every user may make, including users with limited visibility. */
export interface TraceReader
  extends TraceLookup,
    KeyReader,
    ContentsLookup,
    TraceSearch,
    NetworkReader,
    ChangeFeed,
    BehaviourReader {
  /** The organisations and channels to which this reader is limited. Undefined if it shows everything. */
  readonly visibility?: Visibility;
}

/** A reader for a limited account. Its extra methods read the whole store, and remove what the account must not see. */
export interface LimitedReader extends TraceReader {
  readonly visibility: Visibility;
  /** Returns the collectors' heartbeats. Other checkpoints are not available, because they contain file names. */
  heartbeats(): Promise<Map<string, string>>;
  /** Returns the same as `readRetentionMark`. */
  retentionMark(): Promise<number>;
  probes(): Promise<ProbeState[]>;
  /** The releases and settings of the nodes of the account's organisations. */
  nodeHistories(): Promise<NodeHistories>;
  hasMasks(): Promise<boolean>;
  /** How far FTL is behind, without numbers of transactions and bytes; null while FTL keeps up. */
  lag(): Promise<Lag | null>;
  /** Since when the visible channels are complete; null if no blocks are missing. */
  completeness(): Promise<Completeness | null>;
  /** What verification has found in the visible channels. */
  verification(): Promise<ChannelVerification[]>;
}

/** A reader without limits. It also provides the evidence from which incidents are derived. */
export interface WholeReader extends TraceReader {
  /** Cheap enough to call every second. Writes nothing, so it also works on a read-only store. */
  backlog(options?: BacklogOptions): Promise<Backlog>;
  /** All checkpoints whose key starts with `prefix`. */
  checkpoints(prefix?: string): Promise<Map<string, string>>;
  /** The records about these blocks, by block number. Blocks without records are absent. */
  blockRecords(channel: string, numbers: readonly number[]): Promise<ReadonlyMap<number, readonly StoredRecord[]>>;
  /** The number of the first block at or after `time` (ISO 8601), give or take a few; null if there is none. */
  blockSince(channel: string, time: string): Promise<number | null>;
  /** The network's topology. Returns the same object until a new fact about the network arrives. */
  network(): Promise<Network>;
}

export type AnyReader = WholeReader | LimitedReader;

export const isLimited = (reader: AnyReader): reader is LimitedReader => reader.visibility !== undefined;

export const heartbeatsOf = (reader: AnyReader): Promise<Map<string, string>> =>
  isLimited(reader) ? reader.heartbeats() : reader.checkpoints(HEARTBEAT_PREFIX);
