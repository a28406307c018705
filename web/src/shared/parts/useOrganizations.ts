import { useMemo } from 'react';
import { useNodes } from '../api/monitoring.ts';
import { mspIdsOf } from '../model/mspIds.ts';
import { namesOrganization } from '../model/query.ts';

/** The network's MSP IDs, sorted. Null while they are loading, if the search names an organisation, perhaps by a prefix. */
export function useOrganizations(text: string): readonly string[] | null {
  const { data, isError } = useNodes();
  const known = useMemo(() => mspIdsOf(data?.items).toSorted(), [data]);
  return data === undefined && !isError && namesOrganization(text) ? null : known;
}
