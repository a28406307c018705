import type { z } from 'zod';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Frozen } from '#base/frozen.ts';
import type { NodeHeights } from './heights.ts';
import type { LogSpecChange as HeldChange, LogSpecState as SavedLogSpec } from './logSpecs/logSpecs.ts';
import type { NodeRef, RangeQuery } from './metricsSource.ts';
import type { MonitoringContext } from './monitoring.ts';
import type { NodeState } from './nodes/nodeStates.ts';
import type { NodeTarget } from './nodes/nodeTarget.ts';
import { hasRole, requireOperator } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import type { ReplicaOptions } from '../http/replicas.ts';
import { HEALTH_EXAMPLE, LOG_SPEC_EXAMPLE, METRICS_EXAMPLE, MONITORING_EXAMPLE } from './examples.ts';
import {
  LogSpecChange,
  LogSpecRestore,
  LogSpecState,
  MonitoringState,
  NodeHealth,
  NodeMetrics,
  NodeMetricsQuery,
  NodeParams,
} from './schemas.ts';
import { jsonOperation } from '../http/operation.ts';

const TEXTS = defineTexts('monitoring', {
  addTarget: [
    'Add it to the file that you pass with --operations, in the format of Prometheus’ file-based service discovery.',
    '请将它添加到通过 --operations 传入的文件中，该文件采用 Prometheus 文件服务发现格式。',
  ],
  invalidRange: [
    'from must be before to, and the time range must not exceed 7 days.',
    '开始必须早于结束，且时间范围不得超过 7 天。',
  ],
  beforeTo: ['must be before to, by at most 7 days', '必须早于 to，且最多相差 7 天'],
});

export const EXAMPLE_NODE = { msp: 'Org1MSP', name: 'peer0.org1.example.com' };
const DEFAULT_RANGE_MS = 15 * MINUTE_MS;
const MAX_RANGE_MS = 7 * 24 * 60 * MINUTE_MS;
const POINTS = 120;
const MIN_STEP_MS = 5000;

export const getMonitoring = jsonOperation({
  id: 'getMonitoring',
  shows: 'records',
  path: '/api/v1/monitoring',
  tag: 'monitoring',
  summary: 'Health, version and heights of every monitored node, and the sources of metrics and alerts',
  answer: {
    name: 'MonitoringState',
    schema: MonitoringState,
    description: 'The current state of the nodes, cached for three seconds. `at` is the time when a height was read',
    example: MONITORING_EXAMPLE,
  },
  async handle({ principal }, { monitoring }: MonitoringContext) {
    const [states, { nodes, minuteAgo }, changes] = await Promise.all([
      monitoring.states.all(),
      monitoring.heights(),
      monitoring.logSpecs.changes(),
    ]);
    return {
      body: {
        metrics: monitoring.source.kind,
        alerts: monitoring.alerts.kind,
        mayChange: hasRole(principal.role, 'operator'),
        items: states.map((state) => healthOf(state, nodes.get(state.target.id), changes.get(state.target.id))),
        channels: Array.from(minuteAgo, ([channel, heightMinuteAgo]) => ({ channel, heightMinuteAgo })).toSorted(
          (a, b) => (a.channel < b.channel ? -1 : 1),
        ),
      },
    };
  },
});

export const getNodeHealth = jsonOperation({
  id: 'getNodeHealth',
  shows: 'records',
  path: '/api/v1/nodes/{msp}/{name}/health',
  tag: 'monitoring',
  summary: 'Health, version and heights of a node',
  params: NodeParams,
  answer: { name: 'NodeHealth', schema: NodeHealth, description: 'The current state', example: HEALTH_EXAMPLE },
  problems: ['node_not_monitored'],
  exampleParams: EXAMPLE_NODE,
  async handle({ params }, { monitoring }: MonitoringContext) {
    const target = targetOf(params, monitoring);
    const [state, { nodes }, changes] = await Promise.all([
      monitoring.states.of(target),
      monitoring.source.heights([target]),
      monitoring.logSpecs.changes(),
    ]);
    return { body: healthOf(state, nodes.get(target.id), changes.get(target.id)) };
  },
});

export const getNodeMetrics = jsonOperation({
  id: 'getNodeMetrics',
  shows: 'records',
  path: '/api/v1/nodes/{msp}/{name}/metrics',
  tag: 'monitoring',
  summary: 'Metrics of a node over time: CPU, memory, block height, durations, buffers',
  description: `From Prometheus if one is configured, otherwise from FTL's own scrapes of the last hour. About ${POINTS}
points, by default of the last 15 minutes. Rates and means cover one minute, or more if the step or four Prometheus scrapes take longer.
Panels whose ID starts with \`container\` come from Docker or Kubernetes, and reach back up to 30 days.`,
  params: NodeParams,
  query: NodeMetricsQuery,
  answer: {
    name: 'NodeMetrics',
    schema: NodeMetrics,
    description: 'Panels with their lines',
    example: METRICS_EXAMPLE,
  },
  problems: ['node_not_found', 'monitoring_unavailable'],
  exampleParams: EXAMPLE_NODE,
  async handle({ params, query }, context: MonitoringContext & { readonly options: ReplicaOptions }) {
    const node = await nodeOf(params, context);
    const source = context.monitoring.source.kind;
    const server = context.options.replicas?.name;
    const range = rangeOf(query.from, query.to);
    const { panels, since, problem, problemTranslations } = await context.monitoring.source.range(node, range);
    return {
      body: {
        node: node.id,
        source,
        ...(source === 'scraper' && server !== undefined && { server }),
        from: isoOf(range.from),
        to: isoOf(range.to),
        stepMs: range.stepMs,
        since: since === null ? null : isoOf(since),
        problem,
        ...(problemTranslations && { problemTranslations }),
        panels: panels.map(({ panel: { id, title, unit, metric }, lines, more }) => ({
          id,
          title: title[0],
          unit,
          metric,
          lines,
          more,
        })),
      },
    };
  },
});

const LOG_SPEC_PATH = '/api/v1/nodes/{msp}/{name}/logspec';
const LOG_SPEC_ANSWER = { name: 'LogSpecState', schema: LogSpecState, example: LOG_SPEC_EXAMPLE };

export const getLogSpec = jsonOperation({
  id: 'getLogSpec',
  shows: 'records',
  path: LOG_SPEC_PATH,
  tag: 'monitoring',
  summary: 'Log specification of a node',
  params: NodeParams,
  answer: { ...LOG_SPEC_ANSWER, description: 'The log specification' },
  problems: ['node_not_monitored', 'monitoring_unavailable'],
  exampleParams: EXAMPLE_NODE,
  async handle({ params }, { monitoring }: MonitoringContext) {
    return { body: specOf(await monitoring.logSpecs.read(targetOf(params, monitoring))) };
  },
});

export const putLogSpec = jsonOperation({
  id: 'putLogSpec',
  shows: 'records',
  method: 'put',
  path: LOG_SPEC_PATH,
  tag: 'monitoring',
  summary: 'Change the log specification of a node temporarily',
  description: `The previous specification is restored after \`minutes\`, and when the server stops, unless someone else has changed it in the meantime. It is
saved before the change, so it is also restored after a crash of the server. Requires the role \`operator\`. Debug logging is expensive: on a Go network, one
logger at debug level cost 14 % to 20 % of the throughput.`,
  params: NodeParams,
  body: { name: 'LogSpecChange', schema: LogSpecChange, example: { spec: 'gossip=debug:info', minutes: 10 } },
  answer: { ...LOG_SPEC_ANSWER, description: 'The new log specification' },
  problems: [
    'log_spec_refused',
    'forbidden',
    'decided_meanwhile',
    'node_not_monitored',
    'monitoring_unavailable',
    'log_spec_not_kept',
  ],
  exampleParams: EXAMPLE_NODE,
  async handle({ params, body, principal }, { monitoring }: MonitoringContext) {
    requireOperator(principal);
    const target = targetOf(params, monitoring);
    const state = await monitoring.logSpecs.change(
      target,
      body.spec,
      body.minutes * MINUTE_MS,
      principal.name,
      body.seen,
    );
    return { body: specOf(state) };
  },
});

export const deleteLogSpec = jsonOperation({
  id: 'deleteLogSpec',
  shows: 'records',
  method: 'delete',
  path: LOG_SPEC_PATH,
  tag: 'monitoring',
  summary: 'Restore the previous log specification of a node now',
  params: NodeParams,
  query: LogSpecRestore,
  answer: { ...LOG_SPEC_ANSWER, description: 'The new log specification' },
  problems: ['forbidden', 'decided_meanwhile', 'node_not_monitored', 'monitoring_unavailable'],
  exampleParams: EXAMPLE_NODE,
  async handle({ params, query, principal }, { monitoring }: MonitoringContext) {
    requireOperator(principal);
    return {
      body: specOf(await monitoring.logSpecs.restore(targetOf(params, monitoring), principal.name, query.seen)),
    };
  },
});

type Params = z.output<typeof NodeParams>;

function idOf({ msp, name }: Params): string {
  return msp === '-' ? name : `${msp}/${name}`;
}

/** @throws ApiProblem `node_not_monitored` */
function targetOf(params: Params, monitoring: MonitoringContext['monitoring']): NodeTarget {
  const target = monitoring.target(idOf(params));
  if (target !== null) {
    return target;
  }
  throw new ApiProblem('node_not_monitored', {
    detail: TEXTS.addTarget(),
  });
}

/** Also finds nodes that only traces contain, because Prometheus may scrape them. @throws ApiProblem `node_not_found` */
export async function nodeOf(params: Params, { monitoring, store }: MonitoringContext): Promise<NodeRef> {
  const id = idOf(params);
  const target = monitoring.target(id);
  if (target !== null) {
    return target;
  }
  const known = (await store.nodes()).find((node) => node.id === id);
  if (known === undefined || (known.kind !== 'peer' && known.kind !== 'orderer')) {
    throw new ApiProblem('node_not_found');
  }
  return { id, node: params.name, msp: known.msp ?? '', kind: known.kind };
}

/** @throws ApiProblem `invalid_request` */
export function rangeOf(fromText: string | undefined, toText: string | undefined): RangeQuery {
  const to = toText === undefined ? undefined : Date.parse(toText);
  const from = fromText === undefined ? (to ?? Date.now()) - DEFAULT_RANGE_MS : Date.parse(fromText);
  const until = to ?? (fromText === undefined ? Date.now() : Math.min(Date.now(), from + DEFAULT_RANGE_MS));
  const length = until - from;
  if (length <= 0 || length > MAX_RANGE_MS) {
    throw new ApiProblem('invalid_request', {
      detail: TEXTS.invalidRange(),
      issues: [
        {
          path: 'from',
          ...messageOf(TEXTS.beforeTo()),
        },
      ],
    });
  }
  const stepMs = Math.max(MIN_STEP_MS, Math.ceil(length / POINTS / 1000) * 1000);
  return { from, to: until, stepMs };
}

function healthOf(
  state: NodeState,
  known: NodeHeights | undefined,
  change: HeldChange | undefined,
): Frozen<z.output<typeof NodeHealth>> {
  const { target, health, failedChecks, problem, problemTranslations, version, checkedAt } = state;
  const { id, node, msp, kind } = target;
  return {
    id,
    node,
    msp,
    kind,
    health,
    failedChecks,
    problem,
    ...(problemTranslations && { problemTranslations }),
    version,
    checkedAt: isoOf(checkedAt),
    heights: (known?.heights ?? []).map(({ channel, height, at }) => ({ channel, height, at: isoOf(at) })),
    heightsProblem: known?.problem ?? null,
    ...(known?.problemTranslations && { heightsProblemTranslations: known.problemTranslations }),
    logSpecChange: change === undefined ? null : changeOf(change),
  };
}

function specOf({ spec, change }: SavedLogSpec): Frozen<z.output<typeof LogSpecState>> {
  return { spec, change: change === null ? null : changeOf(change) };
}

function changeOf(change: HeldChange): Frozen<z.output<typeof LogSpecState>>['change'] {
  return { ...change, until: isoOf(change.until) };
}

function isoOf(milliseconds: number): string {
  return new Date(milliseconds).toISOString();
}
