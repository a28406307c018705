import { Counter, type Registry } from 'prom-client';
import { sleep } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { untilTick } from '#base/ticks.ts';
import type { ProposalCounts } from '#diagnosis/verdict/evidence.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ExposedMetric } from '../exposedMetrics.ts';
import { MAX_BYTES, MAX_NODE_BYTES, ScrapeArchive } from './scrapeArchive.ts';
import type { Heights, NodeHeights } from '../heights.ts';
import type { Scraped } from './scraped.ts';
import { heightsMinuteAgo, lastHeights } from './scrapedHeights.ts';
import { PROPOSAL_SERIES, scrapedProposals, withProposalSeries } from './scrapedProposals.ts';
import type { MetricsSource, NodeMetrics, NodeRef, PanelLines, RangeQuery } from '../metricsSource.ts';
import { MonitoringError, NO_TROUBLE, StarvedError, type Trouble, troubleOf } from '../monitoringError.ts';
import type { NodeClient } from '../nodes/nodeClient.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';
import { type Panel, PANELS, panelsOf } from '#diagnosis/metricPanels.ts';
import { parseSamples } from '#trace/metrics/prometheusText.ts';
import { type Warning, warningOf } from '../../http/warnings.ts';
import { MAX_NODE_SERIES, MAX_SERIES, SampleHistory, samplesOf, SeriesBudget } from './sampleHistory.ts';

const TEXTS = defineTexts('scraper', {
  unknownTarget: [
    'FTL does not know its operations service. Add it to the file that you pass with --operations',
    'FTL 不知道其运维服务。请将它添加到通过 --operations 传入的文件中',
  ],
  tooManySeries: [
    'The charts of some nodes lack lines, because FTL keeps at most {perNode} series of a node and {limit} in all, and none with a very long label. Let Prometheus scrape the nodes, and pass its address with --prometheus',
    '部分节点的图表缺少曲线，因为 FTL 对每个节点最多保留 {perNode} 个序列，总共最多 {limit} 个，且不保留标签过长的序列。请让 Prometheus 抓取这些节点，并通过 --prometheus 传入其地址',
  ],
  unreadable: ['{node} could not be read', '无法读取 {node}'],
});

export const UNKNOWN_TARGET = troubleOf(messageOf(TEXTS.unknownTarget()));

export interface ScraperOptions {
  /** Milliseconds between two scrapes of a node. */
  readonly intervalMs: number;
  /** Milliseconds to keep samples. */
  readonly keepMs: number;
  /** Maximum number of series of all nodes together. The samples of further series are dropped and counted. */
  readonly maxSeries: number;
}

export const SCRAPER: ScraperOptions = { intervalMs: 5000, keepMs: 3_600_000, maxSeries: MAX_SERIES };

interface ScraperModules {
  readonly targets: () => readonly NodeTarget[];
  readonly client: NodeClient;
  readonly registry: Registry;
  readonly now?: () => number;
  /** Called after each round of scrapes of the reachable nodes. */
  readonly onRound?: () => void;
  readonly onScrape?: ((target: NodeTarget, at: number, text: string) => void) | undefined;
}

const CONCURRENCY = 12;

/**
 * Scrapes the nodes and keeps the metrics of the last hour, if there is no Prometheus. Nodes whose last scrape failed are scraped
 * separately, so that they do not delay the others.
 */
export class Scraper implements MetricsSource {
  readonly kind = 'scraper';
  readonly #options: ScraperOptions;
  readonly #modules: ScraperModules;
  readonly #now: () => number;
  readonly #wanted = samplesOf(PANELS);
  readonly #budget: SeriesBudget;
  readonly #nodes = new Map<string, Scraped>();
  readonly #archives = new Map<string, ScrapeArchive>();
  readonly #scrapes: Counter<'result'>;
  readonly #cut: Counter;
  /** The nodes whose last scrape had samples that were dropped. */
  readonly #cutNodes = new Set<string>();
  readonly #stop = new AbortController();
  #targets: ReadonlySet<string> = new Set();
  #silent: Promise<void> | null = null;
  #ended: Promise<void> | null = null;

  constructor(options: Partial<ScraperOptions>, modules: ScraperModules) {
    this.#options = { ...SCRAPER, ...options };
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
    this.#budget = new SeriesBudget(this.#options.maxSeries);
    const registers = [modules.registry];
    this.#scrapes = new Counter({
      name: 'ftl_server_scrapes_total',
      help: 'Scrapes of nodes, by result.',
      labelNames: ['result'],
      registers,
    });
    this.#cut = new Counter({
      name: 'ftl_server_scraped_samples_cut_total',
      help: 'Dropped samples, because there are too many series.',
      registers,
    });
  }

  get warning(): Warning | null {
    return this.#cutNodes.isDisjointFrom(this.#targets)
      ? null
      : warningOf('metrics', TEXTS.tooManySeries({ perNode: MAX_NODE_SERIES, limit: this.#options.maxSeries }));
  }

  start(): void {
    this.#ended ??= this.#run();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await Promise.all([this.#ended, this.#silent]);
  }

  /** All scraped nodes. */
  get nodes(): readonly Scraped[] {
    return [...this.#nodes.values()];
  }

  range(node: NodeRef, query: RangeQuery): Promise<NodeMetrics> {
    const known = this.#nodes.get(node.id);
    const history = known?.history;
    const panels = panelsOf(node.kind).map((panel) => history?.lines(panel, query) ?? { panel, lines: [], more: 0 });
    return Promise.resolve({ panels, since: history?.since ?? null, ...this.#troubleOf(node) });
  }

  exposed({ id }: NodeRef): Promise<ExposedMetric[]> {
    return this.#archives.get(id)?.exposed() ?? Promise.resolve([]);
  }

  lines({ id }: NodeRef, panel: Panel, query: RangeQuery): Promise<PanelLines> {
    return this.#archives.get(id)?.lines(panel, query) ?? Promise.resolve({ panel, lines: [], more: 0 });
  }

  heights(nodes: readonly NodeRef[]): Promise<Heights> {
    const now = this.#now();
    const each = nodes.map((node): [string, NodeHeights] => {
      const known = this.#nodes.get(node.id);
      return [node.id, { heights: known === undefined ? [] : lastHeights(known, now), ...this.#troubleOf(node) }];
    });
    return Promise.resolve({ nodes: new Map(each), minuteAgo: heightsMinuteAgo(this.#nodes.values(), now) });
  }

  proposals(nodes: readonly NodeRef[], since: number): Promise<ProposalCounts> {
    const each = nodes.flatMap(({ id }) => {
      const known = this.#nodes.get(id);
      return known?.failure === null ? [[id, scrapedProposals(known.history, since)] as const] : [];
    });
    return Promise.resolve(new Map(each));
  }

  #troubleOf({ id }: NodeRef): Trouble {
    const known = this.#nodes.get(id);
    const cut = known?.target.route?.problem;
    const failure = cut === undefined ? (known?.failure ?? null) : messageOf(cut);
    if (failure !== null) {
      return troubleOf(failure);
    }
    return known !== undefined || this.#targets.has(id) ? NO_TROUBLE : UNKNOWN_TARGET;
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      const dueAt = performance.now() + untilTick(this.#options.intervalMs);
      await this.#round();
      if (!signal.aborted) {
        this.#modules.onRound?.();
      }
      await sleep(Math.max(0, Math.ceil(dueAt - performance.now())), signal);
    }
  }

  /** Scrapes every node once. Removes nodes that are not targets any more. */
  async scrapeAll(): Promise<void> {
    await this.#round();
    await this.#silent;
  }

  /** Resolves when the nodes whose last scrape succeeded have been scraped. */
  async #round(): Promise<void> {
    const targets = this.#modules.targets();
    this.#targets = new Set(targets.map(({ id }) => id));
    for (const [id, { history }] of this.#nodes) {
      if (this.#targets.has(id)) {
        continue;
      }
      history.clear();
      this.#nodes.delete(id);
      this.#archives.delete(id);
    }
    const { true: answering = [], false: others = [] } = Object.groupBy(targets, ({ id }) =>
      this.#nodes.get(id)?.failure === null ? 'true' : 'false',
    );
    this.#silent ??= this.#scrapeEach(others).finally(() => (this.#silent = null));
    await this.#scrapeEach(answering);
  }

  async #scrapeEach(targets: readonly NodeTarget[]): Promise<void> {
    const queue = [...targets];
    const work = async (): Promise<void> => {
      for (let target = queue.shift(); target !== undefined; target = queue.shift()) {
        await this.#scrape(target);
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
  }

  async #scrape(target: NodeTarget): Promise<void> {
    const { intervalMs, keepMs } = this.#options;
    const { id } = target;
    if (this.#stop.signal.aborted || !this.#targets.has(id)) {
      return;
    }
    const known = this.#nodes.get(id);
    const history =
      known?.history ??
      new SampleHistory([...PANELS, ...PROPOSAL_SERIES], Math.ceil(keepMs / intervalMs) + 1, intervalMs, this.#budget);
    try {
      const text = await this.#modules.client.metrics(target, this.#stop.signal);
      this.#scrapes.inc({ result: 'ok' });
      // The target may have been removed in the meantime.
      if (!this.#targets.has(id)) {
        return;
      }
      const cut = history.add(this.#now(), withProposalSeries(parseSamples(text, this.#wanted)));
      this.#cut.inc(cut);
      if (cut > 0) {
        this.#cutNodes.add(id);
      } else {
        this.#cutNodes.delete(id);
      }
      this.#nodes.set(id, { target, history, failure: null });
      const archive = getOrMake(this.#archives, id, () => new ScrapeArchive(intervalMs, keepMs));
      archive.add(this.#now(), text, Math.min(MAX_NODE_BYTES, MAX_BYTES / this.#targets.size));
      this.#modules.onScrape?.(target, this.#now(), text);
    } catch (error) {
      if (this.#stop.signal.aborted) {
        return;
      }
      const failure =
        error instanceof MonitoringError
          ? error
          : new MonitoringError('bad_answer', TEXTS.unreadable({ node: target.node }), { cause: error });
      const { code, message, translations } = failure;
      this.#scrapes.inc({ result: code });
      const isStarved = error instanceof StarvedError;
      const earlier = known?.failure?.isStarved ? null : known?.failure;
      // A starved scrape neither begins nor ends a failure of the node.
      if (!this.#targets.has(id) || (isStarved && earlier)) {
        return;
      }
      const since = Math.max(earlier?.since ?? this.#now(), target.route?.brokenAt ?? -Infinity);
      this.#nodes.set(id, {
        target,
        history,
        failure: { since, code, message, ...(isStarved && { isStarved }), ...(translations && { translations }) },
      });
    }
  }
}
