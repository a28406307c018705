import { paths } from './client.ts';
import type { FindingCatalogue } from './types.ts';
import { useApi } from './useApi.ts';

/** All findings that FTL knows, with their titles. */
export function useFindingCatalogue() {
  return useApi<FindingCatalogue>(['findings'], paths.findings, { staleTime: Infinity });
}
