import { useQuery } from '@tanstack/react-query';
import { useContext } from 'react';
import type { TransactionContents } from '../../../../server/contents/schemas.ts';
import { type ApiError, getJson, paths } from '../../shared/api/client.ts';
import type { Trace } from '../../shared/api/types.ts';
import { useSession } from '../../shared/session/useSession.ts';
import { OpenedFile } from '../file/openedFile.ts';

/** The contents of a trace's transaction. Only calls of chaincodes in blocks have any, and files of traces have none. */
export function useContents({ channel, txId, block, chaincode, type }: Trace) {
  const isCall = block !== null && chaincode !== null && !chaincode.startsWith('_') && type !== 'CONFIG';
  const mayHaveAny = useContext(OpenedFile) === null && isCall;
  const isAllowed = useSession().data?.contents;
  const query = useQuery<TransactionContents, ApiError>({
    // It begins like the trace's key, so that it is loaded again with the trace.
    queryKey: ['trace', 'contents', { channel, txId }],
    queryFn: ({ signal }) => getJson(paths.contents(txId, channel), signal),
    // Each refusal would be an entry in the audit trail.
    enabled: mayHaveAny && isAllowed === true,
    gcTime: 0,
  });
  return { query, missing: mayHaveAny && isAllowed === false ? ('no_right' as const) : query.data?.missing };
}
