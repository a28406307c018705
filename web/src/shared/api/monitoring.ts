import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { type ApiError, ask } from './client.ts';
import { strictFor } from './inputs.ts';
import type { MonitoringState, NodeHealth } from './types.ts';
import { useApi } from './useApi.ts';

// All these queries are refetched when the live stream reports a change (live/liveUpdates.tsx).

/** No retries, because the server has already retried, and the next notice comes soon. */
export const ONCE = { retry: false, staleTime: 2000 } as const;

/** The query `meta` for data that hardly ever changes. */
export const SELDOM = { mayChange: (loadedAt: number) => Date.now() - loadedAt > 60_000 };

export function useNodes(options?: { readonly refetchOnMount: boolean }) {
  return useApi(['nodes'], 'listNodes', {}, options);
}

const loadMonitoring = ({ signal }: { signal: AbortSignal }) => ask('getMonitoring', {}, signal);
const MONITORING = { ...ONCE, queryKey: ['monitoring'], queryFn: loadMonitoring };

/** Sources of metrics and alerts, and the health of all monitored nodes. */
export function useMonitoring() {
  return useQuery<MonitoringState, ApiError>(MONITORING);
}

/** Whether there is a source of alerts, because FTL's own rules need monitored nodes. Undefined while loading. */
export function useAlertsWatched(): boolean | undefined {
  // This query has its own key, because every page needs it, but few pages need the health of the nodes.
  const { data } = useQuery<MonitoringState, ApiError>({
    ...ONCE,
    queryKey: ['watched'],
    queryFn: loadMonitoring,
    meta: SELDOM,
  });
  return data === undefined ? undefined : data.alerts !== 'own' || data.items.length > 0;
}

export type HealthNow = Pick<NodeHealth, 'id' | 'kind' | 'health' | 'failedChecks' | 'problem' | 'problemTranslations'>;

/** Only the health, by node ID. The map stays the same until something changes. */
export function useHealthNow(): ReadonlyMap<string, HealthNow> {
  const { data } = useQuery<MonitoringState, ApiError, HealthNow[]>({
    ...MONITORING,
    select: ({ items }) =>
      items.map(({ id, kind, health, failedChecks, problem, problemTranslations }) => ({
        id,
        kind,
        health,
        failedChecks,
        problem,
        ...(problemTranslations && { problemTranslations }),
      })),
  });
  return useMemo(() => new Map(data?.map((one) => [one.id, one])), [data]);
}

/** @param node ID of the node to filter by; all alerts if omitted */
export function useAlerts(node?: string) {
  return useApi(['alerts', node ?? null], 'listAlerts', { node, ...strictFor(node) }, ONCE);
}
