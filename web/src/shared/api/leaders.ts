import { paths } from './client.ts';
import type { LeaderList } from './types.ts';
import { useApi } from './useApi.ts';

/** All leadership terms, on all channels. */
export function useLeaders() {
  return useApi<LeaderList>(['leaders'], paths.leaders);
}
