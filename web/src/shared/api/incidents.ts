import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useNow } from '../parts/useNow.ts';
import { type ApiError, ask } from './client.ts';
import { ONCE } from './monitoring.ts';
import type { IncidentListQuery, Status } from './types.ts';
import { useApi } from './useApi.ts';

// The live stream reports changes to all of these queries (live/liveUpdates.tsx).

/** The polling interval, because an open incident's duration grows without any change that the live stream would report. */
const WHILE_OPEN_MS = 10_000;

const STATUS = {
  ...ONCE,
  queryKey: ['incidents', 'status'],
  queryFn: ({ signal }: { signal: AbortSignal }) => ask('getStatus', {}, signal),
};

export function useStatus() {
  return useQuery<Status, ApiError>({
    ...STATUS,
    refetchInterval: ({ state: { data } }) => data?.about === 'now' && data.open.length > 0 && WHILE_OPEN_MS,
  });
}

const EVERY_MS = 5000;
const OVERDUE_MS = 25_000;

/** The verdict for a page that shows it. It polls, because a silent stream may mean that the server is frozen. */
export function useWatchedStatus() {
  const status = useQuery<Status, ApiError>({ ...STATUS, refetchInterval: EVERY_MS });
  const now = useNow(EVERY_MS);
  const isOverdue = status.data !== undefined && now - status.dataUpdatedAt > OVERDUE_MS;
  return { status, isOutdated: status.isError || isOverdue };
}

export function useIncidents(query: IncidentListQuery) {
  return useApi(['incidents', 'list', query], 'listIncidents', query, {
    placeholderData: keepPreviousData,
    refetchInterval: ({ state: { data } }) => data?.isLive === true && data.items[0]?.to === null && WHILE_OPEN_MS,
  });
}

export function useIncident(id: string) {
  return useApi(
    ['incidents', 'one', id],
    'getIncident',
    { id },
    { refetchInterval: ({ state: { data } }) => data?.to === null && WHILE_OPEN_MS },
  );
}
