import { useQuery } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';
import { type ApiError, getJson, paths } from '../shared/api/client.ts';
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

/** An analysis of the page's time range and channel. It reads many transactions, so it is repeated only on request. */
export function useAnalysis<Result>(name: 'conflicts' | 'advice') {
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
        ...(channel !== null && { strict: 'true' }),
        ...(range !== null && { from: isoOf(range.from), to: isoOf(range.to) }),
      };
      return { result: await getJson<Result>(paths[name](query), signal), range, channel, isWider };
    },
  });
}
