import type { Alert, MonitoringState, NetworkNode, NodeHealth } from '../../shared/api/types.ts';
import { isMonitoringHidden } from '../../shared/model/health.ts';
import { commonName, mspOf, organisation } from '../../shared/model/names.ts';
import { nodesTexts } from '../texts.ts';
import { type ChannelHeight, heightMeasure, type KnownHeights } from './heights.ts';

export interface NodeRow {
  readonly id: string;
  readonly name: string;
  readonly kind: 'peer' | 'orderer';
  /** Null if the node is not monitored. */
  readonly health: NodeHealth | null;
  /** Its health and alerts are hidden from this account. */
  readonly isHidden: boolean;
  readonly channels: readonly ChannelHeight[];
  /** Number of breaks in its record stream; null if none is collected, or if they are hidden. */
  readonly breaks: number | null;
  readonly alerts: readonly Alert[];
}

export interface OrganisationNodes {
  readonly msp: string;
  readonly label: string;
  readonly nodes: readonly NodeRow[];
  /** Problems of the organisation, not of one of its nodes. */
  readonly alerts: readonly Alert[];
}

interface Known {
  /** Nodes from the records. */
  readonly nodes: readonly NetworkNode[];
  /** Nodes with a known operations service. */
  readonly health: readonly NodeHealth[];
  /** The channels' heights a minute ago, from metrics. */
  readonly channels?: MonitoringState['channels'] | undefined;
  readonly ledgers?: KnownHeights['ledgers'];
  readonly alerts: readonly Alert[];
}

/** Peers and orderers from records and operations services, by organisation. */
export function organisationsOf({ nodes, health, channels, ledgers, alerts }: Known): OrganisationNodes[] {
  const measure = heightMeasure({ ledgers, channels, health });
  const watched = new Map(health.map((one) => [one.id, one]));
  const told = new Map(nodes.map((node) => [node.id, node]));
  const rows = [...new Set([...told.keys(), ...watched.keys()])].flatMap((id) => {
    const row = rowOf(id);
    return row === null ? [] : [row];
  });
  const msps = [...new Set(rows.map(mspNameOf))].toSorted();
  return msps.map((msp) => ({
    msp,
    label: msp === '' ? nodesTexts.text('unknownOrganization') : (organisation(msp) ?? msp),
    nodes: rows.filter((row) => mspNameOf(row) === msp).toSorted(byKindAndName),
    alerts: alerts.filter((alert) => alert.organisation === msp),
  }));

  function rowOf(id: string): NodeRow | null {
    const node = told.get(id);
    const state = watched.get(id) ?? null;
    const kind = state?.kind ?? node?.kind;
    if (kind !== 'peer' && kind !== 'orderer') {
      return null;
    }
    return {
      id,
      name: commonName(id),
      kind,
      health: state,
      isHidden: state === null && isMonitoringHidden(node),
      channels: measure(node, state),
      breaks: node?.observed === true && node.hidden === undefined ? node.streamBreaks.length : null,
      alerts: alerts.filter((alert) => alert.nodes.includes(id)),
    };
  }
}

const mspNameOf = ({ id }: NodeRow) => mspOf(id) ?? '';

function byKindAndName(a: NodeRow, b: NodeRow): number {
  if (a.kind !== b.kind) {
    return a.kind === 'peer' ? -1 : 1;
  }
  return a.name < b.name ? -1 : 1;
}
