import { useQuery } from '@tanstack/react-query';
import { ask } from '../shared/api/client.ts';
import { traceRef } from '../shared/api/inputs.ts';
import type { TraceSummary } from '../shared/api/types.ts';
import { keysWithAttribute, type RecordKey } from './model/recordKeys.ts';

/** This many transactions are read from each end of the list. The earliest one often created the record. */
const AT_EACH_END = 3;

/**
 * The composite keys that have a name as an attribute. No index has the attributes, so they are taken from a few of the transactions that
 * the search has listed. Those are read once for each search, and show only what the account may see.
 */
export function useRecordsNamed(name: string | null, rows: readonly TraceSummary[]): readonly RecordKey[] {
  const valid = rows.filter(({ code, chaincode }) => code === 'VALID' && chaincode !== null);
  const sample = [...new Set([...valid.slice(0, AT_EACH_END), ...valid.slice(-AT_EACH_END)])];
  const { data } = useQuery({
    queryKey: ['recordsNamed', name],
    enabled: name !== null && sample.length > 0,
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
    queryFn: async ({ signal }) => {
      const traces = sample.map(({ txId, channel }) => ask('getTrace', traceRef(txId, channel), signal));
      return keysWithAttribute(name ?? '', await Promise.all(traces));
    },
  });
  return data ?? [];
}
