import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ApiError, changeJson, getJson, paths } from '../shared/api/client.ts';
import type { Account, OpenSession, Token } from '../shared/api/types.ts';

/** First element of the keys of all queries here. */
const KEY = 'accounts';
/** The polling interval, because other users change accounts too. */
const AGAIN_MS = 30_000;

export function useAccounts() {
  return useQuery<{ readonly items: readonly Account[] }, ApiError>({
    queryKey: [KEY, 'list'],
    queryFn: ({ signal }) => getJson(paths.accounts(), signal),
    refetchInterval: AGAIN_MS,
  });
}

/** The user's tokens; for administrators, the tokens of all accounts. */
export function useTokens() {
  return useQuery<{ readonly items: readonly Token[] }, ApiError>({
    queryKey: [KEY, 'tokens'],
    queryFn: ({ signal }) => getJson(paths.tokens(), signal),
    refetchInterval: AGAIN_MS,
  });
}

/** The sessions of all users. Only administrators get them. */
export function useSessions() {
  return useQuery<{ readonly items: readonly OpenSession[] }, ApiError>({
    queryKey: [KEY, 'sessions'],
    queryFn: ({ signal }) => getJson(paths.sessions(), signal),
    refetchInterval: AGAIN_MS,
  });
}

export interface Change {
  readonly method: 'POST' | 'PUT' | 'DELETE';
  readonly path: string;
  readonly body?: unknown;
}

/** Changes accounts or tokens. */
export function useChange<Result = unknown>() {
  const queries = useQueryClient();
  return useMutation<Result, ApiError, Change>({
    mutationFn: ({ method, path, body }) => changeJson<Result>(method, path, body),
    onSuccess: () => void queries.invalidateQueries({ queryKey: [KEY] }),
  });
}
