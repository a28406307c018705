import { memoised } from '#base/memoised.ts';
import { mspIdOf } from '../organizationOf.ts';
import type { ContainerEvent } from '../record/containerEvent.ts';
import { isUnknownNode } from '../record/identity.ts';
import type { Network } from './network.ts';

type Container = Pick<ContainerEvent, 'node' | 'role' | 'workload'>;

/** Returns the ID of a container's node. If its settings and its certificate name it differently, it is found by its workload. */
export function nodeOfContainer(network: Network, container: Container): string {
  const id = namedNode(network, container);
  return isUnknownNode(id) ? (nodesByWorkload(network).get(container.workload) ?? id) : id;
}

/** Maps workloads to nodes, because the collector renames a node once it finds another container with the same common name. */
const nodesByWorkload = memoised((network: Network) => {
  const events = network.factsAt('container.event').flatMap(({ record }) => record.ftl.container ?? []);
  const named = events.map((one) => [one.workload, namedNode(network, one)] as const);
  return new Map(named.filter(([, id]) => !isUnknownNode(id)));
});

function namedNode(network: Network, { node, role }: Container): string {
  const [msp, name] = [mspIdOf(node), node.slice(node.indexOf('/') + 1)];
  return network.resolve({ kind: role === 'orderer' ? role : 'peer', name, ...(msp !== null && { msp }) }).id;
}
