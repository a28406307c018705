import { SELDOM } from '../api/monitoring.ts';
import { useApi } from '../api/useApi.ts';

/** Findings about the network itself, the gravest first. */
export function useNetworkFindings() {
  return useApi(['networkFindings'], 'listNetworkFindings', {}, { meta: SELDOM });
}
