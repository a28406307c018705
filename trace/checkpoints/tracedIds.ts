import type { WholeReader } from '../reader.ts';
import { isFabricNode } from './foundNodes.ts';
import type { Inventory } from './inventory.ts';

/**
 * Gives the nodes of containers the IDs that they have in traces. Certificates may be unreadable Secrets or share a name, so the records
 * tell which certificate belongs to which node. Containers that would get the same ID keep their own.
 */
export async function withTracedIds<T extends Inventory>(
  inventories: readonly T[],
  store: Pick<WholeReader, 'network'>,
): Promise<readonly T[]> {
  const pods = inventories.flatMap(({ source, nodes }) =>
    source === 'kubernetes' || source === 'docker' ? nodes.filter(isFabricNode) : [],
  );
  if (pods.length === 0) {
    return inventories;
  }
  const network = await store.network();
  const ids = new Map<string, string>();
  const byTracedId = Map.groupBy(pods, ({ id, kind, name, msp }) => {
    const traced = network.resolve({ kind, name, ...(msp !== null && { msp }) });
    return traced.msp !== null && network.nodes.some((one) => one.id === traced.id) ? traced.id : id;
  });
  for (const [traced, [first, ...others]] of byTracedId) {
    if (others.every(({ id }) => id === first!.id)) {
      ids.set(first!.id, traced);
    }
  }
  return inventories.map((inventory) => ({
    ...inventory,
    nodes: inventory.nodes.map((node) => ({ ...node, id: ids.get(node.id) ?? node.id })),
  }));
}
