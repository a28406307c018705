import { getOrMake } from '#base/getOrMake.ts';
import { inBatches } from '#base/inBatches.ts';
import { predicateOf } from '#trace/search/predicate.ts';
import { conditionOf } from '../../core/searchQuery.ts';
import type { TimeRange } from '../../core/statistics/slices.ts';
import type { Selection } from '../../core/statistics/traceSource.ts';
import { type Measure, Sum } from '../../core/sums/sum.ts';
import type { Cluster } from '../cluster.ts';
import { byTime, type Column, documentId, gapsIn, overlap, type Period, summariesIn } from './period.ts';
import { rowsIn } from './periodSums.ts';
import type { SumIndex } from './sumIndex.ts';
import { ValidPeriods } from './validPeriods.ts';

/** Each gap between runs of periods is a clause of a query, and a small cluster allows 1,024. */
const MAX_RUNS = 200;
const AT_ONCE = 100;

export interface Cover {
  /** By bucket. */
  readonly sums: ReadonlyMap<number, Sum>;
  /** The sums lack the traces of these times, and the unsettled ones. */
  readonly gaps: readonly TimeRange[];
}

/** The stored sums of the traces that one question selects. */
export class SelectedSums {
  readonly #cluster: Cluster;
  readonly #index: SumIndex;
  readonly #selection: Selection;
  readonly #valid = new Map<TimeRange, Promise<Period[]>>();

  constructor(cluster: Cluster, index: SumIndex, selection: Selection) {
    this.#cluster = cluster;
    this.#index = index;
    this.#selection = selection;
  }

  /** Takes the widest periods that are in one bucket. Without buckets, all are in bucket 0. */
  async cover(measure: Measure, range: TimeRange, bucketUs = Infinity): Promise<Cover> {
    const column: Column = `${measure}-${this.#selection.view?.organizations ? 'audience' : 'channel'}`;
    const bucketOf = (time: number) => Math.floor(time / bucketUs);
    const fits = ({ from, to, columns }: Period) =>
      from >= range.from && to <= range.to && bucketOf(from) === bucketOf(to - 1) && columns.includes(column);
    const valid = getOrMake(this.#valid, range, async () => this.#readValid(range));
    const periods = await this.#index.descend(await valid, async (level) =>
      Object.groupBy(inRange(level, range), (period) => (fits(period) ? 'taken' : 'opened')),
    );
    const isSelected = predicateOf(conditionOf(this.#selection));
    const sums = new Map<number, Sum>();
    const covered: Period[] = [];
    for await (const some of inBatches(inLargestRuns(periods), AT_ONCE)) {
      const found = await this.#index.read(some.map(({ id }) => documentId(id, column)));
      for (const [n, period] of some.entries()) {
        const data = found[n];
        if (data !== undefined) {
          const sum = getOrMake(sums, bucketOf(period.from), () => new Sum());
          rowsIn(data)
            .filter(([shape]) => isSelected(shape))
            .forEach(([, json]) => sum.addStored(json));
          covered.push(period);
        }
      }
    }
    return { sums, gaps: gapsIn(range, covered) };
  }

  async #readValid(range: TimeRange): Promise<Period[]> {
    const { directory } = await this.#index.directory();
    return new ValidPeriods(this.#cluster, this.#index).bySummaries({
      ...directory,
      roots: inRange(directory.roots, range),
    });
  }
}

const inRange = (periods: readonly Period[], range: TimeRange) => periods.filter((period) => overlap(period, range));

function inLargestRuns(periods: readonly Period[]): Period[] {
  let run = 0;
  const runs = Map.groupBy(periods, ({ from }, n) => (periods[n - 1]?.to === from ? run : ++run));
  return [...runs.values()]
    .toSorted((a, b) => summariesIn(b) - summariesIn(a))
    .slice(0, MAX_RUNS)
    .flat()
    .toSorted(byTime);
}
