import { setImmediate } from 'node:timers/promises';
import type { StateCounts, StatisticsQuery } from '#trace/statistics.ts';
import { conditionOf } from '../../core/searchQuery.ts';
import { bucketAt, type Interval, rangeOf, type Slice, type TimeRange } from '../../core/statistics/slices.ts';
import { increase, recordOf } from '../../core/statistics/traceCounts.ts';
import type { SelectedTraces, Selection, TraceSource } from '../../core/statistics/traceSource.ts';
import type { Parts } from '../parts.ts';
import type { Sql } from '../shapeSql.ts';
import { NOT_UNSETTLED } from '../unsettled.ts';
import { ChangedTimes } from './changedTimes.ts';
import { type Loading, SliceLoader } from './sliceLoader.ts';

/** Traces that are counted in a step, which takes some 10 ms. */
const STEP = 20_000;
/** How long other work on a trace takes, compared with counting it. */
const COST = { interval: 0.25, sample: 10, activity: 2 };
const COLUMNS = 'started, tie, duration, shape, edges, data';
const IN_RANGE = 'started >= ? AND started < ?';

/** Runs reads on one snapshot. */
type Read = <T>(work: () => T) => T;

/** SQL that selects the keys of some shapes. */
interface ShapeKeys extends Sql {
  readonly isAll: boolean;
}

/** Loads the figures of statistics in short steps, so that millions of traces don't hold up other requests. */
export class SqliteTraceSource implements TraceSource {
  readonly concurrency = 1;
  readonly #parts: Parts;
  readonly #read: Read;
  readonly #step: number;
  readonly #loader: SliceLoader;
  readonly #changes: ChangedTimes;
  /** Since others had their turn, in traces. */
  #work = 0;

  /** @param step maximum number of traces in a step */
  constructor(parts: Parts, read: Read, step = STEP) {
    this.#parts = parts;
    this.#read = read;
    this.#step = step;
    this.#loader = new SliceLoader(parts);
    this.#changes = new ChangedTimes(parts.db);
  }

  async version(): Promise<string> {
    const { db } = this.#parts;
    const sql = 'SELECT min(until) FROM unsettled WHERE until > ?';
    return this.#read(() => `${this.#changes.version()} ${db.number(sql, this.#parts.now())}`);
  }

  async select(selection: Selection): Promise<SelectedTraces> {
    const shapes = await this.#shapesOf(selection);
    const load = async <Figures>({ intervals }: Slice, loading: Loading<Figures>, cost: number) => {
      for (const interval of intervals) {
        this.#read(() => loading.add(this.#rowsOf(shapes, interval), interval));
        await this.#worked(interval.traces * cost);
      }
      return loading.result();
    };
    const loader = this.#loader;
    return {
      outermost: async (range, order) => this.#read(() => this.#outermost(shapes, range, order)),
      intervals: async (range, bucketUs) => this.#intervals(range, bucketUs),
      counts: async (slice, bucketUs) => load(slice, loader.counts(bucketUs), 1),
      sample: async (slice, size) => load(slice, loader.sample(size), COST.interval + COST.sample / size.every),
      activity: async (slice) => load(slice, loader.activity(selection.view), COST.activity),
    };
  }

  /** Reads only a range of the index for each shape. Shapes are far fewer than traces. */
  async countStates(query: Pick<StatisticsQuery, 'from' | 'to' | 'view'>): Promise<StateCounts> {
    const { from, to } = rangeOf(query);
    const { sql, values } = await this.#shapesOf(query);
    const { db, shapes } = this.#parts;
    const ofShape = `SELECT count(*) FROM summary INDEXED BY summary_shape WHERE summary.shape = chosen.key AND ${IN_RANGE}`;
    const unsettled = (sign: string, rows: string) =>
      db.all(
        `SELECT shape, ${sign}count(*) FROM ${rows} AND ${IN_RANGE} AND +shape IN (${sql}) GROUP BY shape`,
        this.#parts.now(),
        from,
        to,
        ...values,
      );
    return this.#read(() => {
      const states = new Map<string, number>();
      for (const [key, count] of [
        ...db.all(`SELECT key, (${ofShape}) FROM (${sql}) AS chosen`, from, to, ...values),
        // These traces were counted with their later state. Replace it with the current one.
        ...unsettled('-', 'summary NOT INDEXED WHERE tx IN (SELECT tx FROM unsettled WHERE until > ?)'),
        ...unsettled('', 'unsettled WHERE until > ?'),
      ] as [number, number][]) {
        if (count !== 0) {
          increase(states, shapes.shape(key).state, count);
        }
      }
      return recordOf(states);
    });
  }

  async #shapesOf({ channel, view }: Selection): Promise<ShapeKeys> {
    if (channel === undefined && view === undefined) {
      return { sql: 'SELECT key FROM shape', values: [], isAll: true };
    }
    const set = this.#parts.shapeSets.of(
      conditionOf({ ...(channel !== undefined && { channel }), ...(view && { view }) }),
    );
    while (this.#read(() => set.step())) {
      await setImmediate();
    }
    return { ...this.#read(() => set.select()), isAll: false };
  }

  /** The summaries that hold now (unsettled.ts). */
  #rowsOf({ sql, values, isAll }: ShapeKeys, { from, to }: TimeRange): Sql {
    const where = isAll ? IN_RANGE : `${IN_RANGE} AND +shape IN (${sql})`;
    const own = [from, to, ...(isAll ? [] : values)];
    const settled = `SELECT ${COLUMNS} FROM summary INDEXED BY summary_started WHERE ${where}`;
    const now = this.#parts.now();
    const others = `SELECT ${COLUMNS} FROM unsettled WHERE ${where} AND until > ?`;
    return this.#changes.revisionIn({ from, to }) === null
      ? { sql: `(${settled} AND ${NOT_UNSETTLED} UNION ALL ${others})`, values: [...own, now, ...own, now] }
      : { sql: `(${settled})`, values: own };
  }

  #outermost({ sql, values, isAll }: ShapeKeys, { from, to }: TimeRange, order: 'asc' | 'desc'): number | null {
    const time = `${IN_RANGE} ORDER BY started ${order} LIMIT 1`;
    // For a channel or a view, reads one end of the index per shape, because it may have only a few traces among millions.
    const found = isAll
      ? this.#parts.db.get(`SELECT started FROM summary INDEXED BY summary_started WHERE ${time}`, from, to)
      : this.#parts.db.get(
          `SELECT ${order === 'asc' ? 'min' : 'max'}((
             SELECT started FROM summary INDEXED BY summary_shape WHERE summary.shape = chosen.key AND ${time}
           )) FROM (${sql}) AS chosen`,
          from,
          to,
          ...values,
        );
    return (found?.[0] ?? null) as number | null;
  }

  /** Counts all traces, also those that are not selected, so that a channel with few traces does not make a step long. */
  async #intervals(range: TimeRange, bucketUs: number): Promise<Interval[]> {
    const { db } = this.#parts;
    const index = `FROM summary INDEXED BY summary_started WHERE ${IN_RANGE}`;
    const startAfter = (skipped: number, from: number, to: number) =>
      db.get(`SELECT started ${index} ORDER BY started LIMIT 1 OFFSET ?`, from, to, skipped)?.[0] as number | undefined;
    const intervals: Interval[] = [];
    const intervalFrom = (begin: number): Interval | null => {
      const next = startAfter(0, begin, range.to);
      if (next === undefined) {
        return null;
      }
      const bucket = bucketAt(next, bucketUs);
      const from = bucket === null ? begin : Math.max(begin, bucket * bucketUs);
      const end = Math.min(range.to, bucket === null ? 0 : (bucket + 1) * bucketUs);
      const count = (to: number) => db.number(`SELECT count(*) ${index}`, from, to);
      // Counting a bucket that is probably small saves a pass over its traces.
      const all = (intervals.at(-1)?.traces ?? Infinity) < this.#step ? count(end) : Infinity;
      // Traces that began in the same microsecond all belong to one interval.
      const to = all <= this.#step ? end : Math.max(startAfter(this.#step, from, end) ?? end, next + 1);
      // The number tells when traces were deleted, or begin at another time.
      const traces = all <= this.#step ? all : count(to);
      const revision = this.#changes.revisionIn({ from, to });
      return { from, to, traces, version: revision === null ? null : `${traces} ${revision}` };
    };
    for (;;) {
      const interval = this.#read(() => intervalFrom(intervals.at(-1)?.to ?? range.from));
      if (interval === null) {
        return intervals;
      }
      intervals.push(interval);
      await this.#worked(interval.traces * COST.interval);
    }
  }

  /** Lets others work once a step is full. */
  async #worked(traces: number): Promise<void> {
    this.#work += traces;
    if (this.#work >= this.#step) {
      this.#work = 0;
      await setImmediate();
    }
  }
}
