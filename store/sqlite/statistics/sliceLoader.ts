import { seenBy, type View } from '#trace/search/view.ts';
import { ActivityTotals } from '../../core/statistics/activityTotals.ts';
import type { DurationSample, SampleSize } from '../../core/statistics/durationSample.ts';
import { bucketAt, type TimeRange } from '../../core/statistics/slices.ts';
import { increase, TraceCounts } from '../../core/statistics/traceCounts.ts';
import type { Parts } from '../parts.ts';
import type { Sql } from '../shapeSql.ts';
import { type Calls, Meanings } from './meanings.ts';
import { SampleLoading } from './sampleLoading.ts';

/** Loads the figures of a slice, one interval after the other. */
export interface Loading<Figures> {
  /** Must be called within one snapshot. @param rows for `FROM`, with columns of `summary` */
  add(rows: Sql, interval: TimeRange): void;
  result(): Figures;
}

/** Reads rows of summaries. */
export class SliceLoader {
  readonly #parts: Parts;
  readonly #meanings: Meanings;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#meanings = new Meanings(parts.shapes);
  }

  counts(bucketUs: number): Loading<TraceCounts> {
    const counts = new TraceCounts();
    const kinds = new Counters((shape) => this.#meanings.kindOf(shape));
    const edges = new Counters((key) => this.#meanings.callsOf(key));
    const addCalls = ({ own }: Calls, count: number) =>
      own.forEach(({ key, hasFailed }) => key !== null && counts.calls.add(hasFailed, key, count));
    return {
      add: (rows, { from }) => {
        const [shapeKeys, edgeKeys] = this.#columns(rows, 'shape', 'edges');
        kinds.add(shapeKeys);
        edges.add(edgeKeys);
        kinds.take((kind, count) => counts.addTraces(bucketAt(from, bucketUs), kind, count));
      },
      result() {
        const blocks = new Map<Calls, number>();
        edges.take((calls, count) => {
          addCalls(calls, count);
          if (calls.block !== null) {
            increase(blocks, calls.block, count);
          }
        });
        blocks.forEach((count, calls) => {
          addCalls(calls, count);
          counts.blockCalls += calls.own.filter(({ key }) => key !== null).length * count;
        });
        return counts;
      },
    };
  }

  sample(size: SampleSize): Loading<DurationSample> {
    return new SampleLoading(this.#parts, this.#meanings, size);
  }

  activity(view: View | undefined): Loading<ActivityTotals> {
    const { shapes } = this.#parts;
    const tallyOf = (key: number) => {
      const shape = view === undefined ? shapes.shape(key) : seenBy(view, shapes.shape(key));
      return { shape, count: 0, first: Infinity, last: -Infinity };
    };
    const tallies = new Map<number, ReturnType<typeof tallyOf>>();
    return {
      add: (rows) => {
        const [keys, times] = this.#columns(rows, 'shape', 'started');
        keys.forEach((key, n) => {
          let tally = tallies.get(key);
          if (tally === undefined) {
            tallies.set(key, (tally = tallyOf(key)));
          }
          tally.count++;
          tally.first = Math.min(tally.first, times[n]!);
          tally.last = Math.max(tally.last, times[n]!);
        });
      },
      result() {
        const totals = new ActivityTotals();
        for (const { shape, ...tally } of tallies.values()) {
          shape?.participants.forEach((id) => totals.addParticipant(id, tally));
          totals.addFunction(shape?.chaincode ?? null, shape?.function ?? null, tally);
        }
        return totals;
      },
    };
  }

  /** Two texts are read several times faster than as many rows, and grouped faster than by SQLite. */
  #columns({ sql, values }: Sql, first: string, second: string): [number[], number[]] {
    const row = this.#parts.db.get(
      `SELECT json_group_array(${first}), json_group_array(${second}) FROM ${sql}`,
      ...values,
    );
    return (row as string[]).map((text) => JSON.parse(text) as number[]) as [number[], number[]];
  }
}

/** Counts keys by what they stand for, with one lookup for each. */
class Counters<Value> {
  readonly #byValue = new Map<Value, { count: number }>();
  /** Sparse. Keys are mostly dense, and then an array is several times faster than a map. */
  readonly #byKey: { count: number }[] = [];
  readonly #valueOf: (key: number) => Value;

  constructor(valueOf: (key: number) => Value) {
    this.#valueOf = valueOf;
  }

  add(keys: readonly number[]): void {
    for (let n = 0; n < keys.length; n++) {
      (this.#byKey[keys[n]!] ?? this.#create(keys[n]!)).count++;
    }
  }

  /** Starts again at zero. */
  take(use: (value: Value, count: number) => void): void {
    this.#byValue.forEach((counter, value) => {
      if (counter.count > 0) {
        use(value, counter.count);
      }
      counter.count = 0;
    });
  }

  #create(key: number): { count: number } {
    const value = this.#valueOf(key);
    const counter = this.#byValue.get(value) ?? { count: 0 };
    this.#byValue.set(value, counter);
    this.#byKey[key] = counter;
    return counter;
  }
}
