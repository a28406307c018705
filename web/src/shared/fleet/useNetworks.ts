import { QueryClient } from '@tanstack/react-query';
import { MINUTE_MS } from '../../../../base/timeUnits.ts';
import type { ListedNetwork } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';
import { trackQueries } from '../busy/pendingWork.ts';
import { networkAddress } from './networkAddress.ts';

/** The cache for queries about the whole server. Each network has a separate cache for its own queries. */
export const serverQueries = trackQueries(
  new QueryClient({
    defaultOptions: { queries: { retry: false, refetchOnWindowFocus: false } },
  }),
);

/** All networks of the server, without figures. */
export function useNetworks() {
  return useApi(['networks'], 'listNetworks', {}, { staleTime: MINUTE_MS, refetchInterval: MINUTE_MS }, serverQueries);
}

/** The network whose pages are shown; undefined while loading, and on the comparison if all networks have names. */
export function useCurrentNetwork(): ListedNetwork | undefined {
  const { data } = useNetworks();
  return data?.items.find(({ path }) => path === networkAddress());
}
