import { formatTime, LATEST_TIME } from '#base/timestamps.ts';
import type { Outcome } from '#trace/reader.ts';
import type { ThinSample, TraceConditions, TraceQuery } from '#trace/search/traceQuery.ts';
import type { StateCounts, StatisticsQuery } from '#trace/statistics.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { conditionOf } from '../../core/searchQuery.ts';
import { rangeOf, type TimeRange } from '../../core/statistics/slices.ts';
import { increase, recordOf } from '../../core/statistics/traceCounts.ts';
import type { Ends, SelectedTraces, Selection, TraceSource } from '../../core/statistics/traceSource.ts';
import { type InSnapshot, runInSteps, STEP, type Task } from '../../core/task.ts';
import { eachReread, readExpired } from '../expired/readExpired.ts';
import { readOutcomes } from '../outcomes.ts';
import type { Parts } from '../parts.ts';
import { BY_START } from '../sums/pieces.ts';
import { isOfSample, sampleMatches } from './sampleMatches.ts';
import { readSamples } from './readSample.ts';
import { SelectedSums, selectsAll } from './selectedSums.ts';
import { summedSearch } from './summedSearch.ts';
import { UnsettledTimes, writeVersion } from './unsettledTimes.ts';
import { KeptFigures } from './keptFigures.ts';

/** Loads the figures of statistics from stored sums, in short steps that don't hold up other requests. */
export class SqliteTraceSource implements TraceSource {
  readonly #parts: Parts;
  readonly #read: InSnapshot;
  readonly #step: number;
  readonly #unsettled: UnsettledTimes;
  readonly #kept: KeptFigures;

  /** @param step maximum number of traces in a step */
  constructor(parts: Parts, read: InSnapshot, step = STEP) {
    this.#parts = parts;
    this.#read = read;
    this.#step = step;
    this.#unsettled = new UnsettledTimes(parts.db);
    this.#kept = new KeptFigures(parts, this.#unsettled);
  }

  async version(): Promise<string> {
    const { db } = this.#parts;
    const sql = 'SELECT min(until) FROM unsettled WHERE until > ?';
    return this.#read(() => `${writeVersion(db)} ${db.number(sql, this.#parts.now())}`);
  }

  async select(selection: Selection): Promise<SelectedTraces> {
    const sums = this.#sumsOf(selection);
    return {
      ends: async (range) =>
        selectsAll(selection) ? this.#read(() => this.#endsOfAll(range)) : this.#run(sums.ends(range)),
      expired: async (range) => this.#run(readExpired(this.#parts, selection, sums, range)),
      eachReread: async (range, use) => this.#run(eachReread(this.#parts, sums, range, use)),
      within: async (buckets) => ({
        counts: async () => this.#run(sums.counts(buckets)),
        countTimed: async () => this.#run(sums.countTimed(buckets.range)),
        timedEnds: async () => this.#run(sums.timedEnds(buckets)),
        samples: async (size) =>
          this.#run(readSamples(this.#parts, this.#kept, buckets, { selection, size, step: this.#step })),
        activity: async () => this.#run(sums.activity(buckets.range)),
      }),
    };
  }

  async countStates(query: Pick<StatisticsQuery, 'from' | 'to' | 'view'>): Promise<StateCounts> {
    const states = new Map<string, number>();
    for (const [{ state }, { count }] of await this.#run(this.#sumsOf(query).kinds(rangeOf(query)))) {
      increase(states, state, count);
    }
    return recordOf(states);
  }

  /** The number of a search's matches; null if sums do not tell its conditions apart. */
  async countTraces(query: TraceConditions): Promise<number | null> {
    const summed = summedSearch(query);
    if (summed === null) {
      return null;
    }
    const kinds = await this.#run(this.#sumsOf(summed.selection).kinds(rangeOf(query), summed.needsDuration));
    return kinds.filter(([kind]) => summed.matches(kind)).reduce((sum, [, { count }]) => sum + count, 0);
  }

  /**
   * The same search by duration, without the time before and after all traces that have one, such as years of blocks without logs. Null
   * for other searches, and if sums do not tell.
   */
  async withinTimed(query: TraceQuery): Promise<TraceQuery | null> {
    if (
      (query.minDurationUs ?? query.maxDurationUs) === undefined ||
      !this.#read(() => this.#parts.counts.isComplete())
    ) {
      return null;
    }
    const ends = await this.#run(this.#sumsOf({}).timedSpan(rangeOf(query)));
    if (ends === null) {
      return { ...query, among: [] };
    }
    // No time range includes the latest time.
    return ends.last >= LATEST_TIME ? null : { ...query, from: formatTime(ends.first), to: formatTime(ends.last + 1) };
  }

  async problemOutcomes(limit: number): Promise<Outcome[]> {
    return this.#run(readOutcomes(this.#parts, conditionOf({ hasProblem: true }), limit));
  }

  async thinSample(query: TraceConditions, most: number): Promise<ThinSample<TraceSummary> | null> {
    const condition = conditionOf(query);
    return summedSearch(query) === null && isOfSample(condition) && this.#read(() => this.#parts.counts.isComplete())
      ? this.#run(sampleMatches(this.#parts, condition, rangeOf(query), most))
      : null;
  }

  #sumsOf(selection: Selection): SelectedSums {
    return new SelectedSums(this.#parts, selection, this.#unsettled, this.#kept, this.#step);
  }

  #endsOfAll({ from, to }: TimeRange): Ends | null {
    const [first, last] = ['ASC', 'DESC'].map(
      (order) => this.#parts.db.get(`SELECT started FROM ${BY_START} ORDER BY started ${order} LIMIT 1`, from, to)?.[0],
    );
    return first === undefined ? null : ({ first, last } as Ends);
  }

  async #run<Result>(task: Task<Result>): Promise<Result> {
    return runInSteps(task, this.#read, this.#step);
  }
}
