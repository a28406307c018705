import { useApi } from './useApi.ts';

/** Whether the peers of each channel have the same ledger. */
export function useLedgers() {
  return useApi(['ledgers'], 'listLedgers', {});
}
