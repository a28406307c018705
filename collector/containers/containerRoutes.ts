import type { Route } from '../deliver/targets.ts';
import { peerTarget } from './blocks/peerTarget.ts';
import type { ContainerContext } from './containerContext.ts';
import type { ContainerNode } from './containerNode.ts';
import type { FollowedContainer } from './followedContainer.ts';

/** How probes reach a node in a container. A peer for which the wallet has an identity gets a `client`. @throws SourceProblem */
export async function containerRoute(
  host: FollowedContainer,
  node: ContainerNode,
  context: ContainerContext,
): Promise<Route> {
  const { ledger, port = ledger?.port ?? 7050, commonName = node.name, msp, address: advertised } = node;
  const address = await context.platform.addressOf(host.container, port);
  // The user allowed a node's keys only for pulling that node's blocks.
  const options = { ...context.options, useNodeKeys: false };
  const client = ledger && (await peerTarget({ host, node, ledger }, { ...context, options }).catch(() => undefined));
  return client
    ? { ...client, advertised, client }
    : { service: ledger ? 'peer' : 'orderer', address, advertised, node: { name: commonName, msp } };
}
