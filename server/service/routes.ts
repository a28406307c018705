import type { Request } from 'express';
import type { z } from 'zod';
import { RECORD_VERSION } from '#trace/record/record.ts';
import { isBound } from '#trace/visibility.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Frozen } from '#base/frozen.ts';
import { exposition } from '../http/metrics.ts';
import { checkNetworks } from '../fleet/networksHealth.ts';
import type { NetworkList, FleetContext } from '../fleet/servedNetworks.ts';
import type { Principal } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { shownNotices } from '../http/warnings.ts';
import { checkHealth, type HealthContext } from '../health/health.ts';
import { isReadable } from '../health/readiness.ts';
import { jsonOperation, type JsonOperation, rawOperation } from '../http/operation.ts';
import type { ServerContext } from '../context.ts';
import { Health } from '../health/schemas.ts';
import { Readiness, Version } from './schemas.ts';

const TEXTS = defineTexts('service', {
  ownMetrics: [
    'Only users who see everything can read the metrics of the server.',
    '只有可以查看全部内容的用户才能读取服务器指标。',
  ],
});

/** The major version is part of the API's paths. */
export const API_VERSION = '1.0.0';

export const healthz = jsonOperation({
  id: 'healthz',
  shows: 'records',
  path: '/healthz',
  tag: 'service',
  isPublic: true,
  coversEverything: true,
  summary: 'Health of the server',
  description:
    'Healthy means that the store can be read, that the collector of the same process can write to it, that few summaries wait for an update, and that the audit trail can be written. A server with several networks is healthy as long as one network is healthy. `failed_checks` lists the unhealthy networks, and `/networks/{network}/healthz` gives the health of a single network. `failed_checks` of a healthy server also contains problems that do not stop it, such as a new TLS certificate that is invalid, or an OTLP export that fails. Operators without limits also get notices about settings, such as a name that matches nothing. Clients that have to sign in first get only the status.',
  answer: {
    name: 'Health',
    schema: Health,
    description: 'The server is healthy',
    example: { status: 'OK', time: '2026-11-21T00:20:43.600Z', backlog: 0 },
  },
  otherStatuses: { 503: 'The server is unhealthy; `failed_checks` contains the reasons' },
  async handle({ principal }, context: FleetContext & HealthContext) {
    const checked = await checkHealth(context);
    const health = visibleHealth(withServerChecks(checked, context, principal), principal, context.networks);
    return { body: health, status: health.status === 'OK' ? 200 : 503 };
  },
});

/** Adds the checks that concern all networks. Warnings leave the server healthy. */
function withServerChecks(
  health: Frozen<z.output<typeof Health>>,
  { access, warnings, options }: Pick<ServerContext, 'access' | 'warnings' | 'options'>,
  principal: Principal,
): Frozen<z.output<typeof Health>> {
  const trail = access?.failedCheck() ?? null;
  const notices = shownNotices([...(access?.notices ?? []), ...(options.settingNotices?.() ?? [])], principal);
  const failed = [...(health.failed_checks ?? []), ...(trail === null ? [] : [trail]), ...warnings.all, ...notices];
  const status = trail === null ? health.status : 'Service Unavailable';
  return failed.length === 0 ? health : { ...health, status, failed_checks: failed };
}

/** `healthz` of the whole server. It also answers while no network runs. */
export const healthzOfNetworks = {
  ...healthz,
  scope: 'server',
  async handle({ principal }, context: FleetContext) {
    const { all } = context.networks;
    const only = all.every(({ name }) => name === null) ? all[0]?.api : null;
    const checked = await (only ? checkHealth(only.context) : checkNetworks(context.networks, principal.networks));
    const health = visibleHealth(withServerChecks(checked, context, principal), principal, context.networks);
    return { body: health, status: health.status === 'OK' ? 200 : 503 };
  },
} satisfies JsonOperation<FleetContext>;

/** Everyone gets the same status. Details need access to a network, and the backlog needs access to all of its data. */
function visibleHealth(
  { status, time, backlog, ...details }: Frozen<z.infer<typeof Health>>,
  { networks, visibility }: Principal,
  { all }: NetworkList,
) {
  const seesAny = all.some(({ name }) => networks?.includes(name) !== false);
  return { status, time, backlog: seesAny && !isBound(visibility) ? backlog : null, ...(seesAny ? details : {}) };
}

export const readyz = jsonOperation({
  id: 'readyz',
  shows: 'records',
  path: '/readyz',
  tag: 'service',
  scope: 'server',
  isPublic: true,
  coversEverything: true,
  summary: 'Whether the server is ready for requests',
  description:
    'For readiness probes and load balancers. The server is ready unless reads fail in the stores of all its networks, or it cannot use the accounts that other servers share. A backlog, a slow store or failing writes leave it ready; `/healthz` reports them.',
  answer: { name: 'Readiness', schema: Readiness, description: 'The server is ready', example: { status: 'OK' } },
  otherStatuses: { 503: 'No store can be read, or the shared accounts cannot be used' },
  async handle(_input, { networks, access }: FleetContext) {
    const readable = await Promise.all(networks.all.map(async ({ api }) => api !== null && isReadable(api.context)));
    const isReady = readable.includes(true) && access?.hasConflict !== true;
    return { body: { status: isReady ? 'OK' : 'Service Unavailable' } as const, status: isReady ? 200 : 503 };
  },
});

export const livez = jsonOperation({
  id: 'livez',
  shows: 'nothing',
  path: '/livez',
  tag: 'service',
  scope: 'server',
  isPublic: true,
  coversEverything: true,
  summary: 'Whether the process responds',
  description:
    'For liveness probes. A failed probe kills FTL, so the response does not depend on rate limits or the store.',
  answer: { name: 'Readiness', schema: Readiness, description: 'The process responds', example: { status: 'OK' } },
  handle: async () => ({ body: { status: 'OK' } as const }),
});

/** @throws ApiProblem `forbidden` */
export function requireMetricsReader(
  request: Request,
  { networks, visibility }: Principal,
  { access }: Pick<ServerContext, 'access'>,
): void {
  access?.requireMetricsReader(request);
  if (access === null && (networks !== undefined || isBound(visibility))) {
    throw new ApiProblem('forbidden', {
      detail: TEXTS.ownMetrics(),
    });
  }
}

export const metrics = rawOperation({
  id: 'metrics',
  shows: 'wholeNetwork',
  path: '/metrics',
  tag: 'service',
  scope: 'server',
  coversEverything: true,
  summary: 'Metrics of the server, and of the collector if it runs in the same process',
  headers: {
    Accept:
      '`application/openmetrics-text` selects the OpenMetrics format, in which durations have trace IDs as exemplars',
  },
  answer: { mediaType: 'text/plain', description: 'Prometheus exposition format' },
  problems: ['unauthenticated', 'forbidden'],
  async handle({ request, principal }, context: FleetContext, response) {
    requireMetricsReader(request, principal, context);
    const registries = new Set([...context.networks.registries, context.metrics.registry]);
    const { type, text } = await exposition(request.get('Accept'), [...registries]);
    response.set('Content-Type', type).set('Cache-Control', 'no-store').set('Vary', 'Accept').send(text);
  },
});

export const version = jsonOperation({
  id: 'version',
  shows: 'nothing',
  path: '/version',
  tag: 'service',
  scope: 'server',
  summary: 'Versions of FTL, its API and its record schema, and whether it shows the demonstration',
  answer: {
    name: 'Version',
    schema: Version,
    description: 'The versions',
    example: { version: '0.1.0', api: API_VERSION, recordVersion: 1, node: 'v26.10.0', demonstration: false },
  },
  async handle(_input, { options }: FleetContext) {
    return {
      body: {
        version: options.version,
        api: API_VERSION,
        recordVersion: RECORD_VERSION,
        node: process.version,
        demonstration: options.demonstration !== undefined,
        ...(options.demonstration?.faults && { demonstrationNetwork: true as const }),
      },
    };
  },
});
