import { DIAGNOSED_METRICS } from '#trace/metrics/fabricMetrics.ts';
import { ChunkBuilder, isFabricNode, KEPT_HOURS, MAX_SERIES, type MetricChunk } from '#trace/metrics/metricChunk.ts';
import { parseSamples } from '#trace/metrics/prometheusText.ts';
import { CollectorError } from '../errors.ts';
import { linesOf } from './linesOf.ts';

/** A series, a value and a time. OpenMetrics gives the time in seconds, and Prometheus' text format in milliseconds. */
const SAMPLE = /^([A-Za-z_:][\w:]*(?:\{.*\})?) (\S+) (?:(\d{10}(?:\.\d+)?)|(\d{13}))\s*$/;

const isContent = (line: string) => line.trim() !== '' && !line.startsWith('#');

/** Whether a file begins like the output of `promtool tsdb dump-openmetrics`. */
export const isMetricDump = (lines: readonly string[]): boolean => SAMPLE.test(lines.find(isContent) ?? '');

/**
 * Reads a dump whole or not at all. A dump is sorted by metric, so a part of it would lack metrics without showing that.
 * @throws CollectorError
 */
export async function readMetricDump(
  path: string,
  checkAbort: () => void,
): Promise<{ readonly chunks: ReadonlyMap<number, MetricChunk>; readonly summary: string }> {
  const builder = new ChunkBuilder();
  let current = { series: '', add: openSeries(builder, '') };
  let [first, last, malformed] = [Infinity, -Infinity, 0];
  for await (const line of linesOf(path)) {
    const [, series, value, seconds, millis] = SAMPLE.exec(line) ?? [];
    if (series === undefined) {
      malformed += Number(isContent(line));
      continue;
    }
    if (series !== current.series) {
      checkAbort();
      current = { series, add: openSeries(builder, series) };
    }
    if (current.add !== undefined) {
      const at = Number(millis ?? Math.round(Number(seconds) * 1000));
      current.add(at, Number(value));
      [first, last] = [Math.min(first, at), Math.max(last, at)];
    }
  }
  const { chunks } = builder;
  const nodes = new Set(
    chunks.values().flatMap((chunk) => Object.keys(chunk).filter((one) => isFabricNode(chunk[one]!))),
  );
  if (nodes.size === 0 || nodes.has('{}')) {
    throw new CollectorError('bad_metrics', 'it has no metrics of peers or orderers with the label node or instance');
  }
  const since = Math.max(first, Math.min(...chunks.keys()));
  const period = [since, last].map((at) => new Date(at).toISOString().slice(0, 19).replace('T', ' ')).join(' to ');
  const sentences = [
    `metrics of ${nodes.size} ${nodes.size === 1 ? 'node' : 'nodes'}, ${period} UTC`,
    since > first && `FTL keeps only the last ${KEPT_HOURS} hours. Select earlier hours with promtool's --max-time`,
    malformed > 0 && `Malformed lines: ${malformed}`,
  ];
  return { chunks, summary: sentences.filter(Boolean).join('. ') };
}

/** Undefined for a series that FTL does not keep. */
function openSeries(builder: ChunkBuilder, series: string) {
  const [sample] = parseSamples(`${series} 0`, DIAGNOSED_METRICS);
  const add = sample && builder.series(sample);
  if (add === null) {
    const reason = `it has more than ${MAX_SERIES} series, or very long labels. Select fewer with promtool's --match`;
    throw new CollectorError('bad_metrics', reason);
  }
  return add;
}
