import { type Durations, durationsOf, sampleSizeFor } from './durationSample.ts';
import { TraceCounts } from './traceCounts.ts';
import type { Ends, SelectedTraces, TraceFigures } from './traceSource.ts';

/** Each costs requests of its own. */
const MAX_PERIODS = 4;
/** Between two periods, in buckets. */
const MIN_GAP = 0.1;
/** Periods with a larger share of the traces would hardly get a denser sample. */
const MAX_SHARE = 0.5;
/** So far above `MAX_SHARE` that the error of an estimate changes no answer. */
const MAX_ESTIMATED_SHARE = 0.75;

interface Question {
  readonly selected: SelectedTraces;
  readonly bucketUs: number;
  readonly traces: TraceFigures;
  readonly counts: TraceCounts;
}

/** The traces from which a sample is chosen. */
interface Population {
  readonly parts: readonly TraceFigures[];
  readonly counts: TraceCounts;
}

/** @param exactUpTo number of traces up to which all are chosen */
export async function loadDurations(question: Question, exactUpTo: number): Promise<Durations> {
  const { parts, counts } = await populationOf(question, exactUpTo);
  const size = sampleSizeFor(counts, exactUpTo);
  const samples = [];
  for (const part of parts) {
    samples.push(...(await part.samples(size)));
  }
  const sampled = samples.reduce((sum, sample) => sum + sample.traces, 0);
  return durationsOf(samples, size, size.every === 1 ? 1 : counts.traces / Math.max(1, sampled));
}

/** Blocks tell no durations, so years of them would thin out the sample of a few days with logs. */
async function populationOf({ selected, bucketUs, traces, counts }: Question, exactUpTo: number): Promise<Population> {
  const all = { parts: [traces], counts };
  const { every } = sampleSizeFor(counts, exactUpTo);
  if (every === 1 || (await traces.countTimed(every)) > MAX_ESTIMATED_SHARE * counts.traces) {
    return all;
  }
  const timed = { parts: [] as TraceFigures[], counts: new TraceCounts() };
  for (const ends of periodsOf(await traces.timedEnds(), bucketUs)) {
    const part = await selected.within({ range: { from: ends.first, to: ends.last + 1 }, ends, bucketUs });
    timed.parts.push(part);
    timed.counts.addAll(await part.counts());
  }
  // Logs in mixed time zones give durations to calls, and to no trace.
  return timed.parts.length === 0 || timed.counts.traces > MAX_SHARE * counts.traces ? all : timed;
}

/** Joins the times of ascending buckets, except across the longest gaps. */
export function periodsOf(buckets: readonly Ends[], bucketUs: number): Ends[] {
  const starts = buckets
    .map(({ first }, at) => ({ at, gap: first - (buckets[at - 1]?.last ?? -Infinity) }))
    .filter(({ gap }) => gap > MIN_GAP * bucketUs)
    .toSorted((a, b) => b.gap - a.gap)
    .slice(0, MAX_PERIODS)
    .map(({ at }) => at)
    .toSorted((a, b) => a - b);
  return starts.map((at, n) => ({
    first: buckets[at]!.first,
    last: buckets[(starts[n + 1] ?? buckets.length) - 1]!.last,
  }));
}
