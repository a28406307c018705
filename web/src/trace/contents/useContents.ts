import { useQuery } from '@tanstack/react-query';
import { useContext } from 'react';
import type { TransactionContents } from '../../../../server/contents/schemas.ts';
import { type ApiError, getJson, paths } from '../../shared/api/client.ts';
import type { Trace } from '../../shared/api/types.ts';
import { useSession } from '../../shared/session/useSession.ts';
import { OpenedFile } from '../file/openedFile.ts';

/** The contents of a trace's transaction. Only chaincode calls in blocks have contents, and trace files have none. */
export function useContents({ channel, txId, block, chaincode, type }: Trace) {
  const isCall = block !== null && chaincode !== null && !chaincode.startsWith('_') && type !== 'CONFIG';
  const mayHaveAny = useContext(OpenedFile) === null && isCall;
  const isAllowed = useSession().data?.contents;
  const query = useQuery<TransactionContents, ApiError>({
    // The key begins like the trace's query key, so that the contents are refetched with the trace.
    queryKey: ['trace', 'contents', { channel, txId }],
    queryFn: ({ signal }) => getJson(paths.contents(txId, channel), signal),
    // Do not ask without the right, because each refusal would be an entry in the audit trail.
    enabled: mayHaveAny && isAllowed === true,
    gcTime: 0,
  });
  return { query, missing: mayHaveAny && isAllowed === false ? ('no_right' as const) : query.data?.missing };
}
