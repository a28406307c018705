import type { Alert, AlertSubject } from './alerts.ts';
import type { NodeRef } from '../metricsSource.ts';
import { labelFit } from '../nodes/nodeLabels.ts';

/** The nodes or the organisation that an alert concerns. */
export interface AffectedNodes {
  /** Node IDs; several if the alert has no MSP ID and more than one organisation has a node of that name. */
  readonly nodes: readonly string[];
  /** MSP ID, if the alert concerns an organisation as a whole. */
  readonly organisation: string | null;
}

/**
 * Assigns an alert to nodes. Its labels are matched like those of Prometheus targets. The ID of an unknown node is taken from the alert.
 * An alert with an MSP ID but without a node concerns the organisation.
 */
export function affectedNodes(
  { node, msp, labels, nodes: given }: AlertSubject & Pick<Alert, 'labels'>,
  known: readonly NodeRef[],
): AffectedNodes {
  const nodes = given ?? known.filter((one) => labelFit(one, labels) !== null).map(({ id }) => id);
  if (nodes.length > 0) {
    return { nodes, organisation: null };
  }
  if (node === null) {
    return { nodes: [], organisation: msp === '' ? null : msp };
  }
  if (node.includes('/')) {
    return { nodes: [node], organisation: null };
  }
  return { nodes: msp === null || msp === '' ? [] : [`${msp}/${node}`], organisation: null };
}

/** Whether the alert concerns the node, or its organisation as a whole. */
export function concerns({ nodes, organisation }: AffectedNodes, id: string): boolean {
  return nodes.includes(id) || (organisation !== null && id.startsWith(`${organisation}/`));
}
