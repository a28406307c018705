import { setImmediate } from 'node:timers/promises';
import { getOrMake } from '#base/getOrMake.ts';
import { inTurns } from '#base/inTurns.ts';
import { currentQuery, giveWay } from '#base/priority.ts';
import type { IncidentRow } from '#diagnosis/incidents/stored/incidentStore.ts';
import type { BehaviourSums, SummedPeriod } from '#trace/behaviour/sums.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { type Backend, storeOver } from '../core/answers.ts';
import { NETWORK_RULES } from '../core/listings/networkRules.ts';
import { retentionTime } from '../core/retention.ts';
import type { Rows } from '../core/rows.ts';
import { runInSteps, type Task } from '../core/task.ts';
import { TraceStatistics } from '../core/statistics/traceStatistics.ts';
import { StoreError } from '../errors.ts';
import type { JournalEntry, NewJournalEntry } from '../journal.ts';
import type {
  Activity,
  LoggedPeriod,
  LoggedQuery,
  StateCounts,
  Statistics,
  StatisticsQuery,
} from '#trace/statistics.ts';
import type {
  AppendResult,
  Backlog,
  ExportPage,
  RefreshOptions,
  RefreshResult,
  StoreInfo,
  TraceStore,
} from '../traceStore.ts';
import type { ChangeOptions, Changes, Outcome } from '#trace/reader.ts';
import type { Page, PartialCount, PartialPage, ThinSample, TraceQuery } from '#trace/search/traceQuery.ts';
import type { View } from '#trace/search/view.ts';
import { Appender } from './records/append.ts';
import { behaviourPeriods, behaviourSums } from './sums/readBehaviour.ts';
import { changesAfter } from './refresh/changes.ts';
import { prepareContents } from './contents/contents.ts';
import { indexContents } from './contents/segments.ts';
import { readCheckpoints } from './state/checkpoints.ts';
import { readCounter } from './database/counters.ts';
import { asStoreError, type Database } from './database/database.ts';
import { isOutdatedCopy, openDatabase, type StoreFileOptions } from './database/openDatabase.ts';
import { exportRecords } from './records/exportRecords.ts';
import { dropIncidents, incidentRows, incidentStamp, incidentVersions, saveIncidents } from './state/incidents.ts';
import { addToJournal, readJournal } from './state/journal.ts';
import { FollowedFile } from './database/followedFile.ts';
import { IdScan } from './search/idSearch.ts';
import { deleteLedgerIndexes } from './database/ledgerIndexFolder.ts';
import { indexEarlierProtobuf } from './contents/earlierProtobuf.ts';
import { continueBackfills } from './migrations/continueBackfills.ts';
import { enqueueMisdated } from './refresh/misdated.ts';
import { Parts } from './parts.ts';
import { readBacklog } from './refresh/backlog.ts';
import { dueInMs, refreshChunk, settleChunk } from './refresh/refresh.ts';
import { Retention } from './retention/retention.ts';
import { rowsOf } from './records/rows.ts';
import { SearchRun, type SearchRunOptions } from './search/searchTraces.ts';
import { SqliteTraceSource } from './statistics/traceSource.ts';
import { writeVersion } from './statistics/unsettledTimes.ts';
import { SumWriter } from './sums/sumWriter.ts';

/** A step of each kind of background work takes about as long as refreshing this many traces. */
const TRACES_PER_STEP = { backfills: 100, contents: 500, sums: 100 };
/** A search stops counting at its limit. For higher limits than this, the stored sums are faster. */
const MAX_SEARCHED_COUNT = 50_000;
/** This many search steps cost about as much as reading the sums of several years. */
const STEPS_BEFORE_SUMS = 4;

export interface SqliteStoreOptions extends StoreFileOptions {
  /** Called after the file was replaced and the new one was opened. The new file may lack earlier records. */
  readonly onReopened?: () => void;
}

/**
 * A store in one SQLite file. `:memory:` keeps it in memory. The parent folder is created if necessary. Several processes can use one file
 * at the same time. Readers never wait for the writer, and writers wait for each other up to the busy timeout.
 *
 * Rejects with `StoreError`: `not_a_store`, `newer_version`, `cannot_open`, `read_only`, `busy`, `disk_full`, `corrupt`.
 */
export async function openSqliteStore(path: string, options?: SqliteStoreOptions): Promise<TraceStore> {
  const backend = new SqliteBackend(path, options);
  const store = storeOver(backend);
  const channels = store.channels.bind(store);
  // These results are cached, because one request reads them several times, especially for a limited account.
  return Object.assign(store, {
    nodes: backend.untilWritten(store.nodes.bind(store)),
    channels: backend.untilWritten(() => backend.prepareTotals().then(channels)),
    certificates: backend.untilWritten(store.certificates.bind(store)),
  });
}

/** The objects that are recreated when the file is replaced. */
interface OfDatabase {
  readonly parts: Parts;
  readonly appender: Appender;
  readonly source: SqliteTraceSource;
  readonly statistics: TraceStatistics;
  readonly sums: SumWriter;
}

class SqliteBackend implements Backend {
  readonly #file: FollowedFile;
  readonly #clock: (() => number) | undefined;
  /** The database in which each long query made its first search. */
  readonly #searched = new WeakMap<object, Database>();
  #made: OfDatabase | null = null;
  #hasEnqueuedMisdated = false;
  #counting: Promise<unknown> | null = null;

  constructor(path: string, options: SqliteStoreOptions = {}) {
    const { clock, onReopened = () => {} } = options;
    this.#clock = clock;
    this.#file = new FollowedFile({
      open: () => openDatabase(path, options),
      isOutdatedCopy,
      onReopened,
      onGone: () => deleteLedgerIndexes(this.#file.path),
    });
  }

  /** The parts for the current database. @throws StoreError `gone`, `closed` */
  get #current(): OfDatabase {
    const { db } = this.#file;
    if (this.#made?.parts.db !== db) {
      const parts = new Parts(db, this.#clock);
      const source = new SqliteTraceSource(parts, (work) => this.#do(() => db.read(work)));
      const statistics = new TraceStatistics(source);
      this.#made = { parts, appender: new Appender(parts), source, statistics, sums: new SumWriter(parts) };
    }
    return this.#made;
  }

  get #parts(): Parts {
    return this.#current.parts;
  }

  /** Reuses an answer until this or another connection writes. */
  untilWritten<T>(read: () => Promise<T>): () => Promise<T> {
    let last: { readonly parts: Parts; readonly version: string; readonly answer: T } | undefined;
    return async () => {
      const parts = this.#do(() => this.#parts);
      const version = this.#do(() => writeVersion(parts.db));
      if (last?.parts !== parts || last.version !== version) {
        last = { parts, version, answer: await read() };
      }
      return last.answer;
    };
  }

  /** Lets other work run while `TotalsScan` counts the traces. Waits only for the first count, because the verdict also calls this. */
  async prepareTotals(): Promise<void> {
    const { counts } = this.#do(() => this.#parts);
    // Errors are ignored here, because the query itself reports store failures.
    this.#counting ??= this.#repeat(Infinity, () => !counts.isComplete() && counts.scan.step())
      .catch(() => {})
      .finally(() => (this.#counting = null));
    if (!counts.scan.isReused) {
      await this.#counting;
    }
  }

  async append(records: readonly StoredRecord[], checkpoints?: ReadonlyMap<string, string>): Promise<AppendResult> {
    const hasContents = records.some(({ record }) => record.ftl.contents);
    const contents = hasContents ? await inTurns(prepareContents(records)) : undefined;
    return this.#do((wasReopened) => {
      // The first write after a replacement fails on purpose, because the writer may have to send earlier records again.
      if (wasReopened) {
        throw new StoreError('gone', 'Another store has replaced the previous one.');
      }
      const result = this.#current.appender.append(records, checkpoints, contents);
      this.#file.confirm();
      return result;
    });
  }

  async checkpoints(prefix = ''): Promise<Map<string, string>> {
    return this.#do(() => readCheckpoints(this.#parts.db, prefix));
  }

  /** Refreshes in chunks of 500 traces with short transactions, so that other work can run in between. */
  async refresh({ limit = Infinity, quietMs = 0, isBulk }: RefreshOptions = {}): Promise<RefreshResult> {
    if (!this.#hasEnqueuedMisdated) {
      this.#do(() => enqueueMisdated(this.#parts));
      this.#hasEnqueuedMisdated = true;
    }
    // Settle traces first, because settling may enqueue them again: their state depends on the read position.
    if (limit > 0) {
      while (this.#do(() => settleChunk(this.#parts)) > 0) {
        await setImmediate();
      }
    }
    const isBackfilling = await this.#repeat(limit / TRACES_PER_STEP.backfills, () => continueBackfills(this.#parts));
    let refreshed = 0;
    let remaining: number;
    for (;;) {
      const chunk = this.#do(() => refreshChunk(this.#parts, limit - refreshed, quietMs, isBulk));
      refreshed += chunk.refreshed;
      ({ remaining } = chunk);
      if (remaining === 0 || refreshed >= limit || this.#parts.db.readOnly) {
        break;
      }
      await setImmediate();
    }
    const isIndexing = await this.#repeat(limit / TRACES_PER_STEP.contents, () => this.#indexContents());
    const isSumming =
      this.#do(() => this.#current.sums.isDueAfter(refreshed, remaining, quietMs > 0)) &&
      (await this.#repeat(limit / TRACES_PER_STEP.sums, () => this.#current.sums.step()));
    const due = isBackfilling || isIndexing || isSumming ? 0 : this.#do(() => dueInMs(this.#parts, quietMs));
    return { refreshed, remaining, ...(due !== null && { dueInMs: due }) };
  }

  async #indexContents(): Promise<boolean> {
    try {
      return indexEarlierProtobuf(this.#parts.db) || (await inTurns(indexContents(this.#parts.db)));
    } catch (error) {
      throw asStoreError(error, this.#file.path);
    }
  }

  /** Runs `step` at most `times` times, and lets other work run in between. Like `step`, returns whether more steps are due. */
  async #repeat(times: number, step: () => boolean | Promise<boolean>): Promise<boolean> {
    for (let left = times; left > 0; left--) {
      const hasMore = this.#do(step);
      if (!(hasMore instanceof Promise ? await hasMore : hasMore)) {
        return false;
      }
      await setImmediate();
    }
    return times > 0;
  }

  async backlog(): Promise<Backlog> {
    return this.#read(() => readBacklog(this.#parts));
  }

  async ask<T>(rule: (rows: Rows) => Task<T>): Promise<T> {
    const rows = {} as Rows;
    return runInSteps(rule(rows), (read) =>
      this.#read(() => {
        // Replace `rows` at each step, because its caches are valid for one snapshot only.
        Object.assign(rows, rowsOf(this.#parts));
        return read();
      }),
    );
  }

  async traces(query: TraceQuery): Promise<Page<TraceSummary>> {
    const run = await this.#search(query);
    return this.#read(() => run.result());
  }

  async countTraces({ cursor: _cursor, sort: _sort, ...query }: TraceQuery, limit: number): Promise<number> {
    const isLong = limit > MAX_SEARCHED_COUNT && this.#do(() => this.#parts.counts.isComplete());
    const summed = isLong ? await this.#do(() => this.#current).source.countTraces(query) : null;
    return summed === null ? (await this.#search(query, { count: limit })).count() : Math.min(summed, limit);
  }

  async partialTraces(query: TraceQuery, maxExamined: number): Promise<PartialPage<TraceSummary>> {
    const run = await this.#search(query, { maxExamined });
    return this.#read(() => run.result());
  }

  async partialCount(
    { cursor: _cursor, sort: _sort, ...query }: TraceQuery,
    limit: number,
    maxExamined: number,
  ): Promise<PartialCount> {
    const run = await this.#search(query, { count: limit, maxExamined });
    return { count: run.count(), isStopped: run.isStopped };
  }

  /** A query that reads page after page must not continue in a store that has replaced this one, because it would seem to be complete. */
  #databaseOfQuery(): Database {
    const [{ db }, query] = [this.#file, currentQuery()];
    if (query !== null && getOrMake(this.#searched, query, () => db) !== db) {
      throw new StoreError('gone', 'Another store has replaced the previous one.');
    }
    return db;
  }

  /** Returns the search after its last step. */
  async #search(query: TraceQuery, options: SearchRunOptions = {}): Promise<SearchRun> {
    const db = this.#do(() => this.#databaseOfQuery());
    const scan = options.maxExamined === undefined ? new IdScan(db, query) : null;
    while (this.#read(() => scan?.step() === true)) {
      await giveWay();
    }
    const begin = (asked: TraceQuery) =>
      this.#read(() => new SearchRun(this.#parts, asked, { ...options, ids: scan?.result ?? null }));
    let run = begin(query);
    for (let steps = 1; this.#read(() => run.step()); steps++) {
      await giveWay();
      const narrower =
        steps === STEPS_BEFORE_SUMS ? await this.#do(() => this.#current).source.withinTimed(query) : null;
      run = narrower === null ? run : begin(narrower);
    }
    return run;
  }

  async thinSample(query: TraceQuery, most: number): Promise<ThinSample<TraceSummary> | null> {
    return this.#do(() => this.#current).source.thinSample(query, most);
  }

  async problemOutcomes(limit: number): Promise<readonly Outcome[]> {
    return this.#do(() => this.#current).source.problemOutcomes(limit);
  }

  async countStates(query: Pick<TraceQuery, 'from' | 'to' | 'view'>): Promise<StateCounts> {
    return this.#do(() => this.#current).statistics.countStates(query);
  }

  async loggedPeriods(query: LoggedQuery): Promise<readonly LoggedPeriod[]> {
    return this.#do(() => this.#current).statistics.loggedPeriods(query);
  }

  async activity(view?: View): Promise<Activity> {
    return this.#do(() => this.#current).statistics.activity(view);
  }

  async statistics(query: StatisticsQuery): Promise<Statistics> {
    return this.#do(() => this.#current).statistics.statistics(query);
  }

  async behaviourPeriods(): Promise<readonly SummedPeriod[]> {
    return this.#read(() => behaviourPeriods(this.#parts));
  }

  async behaviourSums(period: SummedPeriod, withValues: boolean, view?: View): Promise<BehaviourSums | null> {
    return this.#read(() => behaviourSums(this.#parts, period, withValues, view));
  }

  async changes(revision: number, options: ChangeOptions = {}): Promise<Changes> {
    return this.#read(() => changesAfter(this.#parts, revision, options));
  }

  async revision(): Promise<number> {
    return this.#do(() => readCounter(this.#parts.db, 'revision'));
  }

  async exportRecords(after: string | null, options: { readonly limit?: number } = {}): Promise<ExportPage> {
    return this.#read(() => exportRecords(this.#parts, after, options.limit));
  }

  async addToJournal(entry: NewJournalEntry, after?: number): Promise<JournalEntry | null> {
    return this.#do(() => {
      const added = addToJournal(this.#parts.db, entry, after);
      this.#file.confirm();
      return added;
    });
  }

  async journal(after: number, options: { readonly limit?: number } = {}): Promise<readonly JournalEntry[]> {
    return this.#do(() => readJournal(this.#parts.db, after, options.limit));
  }

  async incidentStamp(): Promise<string> {
    return this.#do(() => incidentStamp(this.#parts.db));
  }

  async incidentVersions(): Promise<ReadonlyMap<string, number>> {
    return this.#do(() => incidentVersions(this.#parts.db));
  }

  async incidentRows(ids: readonly string[]): Promise<readonly IncidentRow[]> {
    return this.#do(() => incidentRows(this.#parts.db, ids));
  }

  async saveIncidents(rows: readonly IncidentRow[]): Promise<void> {
    this.#do(() => {
      saveIncidents(this.#parts.db, rows);
      this.#file.confirm();
    });
  }

  async dropBefore(time: string, sumsTime?: string): Promise<{ readonly records: number; readonly traces: number }> {
    // Retention needs complete indexes, both to find old rows quickly and to delete all entries of a transaction.
    await this.#repeat(Infinity, () => continueBackfills(this.#parts));
    const sums =
      sumsTime === undefined ? null : { since: retentionTime(sumsTime), nodes: await this.ask(NETWORK_RULES.nodes) };
    const dropped = await this.#drop(this.#do(() => new Retention(this.#parts, time).keeping(sums)));
    this.#do(() => dropIncidents(this.#parts.db, time));
    return dropped;
  }

  async dropContentsBefore(time: string): Promise<number> {
    return (await this.#drop(this.#do(() => Retention.ofContents(this.#parts, time)))).records;
  }

  async #drop(retention: Retention): Promise<{ readonly records: number; readonly traces: number }> {
    while (this.#do(() => retention.step())) {
      await setImmediate();
    }
    return { records: retention.records, traces: retention.traces };
  }

  async info(): Promise<StoreInfo> {
    await this.prepareTotals();
    return this.#read(() => {
      const { db } = this.#parts;
      return {
        kind: 'sqlite',
        location: db.path,
        schemaVersion: db.number('PRAGMA user_version'),
        records: readCounter(db, 'records'),
        traces: this.#parts.counts.total(),
        bytes: db.bytes(),
      };
    });
  }

  async close(): Promise<void> {
    this.#file.close();
  }

  /** Runs several reads on one snapshot. */
  #read<T>(work: () => T): T {
    return this.#do(() => this.#parts.db.read(work));
  }

  /** Reopens the file if it was replaced, runs `work`, and converts any error to a `StoreError`. */
  #do<T>(work: (wasReopened: boolean) => T): T {
    try {
      return work(this.#file.follow());
    } catch (error) {
      throw asStoreError(error, this.#file.path);
    }
  }
}
