import { promisify } from 'node:util';
import { deflateSync, inflate } from 'node:zlib';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { type Panel, WINDOW_S } from '#diagnosis/metricPanels.ts';
import { type MetricMetadata, type MetricSample, parseMetadata, parseSamples } from '#trace/metrics/prometheusText.ts';
import { type ExposedMetric, exposedIn } from '../exposedMetrics.ts';
import type { PanelLines, RangeQuery } from '../metricsSource.ts';
import { SampleHistory, samplesOf } from './sampleHistory.ts';

/** The archive keeps every third scrape, which is Prometheus' usual interval. */
export const EVERY_NTH = 3;
/** An hour of a Go peer takes about 2 MB. */
export const MAX_NODE_BYTES = 4 * 1024 * 1024;
export const MAX_BYTES = 64 * 1024 * 1024;
/** The list of metrics also reads earlier scrapes, because a node omits a counter after a restart until it counts again. */
const LISTED_EVERY_MS = 5 * MINUTE_MS;

const unpack = promisify(inflate);
const ALL = { has: () => true };

interface Scrape {
  readonly at: number;
  readonly packed: Buffer;
}

/**
 * The recent scrapes of one node, whole and compressed, from which any metric can be charted. So its memory is bounded in bytes, however
 * many series the node has, and a scrape is parsed only when somebody asks for a chart.
 */
export class ScrapeArchive {
  readonly #intervalMs: number;
  readonly #keepMs: number;
  #scrapes: Scrape[] = [];
  #bytes = 0;
  #offered = 0;

  /** @param intervalMs between two scrapes of the node */
  constructor(intervalMs: number, keepMs: number) {
    this.#intervalMs = EVERY_NTH * intervalMs;
    this.#keepMs = keepMs;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Time of the oldest scrape; null before the first. */
  get since(): number | null {
    return this.#scrapes[0]?.at ?? null;
  }

  /** Drops the oldest scrapes beyond `maxBytes`, and all of them if the clock was set back. */
  add(at: number, text: string, maxBytes: number): void {
    if (this.#offered++ % EVERY_NTH !== 0) {
      return;
    }
    if (at <= (this.#scrapes.at(-1)?.at ?? -Infinity)) {
      [this.#scrapes, this.#bytes] = [[], 0];
    }
    // The result is copied, because it is a view of a larger buffer.
    const packed = Buffer.from(new Uint8Array(deflateSync(text, { level: 1 })).buffer);
    this.#scrapes.push({ at, packed });
    this.#bytes += packed.length;
    while (this.#scrapes[0] !== undefined && (this.#bytes > maxBytes || this.#scrapes[0].at < at - this.#keepMs)) {
      this.#bytes -= this.#scrapes.shift()!.packed.length;
    }
  }

  async exposed(): Promise<ExposedMetric[]> {
    const series = new Map<string, MetricSample>();
    const metadata = new Map<string, MetricMetadata>();
    const lastOfEach = new Map(this.#scrapes.map((one) => [Math.floor(one.at / LISTED_EVERY_MS), one]));
    for (const { packed } of lastOfEach.values()) {
      const text = (await unpack(packed)).toString();
      parseMetadata(text).forEach((value, name) => metadata.set(name, value));
      for (const sample of parseSamples(text, ALL)) {
        series.set([sample.name, ...Object.keys(sample.labels)].join(), sample);
      }
    }
    return exposedIn([...series.values()], metadata);
  }

  async lines(panel: Panel, query: RangeQuery): Promise<PanelLines> {
    const from = query.from - Math.max(WINDOW_S * 1000, query.stepMs) - this.#intervalMs;
    const scrapes = this.#scrapes.filter(({ at }) => at >= from && at <= query.to);
    const history = new SampleHistory([panel], Math.max(1, scrapes.length), this.#intervalMs);
    let current = await samplesIn(scrapes[0], panel);
    for (const [n, { at }] of scrapes.entries()) {
      const next = await samplesIn(scrapes[n + 1], panel);
      // Fabric omits a counter until it counts. Without a zero before that, its first increase would be lost.
      const zeros = panel.how === 'gauge' ? [] : next.map(({ name, labels }) => ({ name, labels, value: 0 }));
      history.add(at, current.concat(zeros));
      current = next;
    }
    return history.lines(panel, query);
  }
}

async function samplesIn(scrape: Scrape | undefined, panel: Panel): Promise<MetricSample[]> {
  const text = scrape === undefined ? '' : `\n${(await unpack(scrape.packed)).toString()}\n`;
  const [first, last] = [text.indexOf(`\n${panel.metric}`), text.lastIndexOf(`\n${panel.metric}`)];
  return first === -1 ? [] : [...parseSamples(text.slice(first, text.indexOf('\n', last + 1)), samplesOf([panel]))];
}
