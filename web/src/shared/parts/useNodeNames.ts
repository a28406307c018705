import { useMemo } from 'react';
import { useNodes } from '../api/monitoring.ts';
import { displayNames } from '../model/names.ts';

/** The short names of all nodes of the network by ID, so that a node has the same name on every page. Empty while they are loading. */
export function useNodeNames(): ReadonlyMap<string, string> {
  const { data } = useNodes();
  return useMemo(() => displayNames(data?.items.map(({ id }) => id) ?? []), [data]);
}
