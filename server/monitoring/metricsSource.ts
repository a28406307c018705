import type { ProposalCounts } from '#diagnosis/verdict/evidence.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { ExposedMetric } from './exposedMetrics.ts';
import type { Heights } from './heights.ts';
import type { Trouble } from './monitoringError.ts';
import type { NodeTarget } from './nodes/nodeTarget.ts';
import type { Panel } from '#diagnosis/metricPanels.ts';

/** Identifies a node. `url` is absent if only Prometheus scrapes the node. */
export type NodeRef = Pick<NodeTarget, 'id' | 'node' | 'msp' | 'kind' | 'authority'> & { readonly url?: URL };

export function nodeRefOf(id: string, kind: NodeRef['kind'], msp = mspIdOf(id)): NodeRef {
  return { id, node: id.slice(id.indexOf('/') + 1), msp: msp ?? '', kind };
}

/** The peers and orderers among a store's nodes. */
export function nodeRefsOf(nodes: readonly NodeSummary[]): NodeRef[] {
  return nodes.flatMap(({ id, kind, msp }) =>
    kind === 'peer' || kind === 'orderer' ? [nodeRefOf(id, kind, msp)] : [],
  );
}

export interface RangeQuery {
  /** Milliseconds since 1970. */
  readonly from: number;
  readonly to: number;
  readonly stepMs: number;
}

export interface Line {
  /** Value of the label that splits the panel into lines; '' if there is none. */
  readonly name: string;
  /** Milliseconds since 1970 and the value; null in gaps. */
  readonly points: readonly (readonly [number, number | null])[];
}

export interface PanelLines {
  readonly panel: Panel;
  readonly lines: readonly Line[];
  /** Number of lines that were left out. */
  readonly more: number;
}

/** The metrics of a node. `problem` says why samples are missing or outdated. */
export interface NodeMetrics extends Trouble {
  /** All panels of this kind of node. A panel has no lines if the node did not expose its metric in the time range. */
  readonly panels: readonly PanelLines[];
  /** Time of the oldest sample; null if it is unknown. */
  readonly since: number | null;
}

/** A source of the nodes' metrics over time. */
export interface MetricsSource {
  readonly kind: 'prometheus' | 'scraper';
  /** @throws MonitoringError */
  range(node: NodeRef, query: RangeQuery): Promise<NodeMetrics>;
  /** All metrics that the node has exposed in the last hour. @throws MonitoringError */
  exposed(node: NodeRef): Promise<readonly ExposedMetric[]>;
  /** The lines of any metric. @throws MonitoringError */
  lines(node: NodeRef, panel: Panel, query: RangeQuery): Promise<PanelLines>;
  /** Block heights of these nodes. Never rejects; a failure is in `problem` of each node. */
  heights(nodes: readonly NodeRef[]): Promise<Heights>;
  /** The peers' counters of proposals. Never rejects. @param since in milliseconds */
  proposals(nodes: readonly NodeRef[], since: number): Promise<ProposalCounts>;
  close(): Promise<void>;
}
