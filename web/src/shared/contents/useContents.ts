import { useContext } from 'react';
import { traceRef } from '../api/inputs.ts';
import { useApi } from '../api/useApi.ts';
import type { Trace } from '../api/types.ts';
import { useSession } from '../session/useSession.ts';
import { OpenedFile } from '../traceFile/openedFile.ts';

/** The contents of a trace's transaction. Only chaincode calls in blocks have contents, and trace files have none. */
export function useContents({ channel, txId, block, chaincode, type }: Trace) {
  const isCall = block !== null && chaincode !== null && !chaincode.startsWith('_') && type !== 'CONFIG';
  const mayHaveAny = useContext(OpenedFile) === null && isCall;
  const isAllowed = useSession().data?.contents;
  // The key begins like the trace's query key, so that the contents are refetched with the trace.
  const query = useApi(['trace', 'contents', { channel, txId }], 'getContents', traceRef(txId, channel), {
    // Do not ask without the right, because each refusal would be an entry in the audit trail.
    enabled: mayHaveAny && isAllowed === true,
    gcTime: 0,
  });
  return { query, missing: mayHaveAny && isAllowed === false ? ('no_right' as const) : query.data?.missing };
}
