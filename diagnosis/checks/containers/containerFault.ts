import type { ContainerHypothesis } from '../../incidents/containerEvidence.ts';
import type { ContainerSignal } from '../../signals/containers.ts';
import { AREAS } from './texts.ts';

const KINDS = {
  peer: 'node_down',
  orderer: 'node_down',
  couchdb: 'state_database_unavailable',
  chaincode: 'chaincode_unavailable',
} as const;

type Particulars = Pick<ContainerHypothesis, 'from' | 'to' | 'title' | 'cause' | 'remedy' | 'evidence' | 'proves'>;

/** A hypothesis about a container. By default it says that the container's program is not running. */
export const containerFault = (
  container: ContainerSignal,
  fields: Particulars & Partial<ContainerHypothesis>,
): ContainerHypothesis => ({
  container,
  periods: [fields],
  kind: KINDS[container.role],
  area: AREAS[container.role],
  severity: container.role === 'chaincode' ? 'warning' : 'error',
  channel: null,
  nodes: [container.node],
  subject: container.slot,
  fit: () => null,
  ...fields,
});
