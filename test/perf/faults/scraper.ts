import type { Layout } from '#localnet/layout.ts';
import { nodeMetrics } from '#localnet/nodeMetric.ts';
import { HOST } from '#localnet/ports.ts';
import { nodesOf, organizationOf } from './topology.ts';

const INTERVAL_MS = 10_000;
const SAMPLE = /^(?!go_|promhttp_)(\w+)(?<!_bucket)(?:\{(.*)\})? (\S+)$/gm;
const LABEL = /\w+="(?:[^"\\]|\\.)*"/g;

/** Scrapes all nodes as Prometheus does, without buckets and Go's own series. */
export class Scraper implements Disposable {
  readonly #samples = new Map<string, string[]>();
  readonly #timer: NodeJS.Timeout;

  constructor(layout: Layout) {
    this.#timer = setInterval(() => nodesOf(layout).forEach((node) => void this.#scrape(node)), INTERVAL_MS);
  }

  /** In the form of `promtool tsdb dump-openmetrics`. */
  dump(): string {
    const lines = [...this.#samples.keys()]
      .toSorted()
      .flatMap((series) => this.#samples.get(series)!.map((sample) => `${series} ${sample}\n`));
    return `${lines.join('')}# EOF\n`;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  async #scrape(node: ReturnType<typeof nodesOf>[number]): Promise<void> {
    const text = await nodeMetrics(`${HOST}:${node.operationsPort}`, INTERVAL_MS / 2).catch(() => '');
    const seconds = (Date.now() / 1000).toFixed(3);
    const kind = 'adminPort' in node ? 'orderer' : 'peer';
    const target = [`kind="${kind}"`, `msp="${organizationOf(node.host)}MSP"`, `node="${node.host}"`];
    for (const [, name, labels = '', value] of text.matchAll(SAMPLE)) {
      const series = `${name}{${[...(labels.match(LABEL) ?? []), ...target].toSorted().join()}}`;
      const samples = this.#samples.get(series) ?? [];
      samples.push(`${value} ${seconds}`);
      this.#samples.set(series, samples);
    }
  }
}
