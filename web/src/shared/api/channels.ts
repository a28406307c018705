import { keepPreviousData } from '@tanstack/react-query';
import { paths } from './client.ts';
import { SELDOM } from './monitoring.ts';
import type { ChannelList, ConfigUpdateList } from './types.ts';
import { useApi } from './useApi.ts';

export function useChannels() {
  return useApi<ChannelList>(['channels'], paths.channels, { staleTime: 60_000, meta: SELDOM });
}

/** @param before shows only updates in blocks with lower numbers */
export function useConfigUpdates(channel: string, before: number | null) {
  return useApi<ConfigUpdateList>(
    ['channels', channel, 'updates', before],
    () => paths.configUpdates(channel, before),
    { placeholderData: keepPreviousData },
  );
}
