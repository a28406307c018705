import type { Query, QueryClient } from '@tanstack/react-query';
import type { ApiError } from '../api/client.ts';

/** Whether a later request may succeed: the server did not respond or had an error of its own. Rejected requests stay as they are. */
function mayRecover({ state }: Query): boolean {
  const status = (state.error as ApiError | null)?.status;
  return status !== undefined && (status === 0 || status >= 500);
}

/** Retries the failed requests of the current page, so that the user does not have to. */
export function refetchFailed(queries: QueryClient): void {
  void queries.refetchQueries({ type: 'active', predicate: mayRecover }, { cancelRefetch: false });
}
