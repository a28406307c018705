import { withoutNotices } from '#diagnosis/incidents/notices.ts';
import { shownIncidents } from '#diagnosis/incidents/readIncidents.ts';
import { isBound } from '#trace/visibility.ts';
import { messageOf } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { activeAlerts, type AlertModules } from './alerts/activeAlerts.ts';
import { type Alert, sortAlerts } from './alerts/alerts.ts';
import { affectedNodes, concerns } from './alerts/alertSubject.ts';
import { describeAlert, type ListedAlert } from './alerts/describeAlert.ts';
import { alertOfIncident } from './alerts/incidentAlerts.ts';
import { type RuleAlertsContext, withRuleAlerts } from './alerts/ruleAlerts.ts';
import { nodeRefsOf } from './metricsSource.ts';
import { hasRole, type Principal, requireOperator } from '../http/principal.ts';
import { ApiProblem } from '../http/problems.ts';
import { ALERT_EXAMPLE } from './examples.ts';
import type { MonitoringContext } from './monitoring.ts';
import { AlertList, AlertQuery, AlertTest } from './schemas.ts';
import { noticesOf } from '../names/nameNotices.ts';
import { jsonOperation } from '../http/operation.ts';
import type { InputIssue } from '../http/parseInput.ts';
import { absenceText } from '../http/unknownText.ts';

const TEXTS = defineTexts('alertRequests', {
  onlyOperators: [
    'Only operators without limits on what they see can send a test alert.',
    '只有可以查看全部内容的运维人员才能发送测试告警。',
  ],
  unknownNode: ['no node has the name {id}', '没有名为 {id} 的节点'],
});

export const MAX_ALERTS = 500;

export type AlertsContext = AlertModules & RuleAlertsContext;

export const listAlerts = jsonOperation({
  id: 'listAlerts',
  shows: 'recordsAndContents',
  path: '/api/v1/alerts',
  tag: 'monitoring',
  summary: 'Active alerts, the most severe first',
  description:
    'One alert for each open incident, for each batch of certificates that expire within 30 days and for each custom rule with new findings, and the alerts of rules: from Alertmanager, else from Prometheus, else from FTL’s own evaluation of the shipped rules. If a rule reports the same fault as an incident, its alert has the ID in `incident` and stands for both.',
  query: AlertQuery,
  answer: {
    name: 'AlertList',
    schema: AlertList,
    description: 'The alerts',
    example: { source: 'alertmanager', items: [ALERT_EXAMPLE], total: 1 },
  },
  problems: ['monitoring_unavailable'],
  exampleQuery: 'node=Org1MSP/peer0.org1.example.com',
  async handle({ query: { node, state, strict }, principal }, context: MonitoringContext & RuleAlertsContext) {
    const { alerts: source, push } = context.monitoring;
    const { items: all, trouble } = await (state === 'ended' ? endedAlerts(context) : listedAlerts(context, principal));
    const found = node === undefined ? all : all.filter((alert) => concerns(alert, node));
    const unknown = node !== undefined && found.length === 0 ? await unknownNode(node, context) : [];
    return {
      body: {
        source: source.kind,
        items: found.slice(0, MAX_ALERTS),
        total: found.length,
        ...trouble,
        ...(push !== null && hasRole(principal.role, 'operator') && { destinations: push.states() }),
        ...noticesOf(unknown, strict),
      },
    };
  },
});

export const sendTestAlert = jsonOperation({
  id: 'sendTestAlert',
  shows: 'wholeNetwork',
  method: 'post',
  path: '/api/v1/alerts/test',
  tag: 'monitoring',
  summary: 'Send a test alert to the destinations of `--receivers` and `--alert-push`',
  description:
    'Sends the alert `FtlTestAlert` once, without retries. `problem` of a destination says why it was not accepted. The alert names the receiver’s `channels` that no record contains. Requires the role `operator`, without limits on what the user sees.',
  answer: {
    name: 'AlertTest',
    schema: AlertTest,
    description: 'The result for each destination',
    example: {
      destinations: [
        {
          address: 'http://127.0.0.1:9093',
          format: 'alertmanager',
          lastSentAt: '2026-11-21T00:20:43.600Z',
          problem: null,
        },
      ],
    },
  },
  problems: ['forbidden'],
  async handle({ principal }, { monitoring, store }: MonitoringContext) {
    requireOperator(principal);
    if (isBound(principal.visibility)) {
      throw new ApiProblem('forbidden', {
        detail: TEXTS.onlyOperators(),
      });
    }
    // Store errors are ignored, because a test alert must also be sent while the store is failing.
    const known = (await store.channels().catch(() => [])).flatMap(({ channel }) => channel || []);
    return { body: { destinations: (await monitoring.push?.test(principal.name, known)) ?? [] } };
  },
});

/** Returns the firing alerts of incidents, of metric rules and of custom rules, the most severe first. */
export async function listedAlerts(context: AlertsContext, principal: Principal) {
  const { alerts, trouble } = await activeAlerts(context);
  const all = sortAlerts(withRuleAlerts(alerts, await context.rules.alerts(principal)));
  return { items: await listed(all, context), trouble };
}

async function endedAlerts(context: AlertModules): ReturnType<typeof listedAlerts> {
  const ended = withoutNotices(await shownIncidents(context.store)).incidents.filter(({ to }) => to !== null);
  return {
    items: await listed(
      ended.map((incident) => alertOfIncident(incident)),
      context,
    ),
    trouble: null,
  };
}

/** Returns a notice if the node is unknown, because an empty list of alerts would make the node look healthy. */
async function unknownNode(id: string, { monitoring, store }: MonitoringContext): Promise<readonly InputIssue[]> {
  if (monitoring.target(id) !== null) {
    return [];
  }
  const stored = (await store.nodes().catch(() => [])).map((node) => node.id);
  // A stored ID may also match without the MSP ID, because some records do not contain the node's MSP.
  if (stored.length === 0 || stored.some((one) => one === id || id.endsWith(`/${one}`))) {
    return [];
  }
  const known = [...new Set([...monitoring.targets().map((target) => target.id), ...stored])];
  const what = TEXTS.unknownNode({ id });
  const message = absenceText(store, what, id, known);
  return [{ path: 'node', ...messageOf(message) }];
}

/** Describes each alert with its nodes. Nodes that FTL does not monitor are looked up in the store, if it can be read. */
async function listed(alerts: readonly Alert[], { monitoring, store }: AlertModules): Promise<ListedAlert[]> {
  const targets = monitoring?.targets() ?? [];
  const isUnresolved = (alert: Alert): boolean =>
    alert.node !== null && affectedNodes(alert, targets).nodes.length === 0;
  const stored = alerts.some(isUnresolved) ? await store.nodes().catch(() => []) : [];
  const known = [...targets, ...nodeRefsOf(stored)];
  return alerts.map((alert) =>
    Object.assign(describeAlert(alert), affectedNodes(alert, isUnresolved(alert) ? known : targets)),
  );
}
