import { memoised } from '../../../../base/memoised.ts';
import { useNodes } from '../api/monitoring.ts';
import type { NodeList } from '../api/types.ts';
import { commonName, displayNames } from '../model/names.ts';
import { userText } from '../model/userText.ts';

const NONE: NodeList['items'] = [];
const namesOf = memoised((nodes: NodeList['items']) => displayNames(nodes.map(({ id }) => id)));

/** The short names of all nodes of the network by ID, so that a node has the same name on every page. Empty while they are loading. */
export function useNodeNames(): ReadonlyMap<string, string> {
  return namesOf(useNodes({ refetchOnMount: false }).data?.items ?? NONE);
}

export function useNodeName(): (id: string) => string {
  const names = useNodeNames();
  return (id) => names.get(id) ?? userText(commonName(id));
}
