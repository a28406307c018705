import { CONTAINER_PANELS } from '#diagnosis/metricPanels.ts';
import { nodeOfContainer } from '#trace/topology/nodeOfContainer.ts';
import { between, lastUntil } from '#diagnosis/signals/time.ts';
import {
  downsample,
  readUsage,
  seriesOf,
  type UsageColumn,
  type UsagePeriod,
} from '#trace/checkpoints/usageHistory.ts';
import type { WholeReader } from '#trace/reader.ts';
import type { Line, MetricsSource, NodeMetrics, NodeRef, PanelLines, RangeQuery } from './metricsSource.ts';
import { MonitoringError, troubleOf } from './monitoringError.ts';

/** A longer pause between samples than this is shown as a gap. */
const HOLDS_MS = 60_000;

type Store = Pick<WholeReader, 'checkpoints' | 'network'>;

/** Adds the resources of a node's container and of its CouchDB, which need no operations service. */
export const withContainerPanels = (source: MetricsSource, store: Store): MetricsSource => ({
  kind: source.kind,
  exposed: (node) => source.exposed(node),
  lines: (node, panel, query) => source.lines(node, panel, query),
  heights: (nodes) => source.heights(nodes),
  proposals: (nodes, since) => source.proposals(nodes, since),
  close: () => source.close(),
  async range(node, query) {
    // Store errors are ignored, so that metrics are also served while the store is down.
    const series = await usageOf(store, node).catch(() => []);
    const panels = CONTAINER_PANELS.flatMap(({ used, limit, ...panel }): PanelLines | [] => {
      const lines = series
        .flatMap(({ role, periods }) => [
          lineOf(role, periods, used, query),
          ...(limit === undefined ? [] : [lineOf(`${role} limit`, periods, limit, query)]),
        ])
        .filter(({ points }) => points.some(([, value]) => value !== null));
      return lines.length === 0 ? [] : { panel: { ...panel, how: 'gauge', by: 'container' }, lines, more: 0 };
    });
    if (panels.length === 0) {
      return source.range(node, query);
    }
    const metrics = await source.range(node, query).catch(withoutMetrics);
    const since = Math.min(metrics.since ?? Infinity, ...series.map(({ periods }) => periods[0]?.at ?? Infinity));
    return {
      ...metrics,
      panels: [...panels, ...metrics.panels],
      since: source.kind === 'scraper' ? since : metrics.since,
    };
  },
});

function withoutMetrics(error: unknown): NodeMetrics {
  if (error instanceof MonitoringError) {
    return { panels: [], since: null, ...troubleOf(error) };
  }
  throw error;
}

async function usageOf(store: Store, { id, kind }: NodeRef) {
  const network = await store.network();
  const known = network.facts.findLast(
    ({ record: { ftl } }) =>
      ftl.point === 'container.event' && ftl.container !== undefined && nodeOfContainer(network, ftl.container) === id,
  );
  const node = known?.record.ftl.container?.node ?? id;
  const roles = kind === 'peer' ? [kind, 'couchdb'] : [kind];
  return Promise.all(roles.map(async (role) => ({ role, periods: await readUsage(store, seriesOf(node, role)) })));
}

function lineOf(
  name: string,
  periods: readonly UsagePeriod[],
  column: UsageColumn,
  { from, to, stepMs }: RangeQuery,
): Line {
  const points: [number, number | null][] = [];
  for (let time = to; time >= from; time -= stepMs) {
    const last = lastUntil(periods, time);
    const held = last !== undefined && time - last.at < Math.max(last.widthMs, HOLDS_MS) ? [last] : [];
    const within = between(periods, time - stepMs, time);
    points.unshift([
      time,
      downsample(
        (within.length > 0 ? within : held).map(({ sample }) => sample),
        column,
      ) ?? null,
    ]);
  }
  return { name, points };
}
