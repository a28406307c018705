import { keepPreviousData, type QueryClient, useQueryClient } from '@tanstack/react-query';
import { isoRange } from '../api/inputs.ts';
import { useApi, useApiMutation } from '../api/useApi.ts';
import type { TimeWindow } from '../model/range.ts';

/** The polling interval, because other users record decisions too. */
const AGAIN_MS = 30_000;

/** @param txId also returns the acknowledged findings of this transaction */
export function useAcknowledgements(txId?: string) {
  return useApi(
    ['decisions', 'acknowledgements', txId ?? null],
    'listAcknowledgements',
    { txId },
    { refetchInterval: AGAIN_MS },
  );
}

export function useFollowUps() {
  return useApi(['decisions', 'followUps'], 'listFollowUps', {}, { refetchInterval: AGAIN_MS });
}

/** Which findings of a time range nobody has acknowledged. */
export function useOpenFindings(range: TimeWindow | null) {
  return useApi(
    ['decisions', 'openFindings', range?.from ?? null, range?.to ?? null],
    'listOpenFindings',
    () => isoRange(range!),
    { enabled: range !== null, placeholderData: keepPreviousData, refetchInterval: AGAIN_MS },
  );
}

export const reloadDecisions = (queries: QueryClient) =>
  Promise.all(['decisions', 'incidents', 'inbox'].map((key) => queries.invalidateQueries({ queryKey: [key] })));

export function useDecide<Id extends 'addAcknowledgement' | 'addFollowUp' | 'addSilence' | 'endSilence'>(id: Id) {
  const queries = useQueryClient();
  return useApiMutation(id, {
    // Reload even after an error, because someone else may have decided.
    onSettled: () => reloadDecisions(queries),
  });
}
