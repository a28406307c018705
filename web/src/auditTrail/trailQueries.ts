import { keepPreviousData } from '@tanstack/react-query';
import { paths } from '../shared/api/client.ts';
import type { AuditTrailCheck, AuditTrailPage, AuditTrailQuery } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';

const AGAIN_MS = 30_000;

export function useTrail(query: AuditTrailQuery) {
  return useApi<AuditTrailPage>(['auditTrail', query], () => paths.auditTrail(query), {
    placeholderData: keepPreviousData,
    refetchInterval: AGAIN_MS,
  });
}

/** This query reads the whole trail, so it runs only once. */
export function useTrailCheck() {
  return useApi<AuditTrailCheck>(['auditTrailCheck'], paths.auditTrailCheck, { staleTime: Infinity });
}
