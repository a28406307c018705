import { nodeOfContainer } from '#trace/topology/nodeOfContainer.ts';
import { type AnyReader, isLimited } from '#trace/reader.ts';
import { CONTAINER_EXITS, runsNode } from '#trace/record/containerEvent.ts';

/** When the container of each node last exited, in milliseconds by ID. A limited reader has no such records. */
export async function lastExits(store: AnyReader): Promise<ReadonlyMap<string, number>> {
  const exits = new Map<string, number>();
  if (isLimited(store)) {
    return exits;
  }
  const network = await store.network();
  for (const { record } of network.facts) {
    const { container } = record.ftl;
    if (container !== undefined && runsNode(container) && CONTAINER_EXITS.some((exit) => exit === container.event)) {
      const id = nodeOfContainer(network, container);
      exits.set(id, Math.max(exits.get(id) ?? 0, Date.parse(record['@timestamp'])));
    }
  }
  return exits;
}
