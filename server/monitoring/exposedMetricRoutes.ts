import { z } from 'zod';
import { MAX_LINES } from '#diagnosis/metricPanels.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { jsonOperation } from '../http/operation.ts';
import { ApiProblem } from '../http/problems.ts';
import { METRICS_EXAMPLE } from './examples.ts';
import { MAX_METRICS, METRIC_TYPES, panelOf } from './exposedMetrics.ts';
import { type NodeRef, nodeRefsOf } from './metricsSource.ts';
import type { MonitoringContext } from './monitoring.ts';
import { EXAMPLE_NODE, nodeOf, rangeOf } from './routes.ts';
import { NodeMetrics, NodeMetricsQuery, NodeParams } from './schemas.ts';

const TEXTS = defineTexts('exposedMetrics', {
  unknownMetric: [
    'FTL has no samples of this metric from this node. A counter may be missing until it first counts.',
    'FTL 没有该节点的这项指标的样本。计数器在首次计数之前可能不存在。',
  ],
  unknownLabel: ['This metric has no such label.', '该指标没有这个标签。'],
});

const PATH = '/api/v1/nodes/{msp}/{name}/exposed-metrics';
/** With the node itself, a chart has one line of each colour. */
const MAX_TWINS = 5;
/** The value of `by` that adds up all series. No label can have this name. */
const SUM = '-';
const Panel = NodeMetrics.shape.panels.element;

const ExposedMetric = z.object({
  name: z.string(),
  type: z.enum(METRIC_TYPES).describe('A summary counts as a histogram. Without a declared type, the name decides'),
  help: z.string().describe('As the node words it. Empty if it does not'),
  labels: z.array(z.string()),
});
const EXAMPLE = {
  name: 'ledger_blockchain_height',
  type: 'gauge',
  help: 'Height of the chain in blocks.',
  labels: ['channel'],
};

export const listExposedMetrics = jsonOperation({
  id: 'listExposedMetrics',
  shows: 'records',
  path: PATH,
  tag: 'monitoring',
  summary: 'All metrics that a node has exposed in the last hour',
  params: NodeParams,
  answer: {
    name: 'ExposedMetrics',
    schema: z.object({ items: z.array(ExposedMetric) }),
    description: `At most ${MAX_METRICS} metrics, sorted by name`,
    example: { items: [EXAMPLE] },
  },
  problems: ['node_not_found', 'monitoring_unavailable'],
  exampleParams: EXAMPLE_NODE,
  async handle({ params }, context: MonitoringContext) {
    return { body: { items: await context.monitoring.source.exposed(await nodeOf(params, context)) } };
  },
});

export const getExposedMetric = jsonOperation({
  id: 'getExposedMetric',
  shows: 'records',
  path: `${PATH}/{metric}`,
  tag: 'monitoring',
  summary: 'Any metric of a node over time, beside the other nodes of its kind',
  description: `A counter is given as its rate per second, and a histogram as its mean. Each node has at most ${MAX_LINES} lines. Up to
${MAX_TWINS} other nodes follow the node, those of its own organisation first. Without Prometheus, FTL has the last hour.`,
  params: NodeParams.extend({
    metric: z
      .string()
      .max(256)
      .regex(/^[A-Za-z_:][\w:]*$/),
  }),
  query: NodeMetricsQuery.extend({
    by: z
      .string()
      .max(256)
      .regex(/^(?:-|[A-Za-z_]\w*)$/)
      .optional()
      .describe(
        'The label whose values get a line each, or `-` for the sum of all series. By default `channel`, if the metric has it',
      ),
    statistic: z
      .enum(['mean', 'rate'])
      .optional()
      .describe('For a histogram: the mean or the rate of its observations'),
  }),
  answer: {
    name: 'ExposedMetricChart',
    schema: NodeMetrics.pick({ from: true, to: true, stepMs: true }).extend({
      metric: ExposedMetric,
      how: z.enum(['gauge', 'rate', 'mean']),
      unit: Panel.shape.unit,
      by: z.string().nullable(),
      nodes: z.array(Panel.pick({ lines: true, more: true }).extend({ node: z.string() })),
      moreNodes: z.int().describe('Number of nodes of the same kind that were left out'),
    }),
    description: 'The lines of the node, and then those of the other nodes',
    example: {
      from: METRICS_EXAMPLE.from,
      to: METRICS_EXAMPLE.to,
      stepMs: METRICS_EXAMPLE.stepMs,
      metric: EXAMPLE,
      how: 'gauge',
      unit: 'count',
      by: 'channel',
      nodes: [{ node: METRICS_EXAMPLE.node, lines: METRICS_EXAMPLE.panels[0]!.lines, more: 0 }],
      moreNodes: 0,
    },
  },
  problems: ['node_not_found', 'metric_not_found', 'monitoring_unavailable'],
  exampleParams: { ...EXAMPLE_NODE, metric: EXAMPLE.name },
  async handle({ params, query }, context: MonitoringContext) {
    const { source } = context.monitoring;
    const [node, range] = [await nodeOf(params, context), rangeOf(query.from, query.to)];
    const metric = (await source.exposed(node)).find(({ name }) => name === params.metric);
    if (metric === undefined) {
      throw new ApiProblem('metric_not_found', { detail: TEXTS.unknownMetric() });
    }
    const { by = metric.labels.includes('channel') ? 'channel' : SUM } = query;
    if (by !== SUM && !metric.labels.includes(by)) {
      throw new ApiProblem('metric_not_found', { detail: TEXTS.unknownLabel() });
    }
    const panel = panelOf(metric, by === SUM ? null : by, query.statistic);
    const twins = await twinsOf(node, context);
    const nodes = await Promise.all(
      [node, ...twins.slice(0, MAX_TWINS)].map(async (one) => {
        const { lines, more } = await source.lines(one, panel, range);
        return { node: one.id, lines, more };
      }),
    );
    const period = {
      from: new Date(range.from).toISOString(),
      to: new Date(range.to).toISOString(),
      stepMs: range.stepMs,
    };
    const moreNodes = Math.max(0, twins.length - MAX_TWINS);
    return { body: { ...period, metric, how: panel.how, unit: panel.unit, by: panel.by, nodes, moreNodes } };
  },
});

/** The other nodes of the same kind whose metrics FTL may have, those of the same organisation first. */
async function twinsOf(node: NodeRef, { monitoring, store }: MonitoringContext): Promise<NodeRef[]> {
  const traced = monitoring.source.kind === 'prometheus' ? await store.nodes() : [];
  const all = [...nodeRefsOf(traced.filter(({ hidden }) => hidden === undefined)), ...monitoring.targets()];
  return [...new Map(all.map((one) => [one.id, one])).values()]
    .filter(({ id, kind }) => kind === node.kind && id !== node.id)
    .toSorted((a, b) => Number(b.msp === node.msp) - Number(a.msp === node.msp) || (a.id < b.id ? -1 : 1));
}
