import type { TraceStore } from '#store/traceStore.ts';
import { withMetrics } from '#trace/checkpoints/metricHistory.ts';
import { CHUNK_MS, isFabricNode, KEPT_HOURS, type MetricChunk, TIME } from '#trace/metrics/metricChunk.ts';
import type { FileReport } from '../report/fileReport.ts';
import { type MetricDump, nodesIn } from './metricDump.ts';

export type DumpReport = Omit<FileReport, 'file'>;

const LIMIT = `A store keeps only the latest ${KEPT_HOURS} hours of metrics`;
const REMEDY = `${LIMIT}. To examine earlier hours, select them with promtool's --max-time, and import them into another store (--store)`;

/** Adds a dump to the stored metrics, and reports what was stored and what was lost. */
export async function storeMetricDump(
  store: Pick<TraceStore, 'append' | 'checkpoints'>,
  { chunks, droppedChunks, malformedLines, firstMalformed, hasEnd }: MetricDump,
): Promise<DumpReport> {
  const { checkpoints, refused, evicted } = await withMetrics(store, chunks);
  await store.append([], checkpoints);
  const stored = [...chunks].filter(([from]) => !refused.includes(from)).map(([, chunk]) => chunk);
  const nodes = nodesIn(stored).size;
  const leftOut = [...droppedChunks, ...refused];
  const losses = [
    leftOut.length > 0 && `Left out: ${describeChunks(leftOut)}`,
    evicted.length > 0 && `Deleted from the store: ${describeChunks(evicted)}`,
    leftOut.length + evicted.length > 0 && REMEDY,
    malformedLines > 0 &&
      `Malformed lines: ${malformedLines}, the first is line ${firstMalformed}. Each line needs a series, a value and a timestamp`,
  ].filter((sentence) => sentence !== false);
  const sentences = [
    nodes === 0
      ? 'no metrics were stored'
      : `metrics of ${nodes} ${nodes === 1 ? 'node' : 'nodes'}, ${describePeriod(stored.flatMap(scrapeTimesIn))}`,
    ...losses,
    ...(hasEnd ? [] : ["Prometheus' text format has no end marker, so FTL cannot tell whether the file is complete"]),
  ];
  return { isRead: nodes > 0, summary: sentences.join('. '), ...(losses.length > 0 && { hasLoss: true }) };
}

const scrapeTimesIn = (chunk: MetricChunk): number[] =>
  Object.values(chunk)
    .filter(isFabricNode)
    .flatMap((columns) => columns[TIME]!.filter((at) => at !== null));

/** @param starts the start times of chunks, which need not be full */
function describeChunks(starts: readonly number[]): string {
  const minutes = (starts.length * CHUNK_MS) / 60_000;
  return `up to ${minutes} minutes of metrics, ${describePeriod(starts.flatMap((from) => [from, from + CHUNK_MS]))}`;
}

function describePeriod(times: readonly number[]): string {
  const sorted = times.toSorted((a, b) => a - b);
  const ends = [sorted[0]!, sorted.at(-1)!].map((at) => new Date(at).toISOString().slice(0, 19).replace('T', ' '));
  return `${ends.join(' to ')} UTC`;
}
