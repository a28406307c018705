import { useApi } from './useApi.ts';

/** All leadership terms, on all channels. */
export function useLeaders() {
  return useApi(['leaders'], 'listLeaders', {});
}
