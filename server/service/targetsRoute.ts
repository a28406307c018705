import { z } from 'zod';
import { defineTexts } from '#trace/texts/templates.ts';
import type { FleetContext } from '../fleet/servedNetworks.ts';
import { jsonOperation } from '../http/operation.ts';
import { ApiProblem } from '../http/problems.ts';
import { requireMetricsReader } from './routes.ts';
import type { MonitoringContext } from '../monitoring/monitoring.ts';
import { targetGroups } from '../monitoring/nodes/nodeTarget.ts';

const TEXTS = defineTexts('targetsRoute', {
  unknown: ['FTL has not read the nodes from its store yet.', 'FTL 尚未从存储中读取节点。'],
});

const TargetGroups = z.array(z.object({ targets: z.array(z.string()), labels: z.record(z.string(), z.string()) }));

export const listTargets = jsonOperation({
  id: 'listTargets',
  shows: 'wholeNetwork',
  path: '/metrics/targets',
  tag: 'service',
  coversEverything: true,
  summary: 'The operations services of the monitored nodes, for Prometheus’ `http_sd_configs`',
  description: 'Needs the same rights as `/metrics`. A node that is down stays in the list.',
  answer: {
    name: 'TargetGroups',
    schema: TargetGroups,
    description: 'One group for each node',
    example: [
      {
        targets: ['peer0.org1.example.com:9443'],
        labels: { node: 'peer0.org1.example.com', msp: 'Org1MSP', kind: 'peer' },
      },
    ],
  },
  problems: ['unauthenticated', 'forbidden', 'monitoring_unavailable'],
  async handle({ request, principal }, context: FleetContext & MonitoringContext) {
    requireMetricsReader(request, principal, context);
    const { monitoring } = context;
    // After an error, Prometheus keeps its previous targets. An empty list would resolve the alerts of nodes that are down.
    if (!monitoring.knowsTargets()) {
      throw new ApiProblem('monitoring_unavailable', { detail: TEXTS.unknown() });
    }
    return { body: targetGroups(monitoring.targets()) };
  },
});
