import type { StoredRecord } from '../record/record.ts';
import type { Network } from '../topology/network.ts';
import { type NodeState, nodeStatesOf } from './nodeStates.ts';

/** By node ID: its states, oldest first. */
export type NodeHistories = ReadonlyMap<string, readonly NodeState[]>;

/** By the first fact of a network, which stays the same object while its store extends the network. */
const latest = new WeakMap<StoredRecord, { readonly basis: string; readonly histories: NodeHistories }>();

/** Computed again only after a start or news about a node's identity, because most new facts, such as elections, change no setting. */
export function historiesOfNodes(network: Network): NodeHistories {
  const [first] = network.facts;
  if (first === undefined) {
    return new Map();
  }
  const counts = (['node.start', 'node.identity'] as const).map((point) => network.factsAt(point).length);
  const basis = JSON.stringify([counts, network.nodes.map(({ id }) => id)]);
  if (latest.get(first)?.basis !== basis) {
    latest.set(first, { basis, histories: nodeStatesOf(network) });
  }
  return latest.get(first)!.histories;
}
