import { z } from 'zod';
import { BoundedMap } from '#base/boundedMap.ts';
import type { ProposalCounts } from '#diagnosis/verdict/evidence.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ExposedMetric } from '../exposedMetrics.ts';
import type { Heights } from '../heights.ts';
import { NO_TROUBLE, troubleOf } from '../monitoringError.ts';
import type { Line, MetricsSource, NodeMetrics, NodeRef, PanelLines, RangeQuery } from '../metricsSource.ts';
import { type SeenTarget, TARGET_LABELS, targetOf } from '../nodes/nodeLabels.ts';
import { type Panel, panelsOf, WINDOW_S } from '#diagnosis/metricPanels.ts';
import type { PrometheusClient } from './prometheusClient.ts';
import { prometheusExposed } from './prometheusExposed.ts';
import { PrometheusHeights, Vector } from './prometheusHeights.ts';
import { prometheusProposals } from './prometheusProposals.ts';
import { firstLines, timesOf } from '../panelLines.ts';

const TEXTS = defineTexts('prometheusSource', {
  noTarget: [
    'Prometheus has no target for this node. FTL looks for its labels node and msp, or its address or name in instance',
    'Prometheus 中没有该节点的目标。FTL 查找其标签 node 和 msp，或 instance 中的地址或名称',
  ],
  warning: ['Prometheus returned a warning: {warning}', 'Prometheus 返回了警告：{warning}'],
});

const Labels = z.record(z.string(), z.string());
export const Matrix = z.object({
  /** For example from Thanos, if some of its stores are unavailable. */
  warnings: z.array(z.string()).optional(),
  data: z.object({
    result: z.array(z.object({ metric: Labels, values: z.array(z.tuple([z.number(), z.string()])) })),
  }),
});
/** Cache duration in milliseconds of a node's target, and of the fact that it has none. */
const KNOWN_MS = 60_000;
const UNKNOWN_MS = 5000;
const UNKNOWN = troubleOf(messageOf(TEXTS.noTarget()));
const warningText = (warning: string) => troubleOf(messageOf(TEXTS.warning({ warning })));
const MAX_KNOWN = 500;
/** The limit for each panel. It is higher than the number of lines shown, so that the omitted lines can be counted. */
const MAX_SERIES = 200;
const MAX_WARNING = 300;

/** Metrics from Prometheus. */
export class PrometheusSource implements MetricsSource {
  readonly kind = 'prometheus';
  readonly #client: PrometheusClient;
  readonly #heights: PrometheusHeights;
  readonly #now: () => number;
  readonly #targets = new BoundedMap<string, { readonly until: number; readonly target: ScrapedTarget | null }>(
    MAX_KNOWN,
  );

  constructor(client: PrometheusClient, now: () => number = Date.now) {
    this.#client = client;
    this.#heights = new PrometheusHeights(client, now);
    this.#now = now;
  }

  async range(node: NodeRef, query: RangeQuery): Promise<NodeMetrics> {
    const target = await this.#targetOf(node, query.to);
    const panels = panelsOf(node.kind);
    if (target === null) {
      return { panels: panels.map((panel) => ({ panel, lines: [], more: 0 })), since: null, ...UNKNOWN };
    }
    const filled = await Promise.all(panels.map((panel) => this.#lines(panel, target, query)));
    const warning = filled.every(({ lines }) => lines.length === 0) ? filled.find((one) => one.warning)?.warning : null;
    return {
      panels: filled,
      since: null,
      ...(warning == null ? NO_TROUBLE : warningText(warning)),
    };
  }

  async exposed(node: NodeRef): Promise<ExposedMetric[]> {
    const target = await this.#targetOf(node, this.#now());
    return target === null ? [] : prometheusExposed(this.#client, target.selector);
  }

  async lines(node: NodeRef, panel: Panel, query: RangeQuery): Promise<PanelLines> {
    const target = await this.#targetOf(node, query.to);
    return target === null ? { panel, lines: [], more: 0 } : this.#lines(panel, target, query);
  }

  heights(nodes: readonly NodeRef[]): Promise<Heights> {
    return this.#heights.of(nodes);
  }

  proposals(nodes: readonly NodeRef[], since: number): Promise<ProposalCounts> {
    return prometheusProposals(this.#client, nodes, { since, now: this.#now() }).catch(() => new Map());
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  async #lines(
    panel: Panel,
    target: ScrapedTarget,
    query: RangeQuery,
  ): Promise<PanelLines & { readonly warning: string | undefined }> {
    const { data, warnings } = await this.#client.get(
      '/api/v1/query_range',
      {
        query: expressionOf(panel, target, query.stepMs),
        start: String(query.from / 1000),
        end: String(query.to / 1000),
        step: String(query.stepMs / 1000),
        limit: String(MAX_SERIES),
      },
      Matrix,
    );
    const lines = data.result
      .map(({ metric, values }) => ({ name: panel.by === null ? '' : (metric[panel.by] ?? ''), values }))
      .toSorted((a, b) => (a.name < b.name ? -1 : 1))
      .map(({ name, values }) => ({ name, points: pointsOf(values, query) }));
    return { ...firstLines(panel, lines), warning: warnings?.[0]?.slice(0, MAX_WARNING) };
  }

  /** The target of the node at that time; null if there is none. Its labels depend on the scrape configuration. */
  async #targetOf(node: NodeRef, at: number): Promise<ScrapedTarget | null> {
    const now = this.#now();
    const past = at < now - KNOWN_MS;
    const known = past ? undefined : this.#targets.get(node.id);
    if (known !== undefined && known.until > now) {
      return known.target;
    }
    const time = String(Math.min(at, now) / 1000);
    const { data } = await this.#client.get('/api/v1/query', { query: scrapesOf(node), time }, Vector);
    const target = scrapedTarget(node, data.result);
    if (past) {
      return target;
    }
    this.#targets.set(node.id, { until: now + (target === null ? UNKNOWN_MS : KNOWN_MS), target });
    return target;
  }
}

/** The Prometheus target of a node. */
interface ScrapedTarget {
  readonly selector: string;
  /** Scrape interval in seconds; null before the second scrape. */
  readonly intervalS: number | null;
}

/** Distinguishes intervals from times in the response. */
const INTERVAL_LABEL = 'ftl_interval';

/**
 * A query for the last scrape and the scrape interval of each target that may be the node. Prometheus, Thanos and Mimir have no common
 * API for the interval. Covers an hour, so that the metrics of a stopped node can still be shown.
 */
function scrapesOf({ node, url, authority }: NodeRef): string {
  const selectors = [
    `node=${JSON.stringify(node)}`,
    `instance=~${JSON.stringify(`${escapedPattern(node)}(:[0-9]+)?`)}`,
    ...(url === undefined ? [] : [`instance=${JSON.stringify(authority ?? url.host)}`]),
  ];
  const times = `(${selectors.map((one) => `timestamp(up{${one}})`).join(' or ')})`;
  const counts = `(${selectors.map((one) => `count_over_time(up{${one}}[15m])`).join(' or ')})`;
  const interval = `(max_over_time(${times}[15m:15s]) - min_over_time(${times}[15m:15s])) / (${counts} - 1)`;
  return `max_over_time(${times}[1h:15s]) or label_replace(${interval}, "${INTERVAL_LABEL}", "s", "", "")`;
}

function scrapedTarget(node: NodeRef, answer: z.output<typeof Vector>['data']['result']): ScrapedTarget | null {
  const seen = answer.filter(({ metric }) => metric[INTERVAL_LABEL] === undefined);
  const selector = selectorFor(
    node,
    seen.map(({ metric, value }) => ({ labels: metric, seen: Number(value[1]) })),
  );
  if (selector === null) {
    return null;
  }
  const interval = answer.find(
    ({ metric }) =>
      metric[INTERVAL_LABEL] !== undefined && selectorFor(node, [{ labels: metric, seen: 0 }]) === selector,
  );
  const intervalS = Number(interval?.value[1] ?? Number.NaN);
  return { selector, intervalS: Number.isFinite(intervalS) && intervalS > 0 ? Math.ceil(intervalS) : null };
}

export function escapedPattern(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

/** PromQL selector of the node's target. */
export function selectorFor(node: NodeRef, targets: readonly SeenTarget[]): string | null {
  const found = targetOf(node, targets);
  if (found === null) {
    return null;
  }
  const { labels } = found;
  const matchers = TARGET_LABELS.flatMap((name) =>
    labels[name] === undefined ? [] : [`${name}=${JSON.stringify(labels[name])}`],
  );
  return `{${matchers.join(',')}}`;
}

function expressionOf({ metric, how, by }: Panel, { selector, intervalS }: ScrapedTarget, stepMs: number): string {
  const window = `[${rateWindowS(intervalS ?? 0, stepMs / 1000)}s]`;
  const sum = (inner: string): string => `sum ${by === null ? '' : `by (${by}) `}(${inner})`;
  if (how === 'gauge') {
    return sum(`${metric}${selector}`);
  }
  if (how === 'rate') {
    return sum(`rate(${metric}${selector}${window})`);
  }
  const of = (part: string): string => sum(`rate(${metric}_${part}${selector}${window})`);
  return `${of('sum')} / (${of('count')} > 0)`;
}

/** Like Grafana's `$__rate_interval`: four intervals, or a step plus an interval, because a rate needs two scrapes and one may fail. */
function rateWindowS(intervalS: number, stepS: number): number {
  return Math.ceil(Math.max(WINDOW_S, stepS, 4 * intervalS, intervalS === 0 ? 0 : stepS + intervalS));
}

/** A point for each step. Prometheus omits steps without a value. */
function pointsOf(values: readonly (readonly [number, string])[], query: RangeQuery): Line['points'] {
  const byStep = new Map(
    values.map(([seconds, text]) => [Math.round((seconds * 1000 - query.from) / query.stepMs), text]),
  );
  return timesOf(query).map((at, index) => {
    const value = Number(byStep.get(index) ?? Number.NaN);
    return [at, Number.isFinite(value) ? value : null] as const;
  });
}
