import { keepPreviousData } from '@tanstack/react-query';
import type { AuditTrailQuery, Input } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';

const AGAIN_MS = 30_000;

export function useTrail(query: AuditTrailQuery & Pick<Input<'listAuditTrail'>, 'cursor'>) {
  return useApi(['auditTrail', query], 'listAuditTrail', query, {
    placeholderData: keepPreviousData,
    refetchInterval: AGAIN_MS,
  });
}

/** This query reads the whole trail, so it runs only once. */
export function useTrailCheck() {
  return useApi(['auditTrailCheck'], 'checkAuditTrail', {}, { staleTime: Infinity });
}
