import { useQuery } from '@tanstack/react-query';
import { useSearchParams } from 'react-router';
import { type ApiError, getJson, paths } from '../shared/api/client.ts';
import { startOf } from '../shared/api/recorded.ts';
import { isoOf } from '../shared/model/time.ts';
import { isChosen, type PageRange, rangeOf, readRecorded } from '../shared/range/pageRange.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';

export interface Analysis<Result> {
  readonly result: Result;
  /** Null if nothing was chosen and there are no transactions. */
  readonly range: PageRange | null;
}

/** An analysis of the page's time range and channel. It reads many transactions, so it is repeated only on request. */
export function useAnalysis<Result>(name: 'conflicts' | 'advice') {
  const [params] = useSearchParams();
  const choice = readChoice(params);
  const channel = params.get('channel');
  return useQuery<Analysis<Result>, ApiError>({
    queryKey: [name, choice, channel],
    queryFn: async ({ signal }) => {
      const now = Date.now();
      const recorded = await readRecorded((order, conditions) => startOf(order, conditions, signal), now);
      const range = recorded === null && !isChosen(choice) ? null : rangeOf(choice, recorded, now);
      const query = {
        channel,
        ...(channel !== null && { strict: 'true' }),
        ...(range !== null && { from: isoOf(range.from), to: isoOf(range.to) }),
      };
      return { result: await getJson<Result>(paths[name](query), signal), range };
    },
  });
}
