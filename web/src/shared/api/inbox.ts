import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { isoOf } from '../model/time.ts';
import { useKept } from '../parts/useKept.ts';
import { useNow } from '../parts/useNow.ts';
import { type PageRange, type RangeChoice, rangeOf } from '../range/pageRange.ts';
import { useRecorded } from '../range/useRecorded.ts';
import { type ApiError, ask } from './client.ts';
import type { Answer, Input } from './types.ts';
import { useStatus } from './incidents.ts';

type Inbox = Answer<'getInbox'>;
type InboxQuery = Pick<Input<'getInbox'>, 'view' | 'node' | 'channel' | 'state' | 'from' | 'to' | 'limit'>;
export type Report = Inbox['items'][number]['repeats'][number];
export type FindingKind = NonNullable<Report['kind']>;

/** The time range advances in steps, because each step causes a request. */
const STEP_MS = 15_000;

/** Returns the inbox, and the time range of its transaction findings. Both are kept while a new request is loading or has failed. */
export function useInbox(choice: RangeChoice, query: InboxQuery, refetchMs: number) {
  const now = Math.ceil(useNow(5000) / STEP_MS) * STEP_MS;
  const recorded = useRecorded();
  const status = useStatus();
  const range = recorded.data == null ? undefined : rangeOf(choice, recorded.data, now);
  const input = { ...query, findingsFrom: range && isoOf(range.from), findingsTo: range && isoOf(range.to) };
  const request = useQuery<
    Inbox & { readonly range: PageRange | undefined; readonly view: InboxQuery['view'] },
    ApiError
  >({
    queryKey: ['inbox', input],
    queryFn: async ({ signal }) => ({ ...(await ask('getInbox', input, signal)), range, view: query.view }),
    enabled: recorded.isFetched,
    placeholderData: keepPreviousData,
    staleTime: 2000,
    // The live stream reports changes of incidents and alerts, but not of findings or of other people's decisions.
    refetchInterval: refetchMs,
  });
  const kept = useKept(request.data);
  const inbox = kept?.view === query.view ? kept : undefined;
  const queries = [request, recorded, status] as const;
  // Compare the times, because a query's error is cleared while it is being retried.
  const hasFailed = queries.some(({ errorUpdatedAt, dataUpdatedAt }) => errorUpdatedAt > dataUpdatedAt);
  return { inbox, queries, isIncomplete: hasFailed || inbox?.problem != null || status.data?.lag !== undefined };
}
