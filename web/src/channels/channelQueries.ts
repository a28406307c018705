import { paths } from '../shared/api/client.ts';
import type { ChannelDetails } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';

// The first part of a query key determines which live notices refetch the query (live/liveUpdates.tsx).

export function useChannel(channel: string) {
  return useApi<ChannelDetails>(['channels', channel], () => paths.channel(channel));
}
