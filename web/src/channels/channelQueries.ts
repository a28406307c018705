import { useQuery } from '@tanstack/react-query';
import { type ApiError, getJson, paths } from '../shared/api/client.ts';
import type { ChannelDetails } from '../shared/api/types.ts';

// The first part of a query key determines which live notices refetch the query (live/liveUpdates.tsx).

export function useChannel(channel: string) {
  return useQuery<ChannelDetails, ApiError>({
    queryKey: ['channels', channel],
    queryFn: ({ signal }) => getJson<ChannelDetails>(paths.channel(channel), signal),
  });
}
