import type { TraceSummary } from '../trace.ts';
import type { LatencyMap } from './schemas.ts';

/** The transactions that started in [from, to), in milliseconds since 1970: all of them, or a sample. */
export interface TimeSlice<Trace = TraceSummary> {
  readonly from: number;
  readonly to: number;
  readonly total: number;
  readonly traces: readonly Trace[];
}

const MAX_ROWS = 30;
/** Round edges within a power of ten, from fine to coarse. Durations differ by factors, so the scale is logarithmic. */
const SCALES = [
  // The first scale is very fine, because the batch timeout gives most transactions nearly the same duration.
  [1, 1.1, 1.2, 1.3, 1.4, 1.5, 1.6, 1.8, 2, 2.2, 2.4, 2.6, 2.8, 3, 3.3, 3.6, 4, 4.5, 5, 5.5, 6, 6.5, 7, 8, 9],
  [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8],
  [1, 1.5, 2, 3, 5, 7],
  [1, 2, 5],
  [1],
] as const;
/** The first row includes all shorter durations. */
const SHORTEST_US = 100;

/** Counts transactions by the time of their start and their duration. A sample is scaled up to the total of its slice. */
export function latencyMapOf(slices: readonly TimeSlice<Pick<TraceSummary, 'durationUs'>>[]): LatencyMap {
  const columns = slices.map(({ traces }) => traces.flatMap(({ durationUs }) => durationUs ?? []));
  const durationsUs = rowEdges(columns.flat());
  const counts = columns.map((durations, column) => {
    const { total, traces } = slices[column]!;
    const rows = durationsUs.slice(1).map(() => 0);
    for (const us of durations) {
      rows[durationsUs.findLastIndex((edge) => edge <= Math.max(0, Math.round(us)))]! += total / traces.length;
    }
    return rows.map((count) => Math.round(count));
  });
  const edges = [...slices.slice(0, 1).map(({ from }) => from), ...slices.map(({ to }) => to)];
  return { times: edges.map((millis) => new Date(millis).toISOString()), durationsUs, counts };
}

function rowEdges(durations: readonly number[]): number[] {
  if (durations.length === 0) {
    return [];
  }
  const shortest = Math.round(durations.reduce((a, b) => Math.min(a, b)));
  const longest = Math.round(durations.reduce((a, b) => Math.max(a, b), 0));
  const fitted = SCALES.map((steps) => {
    const edges = [0];
    for (let power = SHORTEST_US; edges.at(-1)! <= longest; power *= 10) {
      edges.push(...steps.map((step) => Math.round(step * power)));
    }
    const first = edges.findLastIndex((edge) => edge <= Math.max(0, shortest));
    return edges.slice(first, edges.findIndex((edge) => edge > longest) + 1);
  });
  return fitted.find((edges) => edges.length <= MAX_ROWS + 1) ?? fitted.at(-1)!;
}
