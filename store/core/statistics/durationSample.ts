import { quantilesInPlace } from '#base/quantile.ts';
import { TX_STATES, type TxState } from '#trace/states.ts';
import type { Percentiles, Statistics } from '#trace/statistics.ts';
import { STAGE_NAMES } from '#trace/trace.ts';
import { GroupedValues } from './groupedValues.ts';
import { TIMED_STATES } from './timedStates.ts';
import type { TraceCounts } from './traceCounts.ts';

/** Percentiles and medians are exact for up to this many traces. For more, they come from a sample of about this size. */
export const SAMPLE = 20_000;
/** Deliveries and commits that a full sample may have for each trace. If there are more, their medians come from fewer traces. */
const BLOCK_CALLS_PER_TRACE = 25;

/** The durations of the stages of a trace, then its own. */
const COLUMNS = [...STAGE_NAMES, 'total'] as const;
/** The positions in `COLUMNS` that count for a trace. */
const TIMED_COLUMNS = new Map(
  TX_STATES.map((state) => [state, COLUMNS.flatMap((name, n) => (TIMED_STATES[name].includes(state) ? n : []))]),
);

/** One in `every` traces is chosen, and one in `everyWithBlock` with the calls of its block too. Both are powers of two. */
export interface SampleSize {
  readonly every: number;
  readonly everyWithBlock: number;
}

/** @param exactUpTo number of traces up to which all are chosen */
export function sampleSizeFor({ traces, blockCalls }: TraceCounts, exactUpTo: number): SampleSize {
  const every = thinning(traces / exactUpTo);
  return { every, everyWithBlock: every * thinning(blockCalls / every / (BLOCK_CALLS_PER_TRACE * exactUpTo)) };
}

/** Without an excess 1, otherwise the closest power of two, but at least 2. */
const thinning = (excess: number): number => (excess <= 1 ? 1 : 2 ** Math.max(1, Math.round(Math.log2(excess))));

/**
 * A trace is one of `every` if the first 48 bits of its trace ID are below this number. IDs are hashes, so the choice is random, and the same
 * in any store and order of arrival.
 */
export const sampleBound = (every: number): number => 2 ** 48 / every;

/** Durations of the chosen traces, in microseconds. A back end fills them for a slice of time. */
export class DurationSample {
  /** One for each of `COLUMNS`, by `originKey`. */
  readonly stages = COLUMNS.map(() => new GroupedValues());
  /** By `callKey`. */
  readonly calls = new GroupedValues();
  traces = 0;
  /** The group of an origin in each of `stages`. */
  readonly #groups = new Map<string, readonly number[]>();

  /** @param durations those of `STAGE_NAMES`, then the total; null or negative if unknown */
  addTrace(origin: string, state: TxState, durations: readonly (number | null)[]): void {
    const groups = this.#groups.get(origin) ?? this.#addOrigin(origin);
    const columns = TIMED_COLUMNS.get(state) ?? [];
    for (let at = 0; at < columns.length; at++) {
      const n = columns[at]!;
      const us = durations[n] ?? -1;
      if (us >= 0) {
        this.stages[n]!.add(groups[n]!, us);
      }
    }
    this.traces++;
  }

  /** Estimated. */
  get bytes(): number {
    return this.stages.reduce((sum, { bytes }) => sum + bytes, this.calls.bytes);
  }

  #addOrigin(origin: string): readonly number[] {
    const groups = this.stages.map((stage) => stage.groupOf(origin));
    this.#groups.set(origin, groups);
    return groups;
  }
}

/** The durations of several samples together, with the keys of `DurationSample`. */
export interface Durations {
  readonly stages: readonly ReadonlyMap<string, Float64Array>[];
  readonly calls: ReadonlyMap<string, Float64Array>;
  /** How many traces each sampled trace represents. */
  readonly weight: number;
  readonly size: SampleSize;
}

export function durationsOf(samples: readonly DurationSample[], size: SampleSize, weight: number): Durations {
  return {
    stages: COLUMNS.map((_, n) => GroupedValues.merge(samples.map(({ stages }) => stages[n]!))),
    calls: GroupedValues.merge(samples.map(({ calls }) => calls)),
    weight,
    size,
  };
}

/** Without `origins`, of all traces. */
export function latencyOf({ stages, size, weight }: Durations, origins?: readonly string[]): Statistics['latency'] {
  const [endorse, order, deliver, commit, total] = stages.map((stage) =>
    percentilesOf(origins?.map((origin) => stage.get(origin) ?? []) ?? [...stage.values()], size.every, weight),
  ) as [Percentiles, Percentiles, Percentiles, Percentiles, Percentiles];
  return { endorse, order, deliver, commit, total };
}

/**
 * With a probability of 95 %, no percentile of a sample of this size is further from its true rank (Dvoretzky–Kiefer–Wolfowitz
 * inequality). Rounded up.
 */
const rankErrorOf = (size: number): number =>
  Math.min(1, Math.ceil(1000 * Math.sqrt(Math.log(2 / 0.05) / (2 * size))) / 1000);

/** Of a percentile of so many values, which are those of one in `every` traces. */
export const errorOf = (size: number, every: number): Pick<Percentiles, 'rankError'> =>
  every > 1 && size > 0 ? { rankError: rankErrorOf(size) } : {};

/** Of the values of all lists together, which are those of one in `every` traces. */
export function percentilesOf(lists: readonly ArrayLike<number>[], every = 1, weight = 1): Percentiles {
  const values = new Float64Array(lists.reduce((sum, { length }) => sum + length, 0));
  let end = 0;
  for (const list of lists) {
    values.set(list, end);
    end += list.length;
  }
  const [p50 = null, p95 = null, p99 = null] = quantilesInPlace(values, [0.5, 0.95, 0.99]);
  return {
    count: Math.round(end * weight),
    p50,
    p95,
    p99,
    ...errorOf(end, every),
  };
}
