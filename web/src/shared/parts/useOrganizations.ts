import { useMemo } from 'react';
import { useNodes } from '../api/monitoring.ts';
import { mspIdsOf } from '../model/mspIds.ts';
import { namesOrganization } from '../model/query.ts';

/** MSP IDs of the network, in order. Null while they are loading and the search names an organisation, perhaps by its beginning. */
export function useOrganizations(text: string): readonly string[] | null {
  const { data, isError } = useNodes();
  const known = useMemo(() => mspIdsOf(data?.items).toSorted(), [data]);
  return data === undefined && !isError && namesOrganization(text) ? null : known;
}
