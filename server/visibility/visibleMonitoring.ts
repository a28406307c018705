import { HIDDEN_TEXT } from '#store/visible/hideText.ts';
import type { VisibleStore } from '#store/visible/visibleStore.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import { isOwn } from '#trace/search/view.ts';
import { isBound } from '#trace/visibility.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { affectedNodes } from '../monitoring/alerts/alertSubject.ts';
import type { Alert } from '../monitoring/alerts/alerts.ts';
import { describeAlert } from '../monitoring/alerts/describeAlert.ts';
import type { Heights, NodeHeights } from '../monitoring/heights.ts';
import type { MetricsSource, NodeRef, PanelLines } from '../monitoring/metricsSource.ts';
import type { MonitoringView } from '../monitoring/monitoring.ts';
import type { NodeState } from '../monitoring/nodes/nodeStates.ts';
import { ApiProblem } from '../http/problems.ts';
import { visibleInventories } from './visibleInventories.ts';

const TEXTS = defineTexts('visibleMonitoring', {
  ownNodes: ['You can see only the metrics of your own organisations’ nodes.', '您只能查看自己组织的节点的指标。'],
});

const HIDDEN_CHECK = { component: HIDDEN_TEXT, reason: HIDDEN_TEXT };

function withoutTexts(alert: Alert): Alert {
  const { runbook_url: runbook } = alert.annotations;
  return { ...alert, annotations: runbook === undefined ? {} : { runbook_url: runbook } };
}

/** Health, metrics, alerts and log specifications of the nodes of the user's own organisations, on visible channels. */
export function visibleMonitoring(
  all: MonitoringView,
  store: Pick<VisibleStore, 'visibility' | 'reports'>,
): MonitoringView {
  const { visibility } = store;
  const { channels } = visibility;
  const isOwnNode = ({ msp }: { readonly msp: string }): boolean => isOwn(visibility, msp === '' ? null : msp);
  const isSeen = (channel: string): boolean => channels?.includes(channel) !== false;
  const targets = () => all.targets().filter(isOwnNode);

  const heightsOf = ({ nodes, minuteAgo }: Heights): Heights => ({
    nodes: new Map(
      [...nodes].map(([id, known]): [string, NodeHeights] => [
        id,
        { ...known, heights: known.heights.filter(({ channel }) => isSeen(channel)) },
      ]),
    ),
    minuteAgo: new Map([...minuteAgo].filter(([channel]) => isSeen(channel))),
  });
  /** Lines by chaincode are hidden from users limited to channels, because a chaincode can be on any channel. */
  const linesOf = (panel: PanelLines): PanelLines =>
    channels === null || (panel.panel.by !== 'channel' && panel.panel.by !== 'chaincode')
      ? panel
      : {
          ...panel,
          lines: panel.panel.by === 'channel' ? panel.lines.filter(({ name }) => isSeen(name)) : [],
          more: 0,
        };
  const requireOwn = (node: NodeRef): void => {
    if (!isOwnNode(node)) {
      throw new ApiProblem('node_not_found', { isAboutVisibility: true, detail: TEXTS.ownNodes() });
    }
  };
  const source: MetricsSource = {
    kind: all.source.kind,
    // Any other label may name or count something of a hidden channel, and so may a sum over the channels.
    async exposed(node) {
      requireOwn(node);
      const metrics = await all.source.exposed(node);
      return channels === null
        ? metrics
        : metrics
            .filter(({ labels }) => labels.length === 0 || labels.includes('channel'))
            .map((one) => Object.assign({}, one, { labels: one.labels.filter((label) => label === 'channel') }));
    },
    async lines(node, panel, query) {
      const isUnlabelled = async () =>
        (await all.source.exposed(node)).some(({ name, labels }) => name === panel.id && labels.length === 0);
      const isShown = isOwnNode(node) && (channels === null || panel.by === 'channel' || (await isUnlabelled()));
      return isShown ? linesOf(await all.source.lines(node, panel, query)) : { panel, lines: [], more: 0 };
    },
    async range(node, query) {
      requireOwn(node);
      const metrics = await all.source.range(node, query);
      return { ...metrics, panels: metrics.panels.map(linesOf) };
    },
    heights: async (nodes) => heightsOf(await all.source.heights(nodes.filter(isOwnNode))),
    // Limited users get no proposal metrics, because these include calls on hidden channels and calls of other organisations.
    proposals: async (nodes, since) => (isBound(visibility) ? new Map() : all.source.proposals(nodes, since)),
    close: () => Promise.resolve(),
  };

  /** A user limited to organisations sees no alert that lacks a node and an organisation, because it may concern any of them. */
  const isSeenAlert = (alert: Alert): boolean => {
    const { nodes, organisation } = affectedNodes(alert, all.targets());
    const msps = [...nodes.map(mspIdOf), ...(organisation === null ? [] : [organisation])];
    const isAboutOwn =
      visibility.organizations === null || (msps.length > 0 && msps.every((msp) => isOwn(visibility, msp)));
    return isAboutOwn && (alert.channel === null || isSeen(alert.channel));
  };

  /** Removes the texts of alerts that contain hidden names, because an alert about a whole node can quote its health checks. */
  const activeAlerts = async (): Promise<Alert[]> => {
    const alerts = (await all.alerts.active()).filter(isSeenAlert);
    if (alerts.length === 0) {
      return alerts;
    }
    const reports = await store.reports();
    return alerts.map((alert) => {
      const { summary, description } = describeAlert(alert);
      return reports.showsWords(`${summary} ${description ?? ''}`) ? alert : withoutTexts(alert);
    });
  };

  /** Replaces the failed health checks that contain hidden names, such as the name of a hidden channel. */
  const stateSeen = async (state: NodeState): Promise<NodeState> => {
    if (state.failedChecks.length === 0) {
      return state;
    }
    const reports = await store.reports();
    const failedChecks = state.failedChecks.map((check) =>
      reports.showsWords(`${check.component} ${check.reason}`) ? check : HIDDEN_CHECK,
    );
    return { ...state, failedChecks: [...new Set(failedChecks)] };
  };
  const statesOf: MonitoringView['states']['ofEach'] = async (nodes) =>
    Promise.all((await all.states.ofEach(nodes.filter(isOwnNode))).map(stateSeen));

  return {
    source,
    targets,
    knowsTargets: () => all.knowsTargets(),
    inventories: () => (isBound(visibility) ? visibleInventories(all.inventories(), visibility) : all.inventories()),
    target: (id) => targets().find((target) => target.id === id) ?? null,
    heights: async () => heightsOf(await all.source.heights(targets())),
    states: {
      all: () => statesOf(targets()),
      ofEach: statesOf,
      of: async (target) => stateSeen(await all.states.of(target)),
    },
    alerts: { kind: all.alerts.kind, active: activeAlerts },
    push: isBound(visibility) ? null : all.push,
    logSpecs: {
      read: (target) => all.logSpecs.read(target),
      change: (target, spec, forMs, by) => all.logSpecs.change(target, spec, forMs, by),
      restore: (target, by) => all.logSpecs.restore(target, by),
      changes: async () =>
        new Map([...(await all.logSpecs.changes())].filter(([id]) => isOwn(visibility, mspIdOf(id)))),
    },
  };
}
