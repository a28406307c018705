import { useQuery } from '@tanstack/react-query';
import { useEffect } from 'react';
import { type ApiError, ask } from '../../shared/api/client.ts';
import type { Answer } from '../../shared/api/types.ts';
import { serverQueries } from '../../shared/fleet/useNetworks.ts';

const EVERY_MS = 15_000;
const LOST_MS = 45_000;
/** A wall screen runs for months. Reloading each day also loads new versions of the page. */
const LONGEST_MS = 24 * 3_600_000;

const loadedAt = Date.now();

/**
 * Keeps a wall screen on and up to date.
 *
 * @returns the time of the last response in milliseconds since 1970 if the server does not respond any more, otherwise null
 */
export function useWallScreen(now: number): number | null {
  const { data, dataUpdatedAt } = useQuery<Answer<'version'>, ApiError>(
    {
      queryKey: ['version'],
      queryFn: async ({ signal }) => {
        const answer = await ask('version', {}, signal);
        if (Date.now() - loadedAt > LONGEST_MS || (data !== undefined && data.version !== answer.version)) {
          window.location.reload();
        }
        return answer;
      },
      staleTime: EVERY_MS,
      refetchInterval: EVERY_MS,
      refetchIntervalInBackground: true,
    },
    serverQueries,
  );
  useEffect(() => {
    // The browser releases the wake lock whenever the page is hidden. Pages without TLS get no lock.
    const keepOn = () => {
      if (document.visibilityState === 'visible') {
        void navigator.wakeLock?.request('screen').catch(() => {});
      }
    };
    keepOn();
    document.addEventListener('visibilitychange', keepOn);
    return () => document.removeEventListener('visibilitychange', keepOn);
  }, []);
  const answeredAt = Math.max(dataUpdatedAt, loadedAt);
  return now - answeredAt > LOST_MS ? answeredAt : null;
}
