import type { UserStore } from '#store/traceStore.ts';
import { isLimited } from '#trace/reader.ts';
import { historiesOfNodes, type NodeHistories } from '#trace/settings/nodeHistories.ts';

/** The releases and settings of the nodes that the user may see. */
export const readHistories = async (store: UserStore): Promise<NodeHistories> =>
  isLimited(store) ? store.nodeHistories() : historiesOfNodes(await store.network());

/** A whole ID selects only its node, although it may be a part of other IDs. Without a text, no node is selected. */
export function nodesNamed(ids: readonly string[], text: string | undefined): ReadonlySet<string> {
  const part = text?.toLowerCase();
  const matching = part === undefined ? [] : ids.filter((id) => id.toLowerCase().includes(part));
  return new Set(text !== undefined && matching.includes(text) ? [text] : matching);
}

const spelling = (name: string): string => name.toLowerCase().replaceAll('_', '.');

/** Accepts a part of a name, also in the spelling of an environment variable. */
export const isNamed = (name: string, text = ''): boolean =>
  spelling(name).includes(spelling(text.replace(/^(?:CORE|ORDERER)_/, '')));
