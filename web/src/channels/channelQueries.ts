import { useApi } from '../shared/api/useApi.ts';

// The first part of a query key determines which live notices refetch the query (live/liveUpdates.tsx).

export function useChannel(channel: string) {
  return useApi(['channels', channel], 'getChannel', { channel });
}
