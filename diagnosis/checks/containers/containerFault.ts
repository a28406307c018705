import type { ContainerHypothesis } from '../../incidents/containerEvidence.ts';
import type { ContainerSignal } from '../../signals/containers.ts';

const BY_ROLE = {
  peer: { kind: 'node_down', area: 'peers', severity: 'error' },
  orderer: { kind: 'node_down', area: 'ordering', severity: 'error' },
  couchdb: { kind: 'state_database_unavailable', area: 'peers', severity: 'error' },
  chaincode: { kind: 'chaincode_unavailable', area: 'chaincode', severity: 'warning' },
} as const;

type Particulars = Pick<ContainerHypothesis, 'from' | 'to' | 'title' | 'cause' | 'remedy' | 'evidence' | 'proves'>;

/** A hypothesis about a container. By default it says that the container's program is not running. */
export const containerFault = (
  container: ContainerSignal,
  fields: Particulars & Partial<ContainerHypothesis>,
): ContainerHypothesis => ({
  container,
  periods: [fields],
  ...BY_ROLE[container.role],
  ifHarmless: fields.proves === 'nothing' ? 'drop' : null,
  channel: null,
  nodes: [container.node],
  subject: container.slot,
  fit: () => null,
  ...fields,
});
