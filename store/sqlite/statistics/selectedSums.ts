import { HOUR_MS } from '#base/timeUnits.ts';
import { predicateOf } from '#trace/search/predicate.ts';
import { seenBy } from '#trace/search/view.ts';
import { conditionOf } from '../../core/searchQuery.ts';
import { type ActivityTotals, addTally, type Tally } from '../../core/statistics/activityTotals.ts';
import { bucketAt, type TimeRange } from '../../core/statistics/slices.ts';
import { TraceCounts } from '../../core/statistics/traceCounts.ts';
import type { Buckets, Ends, Selection } from '../../core/statistics/traceSource.ts';
import { addCalls, shownActivity } from '../../core/sums/terms.ts';
import type { Parts } from '../parts.ts';
import type { Sql } from '../shapeSql.ts';
import { coverRange, eachSummary, TERM_WORK } from '../sums/coverRange.ts';
import type { SummedKind } from '../sums/meanings.ts';
import { WHOLE } from '../sums/periodSums.ts';
import { BY_START, IN_RANGE } from '../sums/pieces.ts';
import { type Measure, type StoredSum, Sum } from '../../core/sums/sum.ts';
import type { Task } from '../../core/task.ts';
import { NOT_UNSETTLED } from '../unsettled.ts';
import type { UnsettledTimes } from './unsettledTimes.ts';
import type { KeptFigures } from './keptFigures.ts';

/** Besides its text. */
const BYTES_PER_TERM = 120;
/** Numbers of summaries. */
const PROBES = [2, 32];

/** The exact counts of the traces that one question selects. */
export class SelectedSums {
  readonly #parts: Parts;
  readonly #selection: Selection;
  readonly #unsettled: UnsettledTimes;
  readonly #kept: KeptFigures;
  readonly #step: number;
  readonly selectsChannel: (channel: string) => boolean;
  /** By the key of an audience. */
  readonly #selected = new Map<string, boolean>();
  readonly #kinds = new Map<string, SummedKind>();

  constructor(parts: Parts, selection: Selection, unsettled: UnsettledTimes, kept: KeptFigures, step: number) {
    this.#kept = kept;
    this.#parts = parts;
    this.#selection = selection;
    this.#unsettled = unsettled;
    this.#step = step;
    const { channel: asked, view } = selection;
    const isAsked = predicateOf(conditionOf(asked === undefined ? {} : { channel: asked }));
    this.selectsChannel = (channel) => isAsked({ channel }) && (view?.channels?.includes(channel) ?? true);
  }

  /** @param withDuration whether the caller needs `hasDuration` */
  *kinds(range: TimeRange, withDuration = false): Task<[SummedKind, Tally][]> {
    return Array.from(yield* this.#read('kinds', range, withDuration), ([term, tally]) => {
      const kind = this.#kinds.get(term) ?? (JSON.parse(term) as SummedKind);
      this.#kinds.set(term, kind);
      return [kind, tally];
    });
  }

  *counts(buckets: Buckets): Task<TraceCounts> {
    const counts = new TraceCounts();
    for (const range of rangesOf(buckets)) {
      for (const [kind, { count }] of yield* this.kinds(range)) {
        counts.addTraces(bucketAt(range.from, buckets.bucketUs), kind, count);
      }
    }
    const calls = new Map<string, Tally>();
    for (const range of stablePartsOf(buckets)) {
      (yield* this.#read('calls', range)).forEach((tally, term) => addTally(calls, term, tally));
    }
    return addCalls(counts, calls);
  }

  *ends(range: TimeRange): Task<Ends | null> {
    return endsOf(yield* this.kinds(range));
  }

  *countTimed(range: TimeRange): Task<number> {
    return (yield* this.#timed(range)).reduce((sum, [, { count }]) => sum + count, 0);
  }

  *timedEnds(buckets: Buckets): Task<Ends[]> {
    const range = { ...buckets.range, from: Math.max(0, buckets.range.from) };
    const found = [];
    for (const bucket of rangesOf({ ...buckets, range, ends: yield* this.timedSpan(range) })) {
      // Short periods seldom have sums, so all their summaries would be read.
      const probed = buckets.bucketUs < HOUR_MS * 1000 ? yield* this.#probeTimedEnds(bucket) : undefined;
      found.push(probed === undefined ? yield* this.timedSpan(bucket) : probed);
    }
    return found.filter((ends) => ends !== null);
  }

  /** From a few summaries at each end. Undefined if these do not tell. */
  *#probeTimedEnds(range: TimeRange): Task<Ends | null | undefined> {
    for (const limit of PROBES) {
      yield 2 * limit;
      const { sql, values } = this.#currentSummaries(range);
      const sides = ['ASC', 'DESC'].map((order) => {
        const select = `SELECT started, shape, duration >= 0 FROM ${sql} ORDER BY started ${order} LIMIT ${limit}`;
        return this.#parts.db.all(select, ...values) as [number, number, number][];
      });
      const [first, last] = sides.map((rows) => rows.find(([, shape, isTimed]) => isTimed && this.selectsShape(shape)));
      if (first !== undefined && last !== undefined) {
        return { first: first[0], last: last[0] };
      }
      if (sides[0]!.length < limit) {
        return null;
      }
    }
    return undefined;
  }

  *timedSpan(range: TimeRange): Task<Ends | null> {
    return endsOf(yield* this.#timed(range));
  }

  *#timed(range: TimeRange): Task<[SummedKind, Tally][]> {
    return (yield* this.kinds(range, true)).filter(([{ hasDuration }]) => hasDuration);
  }

  *activity(range: TimeRange): Task<ActivityTotals> {
    return shownActivity(yield* this.#read('activity', range), this.#selection.view);
  }

  *#read(measure: Measure, range: TimeRange, withDuration = false): Task<ReadonlyMap<string, Tally>> {
    const { db, counts, meanings } = this.#parts;
    const slot = this.#kept.slot<ReadonlyMap<string, Tally>>([measure, withDuration, this.#selection], range);
    if (slot.known !== undefined) {
      yield slot.known.size;
      return slot.known;
    }
    const sum = new Sum();
    yield* coverRange(db, counts.levels, range, this.#step, {
      period: (width, start) =>
        this.#storedSums(measure, width, start)?.reduce((work, one) => work + TERM_WORK * sum.addStored(one), 0) ??
        null,
      summaries: (piece) =>
        eachSummary(db, this.#currentSummaries(piece), withDuration, (row) => {
          if (this.selectsShape(row.shape)) {
            meanings.count(sum, measure, row);
          }
        }),
    });
    const tallies = sum.tallies();
    return slot.keep(
      tallies,
      tallies.keys().reduce((bytes, term) => bytes + BYTES_PER_TERM + term.length, 0),
    );
  }

  /** Null if the period's sums cannot answer. */
  #storedSums(measure: Measure, width: number, start: number): StoredSum[] | null {
    if (this.#unsettled.isAnyIn({ from: start, to: start + width })) {
      return null;
    }
    const isWhole = (this.#selection.view?.organizations ?? null) === null;
    const sql = `SELECT audience, channel, ${measure} FROM period_sum WHERE width = ? AND start = ? AND audience ${isWhole ? '=' : '>'} ${WHOLE}`;
    const rows = this.#parts.db.all(sql, width, start) as [number, string, StoredSum][];
    const selected = rows.filter(([shape, channel]) =>
      isWhole ? this.selectsChannel(channel) : this.selectsShape(shape),
    );
    return rows.length === 0 ? null : selected.map(([, , stored]) => stored);
  }

  #currentSummaries({ from, to }: TimeRange): Sql {
    if (!this.#unsettled.isAnyIn({ from, to })) {
      return { sql: BY_START, values: [from, to] };
    }
    const values = [from, to, this.#parts.now()];
    return {
      sql: `(SELECT started, shape, edges, duration FROM ${BY_START} AND ${NOT_UNSETTLED}
        UNION ALL SELECT started, shape, edges, duration FROM unsettled WHERE ${IN_RANGE} AND until > ?)`,
      values: [...values, ...values],
    };
  }

  selectsShape(shape: number): boolean {
    if (selectsAll(this.#selection)) {
      return true;
    }
    const { key, channel } = this.#parts.meanings.audienceOf(shape);
    let isSelected = this.#selected.get(key);
    if (isSelected === undefined) {
      const { view } = this.#selection;
      isSelected =
        this.selectsChannel(channel) && (view === undefined || seenBy(view, this.#parts.shapes.shape(shape)) !== null);
      this.#selected.set(key, isSelected);
    }
    return isSelected;
  }
}

function endsOf(kinds: readonly [SummedKind, Tally][]): Ends | null {
  const all = kinds.map(([, { first, last }]) => ({ first, last }));
  return all.length === 0
    ? null
    : all.reduce((a, b) => ({ first: Math.min(a.first, b.first), last: Math.max(a.last, b.last) }));
}

export const selectsAll = ({ channel, view }: Selection): boolean => channel === undefined && view === undefined;

/** That of the traces without a start time, then those of the buckets. */
export function* rangesOf({ range, ends, bucketUs }: Buckets): Generator<TimeRange> {
  yield { from: range.from, to: Math.min(0, range.to) };
  if (ends !== null) {
    for (let from = ends.first - (ends.first % bucketUs); from <= ends.last; from += bucketUs) {
      yield { from: Math.max(range.from, from), to: Math.min(range.to, from + bucketUs) };
    }
  }
}

/** Minutes. Each divides the next, and they include the widths of sums, so that parts need no more sums than the whole. */
const PART_WIDTHS = [5, 20, 60, 360, 1440, 7200, 43_200].map((minutes) => minutes * 60_000_000);

/** Narrow at both ends of a range and wide in its middle, so that most stay the same while it moves. */
function stablePartsOf({ range, ends }: Buckets): TimeRange[] {
  const cuts: number[] = [];
  if (ends !== null) {
    const { first, last } = ends;
    for (let at = Math.ceil(first / PART_WIDTHS[0]!) * PART_WIDTHS[0]!; at <= last; ) {
      cuts.push(at);
      const width = PART_WIDTHS.findLast((one) => at % one === 0 && at + one <= last) ?? Infinity;
      at = width === PART_WIDTHS.at(-1) ? last - (last % width) : at + width;
    }
  }
  return [range.from, ...cuts].map((from, n) => ({ from, to: cuts[n] ?? range.to }));
}
