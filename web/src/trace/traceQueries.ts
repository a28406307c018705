import { type QueryFilters, queryOptions, useQueries, useQueryClient } from '@tanstack/react-query';
import { useContext, useEffect, useEffectEvent } from 'react';
import { type ApiError, ask } from '../shared/api/client.ts';
import { isoRange, nodeParams, traceRef } from '../shared/api/inputs.ts';
import type { NodeMetrics, Trace } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { liveStream } from '../shared/live/liveStream.ts';
import { metaOf } from '../shared/live/liveUpdates.tsx';
import { useTraceEvents } from '../shared/live/useTraceEvents.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { AreLinked } from '../shared/parts/nodeLink.tsx';
import { OpenedFile } from '../shared/traceFile/openedFile.ts';

/** Milliseconds after its settling time at which a trace is refetched, and the delay before further attempts while it has not settled. */
const SETTLED_MS = 500;
const AGAIN_MS = 2000;
/** Milliseconds for which a trace stays in memory after the user left it. In a large network, it has hundreds of kilobytes. */
const KEPT_MS = 20_000;
/** How long to poll for spans. Applications send them some seconds after the transaction, and the server reports no change for them. */
const SPANS_ARRIVE_MS = 60_000;
const SPANS_AGAIN_MS = 5000;
/** Minimum number of characters by which the server finds a transaction ID. */
const MIN_PREFIX_LENGTH = 4;

/** Refetched when the stream reports a change, and when its settling time is over. */
export function useTrace(txId: string, channel: string | undefined, exact: boolean) {
  return useApi(['trace', channel ?? null, txId, exact], 'getTrace', traceRef(txId, channel, exact), {
    gcTime: KEPT_MS,
    refetchInterval: ({ state: { data } }) => {
      if (data === undefined || data.settlesAt === null) {
        return false;
      }
      return Math.max(AGAIN_MS, Date.parse(data.settlesAt) + SETTLED_MS - Date.now());
    },
  });
}

/** Refetches a trace, its records and its spans whenever the server reports a change, also for a trace that did not exist before. */
export function useTraceUpdates(txId: string): void {
  const queries = useQueryClient();
  const load = useEffectEvent(() => {
    for (const key of ['trace', 'records', 'spans']) {
      void queries.invalidateQueries({ queryKey: [key] });
    }
  });
  const stream = useTraceEvents(txId.length < MIN_PREFIX_LENGTH ? null : { txId }, {
    onTrace: () => load(),
    onGap: () => load(),
  });
  useEffect(() => {
    // Refetch when the stream opens, because the trace may have changed since it was loaded.
    if (stream === 'open') {
      load();
    }
  }, [stream]);
  useLateCauses(txId);
}

/**
 * Refetches a trace when the nodes or the incidents change. An incident may be found, or may end, after the trace has settled, and the
 * server does not report that as a change of the transaction.
 */
function useLateCauses(txId: string): void {
  const queries = useQueryClient();
  useEffect(() => {
    const shown: QueryFilters = {
      queryKey: ['trace'],
      // The contents are not refetched, because each read is an entry in the audit trail.
      predicate: ({ queryKey: [, , id], state }) => id === txId && state.data !== undefined,
    };
    const refetch = () => queries.invalidateQueries(shown, { cancelRefetch: false });
    return liveStream.listen((notice) => {
      if (notice === 'nodes' || notice === 'incidents') {
        // A request in flight may be older than the change. It is not restarted, because a slow one would never end.
        void (queries.isFetching(shown) > 0 ? refetch().then(refetch) : refetch());
      }
    });
  }, [queries, txId]);
}

/** Loads the records of a trace, from the file if the trace came from a file. */
export function useRecords(trace: Pick<Trace, 'channel' | 'txId' | 'txIdPrefix'>, enabled: boolean) {
  const file = useContext(OpenedFile);
  const stored = useApi(
    ['records', trace.channel, trace.txId],
    'listRecords',
    traceRef(trace.txId, trace.channel, trace.txIdPrefix === trace.txId),
    { enabled: enabled && file === null, gcTime: KEPT_MS },
  );
  return file === null ? stored : { ...stored, ...IN_FILE, data: { items: [...(file.records ?? [])] } };
}
const IN_FILE = { status: 'success', isPending: false, isError: false, isSuccess: true, error: null } as const;

/** Loads the applications' spans of the transaction, from the file if the trace came from a file. */
export function useSpans(trace: Pick<Trace, 'channel' | 'txId' | 'txIdPrefix' | 'startedAt'>) {
  const file = useContext(OpenedFile);
  const stored = useApi(
    ['spans', trace.channel, trace.txId],
    'listSpans',
    traceRef(trace.txId, trace.channel, trace.txIdPrefix === trace.txId),
    {
      enabled: file === null,
      gcTime: KEPT_MS,
      refetchInterval: () => Date.now() - Date.parse(trace.startedAt ?? '') < SPANS_ARRIVE_MS && SPANS_AGAIN_MS,
    },
  );
  return file === null ? stored : { data: file.spans ?? undefined, error: null };
}

/** Number of transactions in the block; undefined while unknown. */
export function useBlockSize(channel: string, number: number | undefined): number | undefined {
  const linked = useContext(AreLinked);
  const { data } = useApi(
    ['block', channel, number],
    'getBlock',
    { channel, number: number ?? 0 },
    { enabled: number !== undefined && linked, staleTime: Infinity },
  );
  return data?.txCount ?? undefined;
}

/** Metrics of several nodes over the same time range, with the data and errors of the requests. */
export function useMetricsOf(ids: readonly string[], window: TimeWindow) {
  const meta = metaOf(() => window);
  return useQueries({
    queries: ids.map((id) =>
      queryOptions<NodeMetrics, ApiError>({
        queryKey: ['metrics', id, `${window.from} ${window.to}`],
        queryFn: ({ signal }) => ask('getNodeMetrics', { ...nodeParams(id), ...isoRange(window) }, signal),
        retry: false,
        meta,
      }),
    ),
  });
}
