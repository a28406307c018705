import { useQuery } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';
import { type ApiError, ask } from '../shared/api/client.ts';
import type { Input } from '../shared/api/types.ts';
import { strictFor } from '../shared/api/inputs.ts';
import { startOf } from '../shared/api/recorded.ts';
import { isoOf } from '../shared/model/time.ts';
import { isChosen, type PageRange, rangeOf, readRecorded } from '../shared/range/pageRange.ts';
import { apiQuery, parseQuery } from '../shared/model/parseQuery.ts';

export interface Analysis<Result> {
  readonly result: Result;
  /** Null if nothing was chosen and there are no transactions. */
  readonly range: PageRange | null;
  readonly channel: string | null;
  /** The search has conditions that the analysis cannot apply. */
  readonly isWider: boolean;
}

type Query = Pick<Input<'getConflicts'>, 'channel' | 'strict' | 'from' | 'to'>;

export const useConflicts = () => useAnalysis('conflicts', (query, signal) => ask('getConflicts', query, signal));
export const useAdvice = () => useAnalysis('advice', (query, signal) => ask('listAdvice', query, signal));

/** An analysis of the page's time range and channel. It reads many transactions, so it is repeated only on request. */
function useAnalysis<Result>(name: string, analyse: (query: Query, signal: AbortSignal) => Promise<Result>) {
  const [params] = useSearchParams();
  const search = params.get('q') ?? '';
  return useQuery<Analysis<Result>, ApiError>({
    queryKey: [name, search],
    queryFn: async ({ signal }) => {
      const now = Date.now();
      const { from, to, channel: named = [], ...others } = apiQuery(parseQuery(search), now);
      const channels = [named].flat();
      const channel = channels.length === 1 ? channels[0]! : null;
      const isWider = channels.length > 1 || Object.keys(others).length > 0;
      const recorded = await readRecorded((order, conditions) => startOf(order, conditions, signal), now);
      const own = { from: from ? Date.parse(from) : (recorded?.oldest ?? 0), to: to ? Date.parse(to) : now };
      const choice = { span: null, own: (from ?? to) === undefined ? null : own };
      const range = recorded === null && !isChosen(choice) ? null : rangeOf(choice, recorded, now);
      const query = {
        channel,
        ...strictFor(channel),
        ...(range !== null && { from: isoOf(range.from), to: isoOf(range.to) }),
      };
      return { result: await analyse(query, signal), range, channel, isWider };
    },
  });
}
