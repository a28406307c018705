import { keepPreviousData } from '@tanstack/react-query';
import type { Answer, Input } from './types.ts';
import { useApi } from './useApi.ts';

export type WorthALookList = Answer<'listWorthALook'>;
export type Entry = WorthALookList['items'][number];
export type EntryReport = Entry['reports'][number];

const REFETCH_MS = 60_000;
/** Each request advances the reading of the history. */
const WHILE_READING_MS = 2000;
/** The most that the server lists. */
export const MAX_ENTRIES = 1000;

export function useWorthALook(query: Input<'listWorthALook'>) {
  return useApi(['decisions', 'worthALook', query], 'listWorthALook', query, {
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) =>
      state.status === 'success' && state.data?.gaps.some(({ kind }) => kind === 'reading')
        ? WHILE_READING_MS
        : REFETCH_MS,
  });
}

/** The reports of all time, to name the entries that people follow up. The journal keeps no sentence, which would outlive masks and retention. */
export function useEntryReports(enabled: boolean): EntryReport[] {
  const { data } = useApi(['worthALook'], 'listWorthALook', { limit: MAX_ENTRIES }, { enabled, staleTime: REFETCH_MS });
  return data === undefined
    ? []
    : [data, data.routine, data.expected].flatMap(({ items }) => items.flatMap(({ reports }) => reports));
}
