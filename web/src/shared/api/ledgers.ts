import { paths } from './client.ts';
import type { LedgerList } from './types.ts';
import { useApi } from './useApi.ts';

/** Whether the peers of each channel have the same ledger. */
export function useLedgers() {
  return useApi<LedgerList>(['ledgers'], paths.ledgers);
}
