import { type QueryClient, type QueryKey, useQuery, type UseQueryOptions } from '@tanstack/react-query';
import { type ApiError, getJson } from './client.ts';

type Options<T> = Omit<UseQueryOptions<T, ApiError>, 'queryKey' | 'queryFn'>;

/** Reads JSON from the API. `path` is called for each request, so it may depend on the time, and a disabled query does not call it. */
export function useApi<T>(queryKey: QueryKey, path: () => string, options?: Options<T>, client?: QueryClient) {
  return useQuery<T, ApiError>({ ...options, queryKey, queryFn: ({ signal }) => getJson<T>(path(), signal) }, client);
}
