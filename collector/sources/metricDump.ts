import { DIAGNOSED_METRICS } from '#trace/metrics/fabricMetrics.ts';
import { ChunkBuilder, isFabricNode, MAX_SERIES, type MetricChunk } from '#trace/metrics/metricChunk.ts';
import { parseSamples, sampleValueOf } from '#trace/metrics/prometheusText.ts';
import { latestPlausibleUs } from '#trace/spans/plausibleTime.ts';
import { CollectorError } from '../errors.ts';
import { linesOf } from './linesOf.ts';

/** A series, a value and a time. OpenMetrics gives the time in seconds, and Prometheus' text format in milliseconds. */
const SAMPLE = /^([A-Za-z_:][\w:]*(?:\{.*\})?) (\S+) (?:(\d{10}(?:\.\d+)?)|(\d{13}))\s*$/;

const isContent = (line: string) => line.trim() !== '' && !line.startsWith('#');

/** Whether a file begins like the output of `promtool tsdb dump-openmetrics`. */
export const isMetricDump = (lines: readonly string[]): boolean => SAMPLE.test(lines.find(isContent) ?? '');

/** The samples of a dump that FTL uses. Times are in milliseconds. */
export interface MetricDump {
  readonly chunks: ReadonlyMap<number, MetricChunk>;
  /** The start times of the chunks that were left out, because the dump is longer than FTL keeps. */
  readonly droppedChunks: ReadonlySet<number>;
  readonly malformedLines: number;
  /** The number of the first malformed line, from 1. */
  readonly firstMalformed: number | null;
  /** Whether `# EOF` follows the last sample. */
  readonly hasEnd: boolean;
}

/** Returns false if the series is malformed. */
type AddSample = (at: number, value: number) => boolean;

/**
 * Reads a dump whole or not at all. A dump is sorted by metric, so a part of it would lack metrics without showing that.
 * @throws CollectorError
 */
export async function readMetricDump(path: string, checkAbort: () => void): Promise<MetricDump> {
  const builder = new ChunkBuilder();
  let current = { series: '', add: openSeries(builder, '') };
  let [lineNumber, malformedLines] = [0, 0];
  let firstMalformed: number | null = null;
  let hasEnd = false;
  // OpenMetrics must end with `# EOF`. Prometheus' text format has no such marker, so only a broken last line shows that it was cut.
  let isCut = false;
  const latest = latestPlausibleUs(Date.now() * 1000) / 1000;
  for await (const line of linesOf(path)) {
    lineNumber++;
    if (!isContent(line)) {
      hasEnd ||= line.trim() === '# EOF';
      continue;
    }
    const [, series, text = '', seconds, millis] = SAMPLE.exec(line) ?? [];
    if (series !== undefined && series !== current.series) {
      checkAbort();
      current = { series, add: openSeries(builder, series) };
    }
    const value = sampleValueOf(text);
    const at = Number(millis ?? Math.round(Number(seconds) * 1000));
    // A store keeps the latest hours, so samples from the future would displace all real ones.
    if (at > latest) {
      const reason = `line ${lineNumber} is dated ${new Date(at).toISOString().slice(0, 10)}, which is in the future. Nothing of it was imported. Check the clocks of Prometheus and of this machine`;
      throw new CollectorError('bad_metrics', reason);
    }
    if (value === null || !current.add(at, value)) {
      malformedLines++;
      firstMalformed ??= lineNumber;
    }
    hasEnd = false;
    isCut = millis === undefined;
  }
  if (isCut && !hasEnd) {
    const reason =
      'it is incomplete, because it does not end with "# EOF". Nothing of it was imported. Dump or copy it again. If you shortened it on purpose, append that line';
    throw new CollectorError('bad_metrics', reason);
  }
  const { chunks, droppedChunks } = builder;
  const nodes = nodesIn(chunks.values());
  if (nodes.size === 0 || nodes.has('{}')) {
    const reason =
      'it has none of the metrics that FTL uses to explain incidents, or they lack the label node or instance. Dump all metrics of the peers and orderers';
    throw new CollectorError('bad_metrics', reason);
  }
  return { chunks, droppedChunks, malformedLines, firstMalformed, hasEnd };
}

function openSeries(builder: ChunkBuilder, series: string): AddSample {
  const [name = ''] = series.split('{', 1);
  if (!DIAGNOSED_METRICS.has(name)) {
    return () => true;
  }
  const [sample] = parseSamples(`${series} 0`, DIAGNOSED_METRICS);
  if (sample === undefined) {
    return () => false;
  }
  const add = builder.series(sample);
  if (add === null) {
    const reason = `it has more than ${MAX_SERIES} series, or very long labels. Select fewer with promtool's --match`;
    throw new CollectorError('bad_metrics', reason);
  }
  return (at, value) => {
    add(at, value);
    return true;
  };
}

/** The labels of the peers and orderers in these chunks. */
export const nodesIn = (chunks: Iterable<MetricChunk>): Set<string> =>
  new Set([...chunks].flatMap((chunk) => Object.keys(chunk).filter((one) => isFabricNode(chunk[one]!))));
