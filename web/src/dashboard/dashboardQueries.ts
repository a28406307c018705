import { keepPreviousData } from '@tanstack/react-query';
import { MINUTE_MS, SECOND_MS } from '../../../base/timeUnits.ts';
import { useApi } from '../shared/api/useApi.ts';
import { useTimeZone } from '../shared/model/timeZone.ts';

/** ISO 8601. */
export interface Period {
  readonly from: string;
  readonly to: string;
}

/** A period that ends now moves every minute. Its parts stay on the page meanwhile. */
const LIVE = { placeholderData: keepPreviousData, refetchInterval: MINUTE_MS };

export const useReliance = ({ from, to }: Period) =>
  useApi(
    ['dashboard', 'reliance', from, to],
    'getReliance',
    { from, to },
    { ...LIVE, refetchInterval: ({ state }) => (state.data?.isChecking === true ? 2 * SECOND_MS : MINUTE_MS) },
  );

export const useWhoDidWhat = ({ from, to }: Period) =>
  useApi(['dashboard', 'whoDidWhat', from, to], 'getWhoDidWhat', { from, to }, LIVE);

/** A question may be costly, so it is asked again only while the ledger is still being read. */
export function useTile({ from, to }: Period, id: string) {
  const timeZone = useTimeZone();
  return useApi(
    ['dashboard', 'tile', id, from, to, timeZone],
    'listTiles',
    { from, to, id, timeZone },
    {
      placeholderData: keepPreviousData,
      refetchInterval: ({ state }) =>
        state.data?.items[0]?.current?.omissions.some(({ kind }) => kind === 'indexing') === true && 3 * SECOND_MS,
    },
  );
}
