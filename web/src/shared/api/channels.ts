import { keepPreviousData } from '@tanstack/react-query';
import { SELDOM } from './monitoring.ts';
import { useApi } from './useApi.ts';

export function useChannels() {
  return useApi(['channels'], 'listChannels', {}, { staleTime: 60_000, meta: SELDOM });
}

/** @param before shows only updates in blocks with lower numbers */
export function useConfigUpdates(channel: string, before: number | null) {
  return useApi(
    ['channels', channel, 'updates', before],
    'listConfigUpdates',
    { channel, before },
    { placeholderData: keepPreviousData },
  );
}
