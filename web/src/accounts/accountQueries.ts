import { useQueryClient } from '@tanstack/react-query';
import type { OperationId } from '../shared/api/types.ts';
import { useApi, useApiMutation } from '../shared/api/useApi.ts';

/** First element of the keys of all queries here. */
const KEY = 'accounts';
/** The polling interval, because other users change accounts too. */
const AGAIN_MS = 30_000;

export function useAccounts() {
  return useApi([KEY, 'list'], 'listAccounts', {}, { refetchInterval: AGAIN_MS });
}

/** The user's tokens; for administrators, the tokens of all accounts. */
export function useTokens() {
  return useApi([KEY, 'tokens'], 'listTokens', {}, { refetchInterval: AGAIN_MS });
}

/** The sessions of all users. Only administrators get them. */
export function useSessions() {
  return useApi([KEY, 'sessions'], 'listSessions', {}, { refetchInterval: AGAIN_MS });
}

/** Changes accounts or tokens. */
export function useChange<Id extends OperationId>(id: Id) {
  const queries = useQueryClient();
  const reload = () => queries.invalidateQueries({ queryKey: [KEY] });
  return useApiMutation(id, {
    onSuccess: () => void reload(),
    onError: ({ problem }) => problem.code === 'decided_meanwhile' && reload(),
  });
}
