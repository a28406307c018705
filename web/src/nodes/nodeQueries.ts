import { useQuery, useQueryClient } from '@tanstack/react-query';
import { ApiError, ask } from '../shared/api/client.ts';
import { isoRange, nodeParams } from '../shared/api/inputs.ts';
import { ONCE } from '../shared/api/monitoring.ts';
import type { Input, NodeHealth } from '../shared/api/types.ts';
import { useApi, useApiMutation } from '../shared/api/useApi.ts';
import { metaOf } from '../shared/live/liveUpdates.tsx';
import type { TimeWindow } from '../shared/model/range.ts';

/** Health of one node; null if it is not monitored. */
export function useNodeHealth(id: string) {
  return useQuery<NodeHealth | null, ApiError>({
    ...ONCE,
    queryKey: ['health', id],
    queryFn: ({ signal }) =>
      ask('getNodeHealth', nodeParams(id), signal).catch((error: unknown) => {
        if (error instanceof ApiError && error.problem.code === 'node_not_monitored') {
          return null;
        }
        throw error;
      }),
  });
}

/**
 * @param key identifies the time range: `1h` up to now has the same key a minute later
 * @param makeWindow called for each request
 */
export function useNodeMetrics(id: string, key: string, makeWindow: () => TimeWindow) {
  return useApi(['metrics', id, key], 'getNodeMetrics', () => ({ ...nodeParams(id), ...isoRange(makeWindow()) }), {
    ...ONCE,
    meta: metaOf(makeWindow),
  });
}

/** Not reloaded with each scrape, because a node rarely gains a metric. */
export function useExposedMetrics(id: string) {
  return useApi(['exposedMetrics', id], 'listExposedMetrics', nodeParams(id), { ...ONCE, refetchInterval: 60_000 });
}

type MetricChoice = Pick<Input<'getExposedMetric'>, 'metric' | 'by' | 'statistic'>;

/** Like `useNodeMetrics`. @param choice null while no metric is chosen */
export function useExposedMetric(id: string, choice: MetricChoice | null, key: string, makeWindow: () => TimeWindow) {
  return useApi(
    ['metrics', id, key, JSON.stringify(choice)],
    'getExposedMetric',
    () => ({ ...nodeParams(id), ...choice!, ...isoRange(makeWindow()) }),
    { ...ONCE, meta: metaOf(makeWindow), enabled: choice !== null },
  );
}

/** How fast the peers endorse and commit. Medians of many blocks change slowly. */
export function usePeerSpeeds() {
  return useApi(['peerSpeeds'], 'listPeerSpeeds', {}, { staleTime: 60_000, refetchInterval: 60_000 });
}

export function useLogSpec(id: string, enabled: boolean) {
  return useApi(['logspec', id], 'getLogSpec', nodeParams(id), { ...ONCE, enabled });
}

/** Changes a node's log specification, or ends the temporary specification. */
export function useChangeLogSpec<Id extends 'putLogSpec' | 'deleteLogSpec'>(operation: Id, id: string) {
  const queries = useQueryClient();
  return useApiMutation(operation, {
    onMutate: () => queries.cancelQueries({ queryKey: ['logspec', id] }),
    onSuccess: (state) => queries.setQueryData(['logspec', id], state),
    onError: ({ problem }) =>
      problem.code === 'decided_meanwhile' && queries.invalidateQueries({ queryKey: ['logspec', id] }),
  });
}
