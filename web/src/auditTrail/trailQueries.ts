import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ApiError, getJson, paths } from '../shared/api/client.ts';
import type { AuditTrailCheck, AuditTrailPage, AuditTrailQuery } from '../shared/api/types.ts';

const AGAIN_MS = 30_000;

export function useTrail(query: AuditTrailQuery) {
  return useQuery<AuditTrailPage, ApiError>({
    queryKey: ['auditTrail', query],
    queryFn: ({ signal }) => getJson<AuditTrailPage>(paths.auditTrail(query), signal),
    placeholderData: keepPreviousData,
    refetchInterval: AGAIN_MS,
  });
}

/** This query reads the whole trail, so it runs only once. */
export function useTrailCheck() {
  return useQuery<AuditTrailCheck, ApiError>({
    queryKey: ['auditTrailCheck'],
    queryFn: ({ signal }) => getJson<AuditTrailCheck>(paths.auditTrailCheck(), signal),
    staleTime: Infinity,
  });
}
