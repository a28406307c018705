import { useQuery } from '@tanstack/react-query';
import { useSyncExternalStore } from 'react';
import { liveStream, type StoreFault } from '../live/liveStream.ts';
import { askHealth } from './client.ts';
import type { Health } from './types.ts';

interface ServerHealth {
  /** Why FTL itself is unhealthy; empty if it is healthy or does not respond. */
  readonly troubles: NonNullable<Health['failed_checks']>;
  /** Whether the server has responded to this page, and no longer does. */
  readonly isGone: boolean;
}

export const useStoreFault = (): StoreFault => useSyncExternalStore(liveStream.watch, () => liveStream.storeFault);

/** Read again every few seconds while the server does not respond. */
export function useServerHealth(): ServerHealth {
  const { data, isError } = useQuery({
    queryKey: ['healthz'],
    queryFn: async ({ signal }) => {
      const { failed_checks: failed = [] } = await askHealth(signal);
      // Leave out the other networks' checks, which the server adds to the health of the unnamed network.
      return failed.filter(({ component }) => !component.startsWith('network '));
    },
    retry: false,
  });
  return { troubles: isError ? [] : (data ?? []), isGone: isError && data !== undefined };
}
