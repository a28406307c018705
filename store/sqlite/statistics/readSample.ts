import { conditionOf } from '../../core/searchQuery.ts';
import { type DurationSample, sampleBound, type SampleSize } from '../../core/statistics/durationSample.ts';
import { slicesOf, type TimeRange } from '../../core/statistics/slices.ts';
import type { Buckets, Selection } from '../../core/statistics/traceSource.ts';
import type { Task } from '../../core/task.ts';
import { type Database, IN_LIST } from '../database.ts';
import type { Parts } from '../parts.ts';
import type { Sql } from '../shapeSql.ts';
import { BY_START, IN_RANGE, piecesOf } from '../sums/pieces.ts';
import { DEPTHS, MIN_DEPTH } from '../sums/sumTables.ts';
import { isAnyUnsettled, NOT_UNSETTLED } from '../unsettled.ts';
import { SampleLoading } from './sampleLoading.ts';
import { rangesOf, selectsAll } from './selectedSums.ts';
import type { KeptFigures } from './keptFigures.ts';

/** The work of decoding a summary. */
const TRACE_WORK = 10;
/** Up to this thinning, a selection has so few traces that finding them by their shapes is faster than passing those of others. */
const MAX_BY_SHAPE = 16;
const MAX_PASSED = 100_000;
const SHAPES_AT_ONCE = 200;

interface Wanted {
  readonly selection: Selection;
  readonly range: TimeRange;
  readonly size: SampleSize;
  readonly step: number;
}

/** Some rows for `FROM`, with a `WHERE`, and the work of finding them. */
type Candidates = Sql & { readonly work: number };

/** A sample for each slice of time. Neighbours that are not kept are read together. */
export function* readSamples(
  parts: Parts,
  kept: KeptFigures,
  buckets: Buckets,
  wanted: Omit<Wanted, 'range'>,
): Task<DurationSample[]> {
  const intervals = rangesOf(buckets)
    .filter(({ from, to }) => from < to)
    .map(({ from, to }) => ({ from, to, traces: 0, version: '' }));
  const slices = slicesOf([...intervals], buckets.bucketUs);
  const slots = slices.map((slice) => kept.slot<DurationSample>([wanted.size, wanted.selection], slice));
  const samples: DurationSample[] = [];
  while (samples.length < slices.length) {
    const first = samples.length;
    const next = slots.findIndex(({ known }, n) => n >= first && known !== undefined);
    if (next === first) {
      samples.push(slots[first]!.known!);
      continue;
    }
    const lacking = slices.slice(first, next === -1 ? undefined : next);
    const range = { from: lacking[0]!.from, to: lacking.at(-1)!.to };
    const read = yield* readSlices(parts, lacking, { ...wanted, range });
    samples.push(...read.map((sample, n) => slots[first + n]!.keep(sample, sample.bytes)));
  }
  return samples;
}

/** Reads the durations of the chosen traces, without passing all others of a long history. */
function* readSlices(parts: Parts, slices: readonly TimeRange[], wanted: Wanted): Task<DurationSample[]> {
  const { db } = parts;
  const { selection, range, size, step } = wanted;
  const set = selectsAll(selection) ? null : parts.shapeSets.of(conditionOf(selection));
  while (set?.step() === true) {
    yield step;
  }
  const shapes = set?.select();
  const selected = (rows: Sql) =>
    shapes === undefined ? rows : and(rows, `+shape IN (${shapes.sql})`, ...shapes.values);
  const loading = new SampleLoading(parts, size, slices);
  const now = parts.now();
  const isByShape = shapes !== undefined && size.every <= MAX_BY_SHAPE && !isLargeShare(parts, size);
  for (const found of isByShape ? byShape(db, shapes, wanted) : byTime(parts, wanted)) {
    const rows = isByShape ? found : selected(found);
    yield found.work + TRACE_WORK * loading.add(isAnyUnsettled(db, now) ? and(rows, NOT_UNSETTLED, now) : rows);
  }
  loading.add(selected({ sql: `unsettled WHERE ${IN_RANGE} AND until > ?`, values: [range.from, range.to, now] }));
  return loading.result();
}

/** Whether few of the copies in `sampled` are those of traces that are not selected. */
const isLargeShare = ({ counts }: Parts, { every }: SampleSize): boolean =>
  every >= 2 ** MIN_DEPTH && counts.isComplete() && counts.total() / every <= MAX_PASSED;

const and = ({ sql, values }: Sql, condition: string, ...more: Sql['values']): Sql => ({
  sql: `${sql} AND ${condition}`,
  values: [...values, ...more],
});

function* byTime({ db, counts }: Parts, { range, size, step }: Wanted): Generator<Candidates> {
  const least = Math.min(Math.log2(size.every), DEPTHS.at(-1)!);
  const tables =
    least >= MIN_DEPTH && counts.isComplete()
      ? DEPTHS.filter((depth) => depth >= least).map(
          (depth) => `sampled AS summary WHERE depth = ${depth} AND ${IN_RANGE}`,
        )
      : [BY_START];
  const rows = Math.ceil(step / TRACE_WORK);
  for (const sql of tables) {
    for (const { from, to } of piecesOf(db, sql, range, rows)) {
      yield { sql, values: [from, to], work: to < range.to ? rows : 0 };
    }
  }
}

function* byShape(db: Database, shapes: Sql, { range, size, step }: Wanted): Generator<Candidates> {
  const listOf = (sql: string, ...values: Sql['values']) =>
    JSON.parse(db.get(sql, ...values)![0] as string) as number[];
  const all = listOf(`SELECT json_group_array(key) FROM (${shapes.sql})`, ...shapes.values);
  const find = `SELECT json_group_array(tx) FROM summary INDEXED BY summary_shape WHERE shape ${IN_LIST} AND ${IN_RANGE} AND tie < ?`;
  const rows = Math.ceil(step / TRACE_WORK);
  for (let n = 0; n < all.length; n += SHAPES_AT_ONCE) {
    const some = JSON.stringify(all.slice(n, n + SHAPES_AT_ONCE));
    const keys = listOf(find, some, range.from, range.to, sampleBound(size.every));
    for (let at = 0; at <= keys.length; at += rows) {
      // After a pause, a key may be that of another trace.
      const sql = `summary WHERE tx ${IN_LIST} AND +shape ${IN_LIST}`;
      yield { sql, values: [JSON.stringify(keys.slice(at, at + rows)), some], work: SHAPES_AT_ONCE };
    }
  }
}
