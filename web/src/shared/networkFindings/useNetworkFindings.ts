import { paths } from '../api/client.ts';
import { SELDOM } from '../api/monitoring.ts';
import type { NetworkFindingList } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';

/** Findings about the network itself, the gravest first. */
export function useNetworkFindings() {
  return useApi<NetworkFindingList>(['networkFindings'], paths.networkFindings, { meta: SELDOM });
}
