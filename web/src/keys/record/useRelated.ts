import { keepPreviousData } from '@tanstack/react-query';
import { useApi } from '../../shared/api/useApi.ts';
import { whileIndexing } from '../../shared/assets/assetQueries.ts';
import { useSession } from '../../shared/session/useSession.ts';
import { useAddressedKey } from '../keyQueries.ts';

export interface Extent {
  readonly limit?: number;
  readonly search?: 'all';
}

/** The records that are related to the key in the address. The previous answer stays meanwhile, so give the caller a React key. */
export function useRelated(extent: Extent = {}, isWanted = true) {
  const { name, block } = useAddressedKey();
  const query = { channel: name.channel, chaincode: name.namespace, key: name.key, block, ...extent };
  return useApi(['related', query], 'getRelatedRecords', query, {
    // Do not ask without the right, because each refusal would be an entry in the audit trail.
    enabled: useSession().data?.contents === true && name.key !== '' && name.collection === undefined && isWanted,
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => whileIndexing([state.data]),
  });
}
