import type { Omission } from '#ledger/tables/omission.ts';
import { useApi } from '../shared/api/useApi.ts';

const INDEXING_POLL_MS = 1000;
/** The summary reads many writes, so it is kept for a while. */
const SUMMARY_FRESH_MS = 30_000;

export interface ViewProps {
  readonly channel: string | null;
  readonly chaincode: string;
}

interface Page {
  readonly chaincode: string;
  readonly omissions: readonly Omission[];
}

export const isIndexing = (answer: Page | undefined): boolean =>
  answer?.omissions.some(({ kind }) => kind === 'indexing') === true;

const OPTIONS = {
  gcTime: 0,
  refetchOnWindowFocus: false,
  refetchInterval: ({ state }: { state: { data: Page | undefined } }) => isIndexing(state.data) && INDEXING_POLL_MS,
};

type Moment = ViewProps & Readonly<Record<'block' | 'time', string | null>>;

export const useChaincodes = (withSystem: boolean) =>
  useApi(
    ['stateChaincodes', withSystem],
    'listStateChaincodes',
    { system: withSystem },
    { refetchInterval: ({ state }) => state.data?.isIndexing === true && INDEXING_POLL_MS },
  );

export const useChangeSummary = (moment: Moment) =>
  useApi(['recordChanges', 'summary', moment], 'summarizeRecordChanges', moment, {
    ...OPTIONS,
    staleTime: SUMMARY_FRESH_MS,
    gcTime: SUMMARY_FRESH_MS,
  });

export const useLifeCycle = (query: Moment & { readonly field: string | null; readonly q: string | null }) =>
  useApi(
    ['recordChanges', 'lifeCycle', query],
    'getLifeCycle',
    { ...query, field: query.field ?? '' },
    { ...OPTIONS, enabled: query.field !== null },
  );
