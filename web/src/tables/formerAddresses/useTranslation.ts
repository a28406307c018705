import { useQuery } from '@tanstack/react-query';
import { type ApiError, ask } from '../../shared/api/client.ts';
import { useOrganizations } from '../../shared/parts/useOrganizations.ts';
import { INDEXING_POLL_MS, isIndexing } from '../tableQueries.ts';
import { eventsTranslation, sumsTranslation } from './searchAddress.ts';
import { changesTranslation, recordsTranslation } from './stateAddress.ts';
import type { Translation } from './translation.ts';

/** Null if no contents are stored. */
async function translate(path: string, params: URLSearchParams, organizations: readonly string[]) {
  if (path !== '/state') {
    return (path === '/events' ? eventsTranslation : sumsTranslation)(params, organizations);
  }
  const placed = new URLSearchParams(params);
  if (!placed.get('chaincode')) {
    const [first] = (await ask('listStateChaincodes', { system: params.get('system') === 'true' })).items;
    if (first === undefined) {
      return null;
    }
    placed.set('channel', first.channel);
    placed.set('chaincode', first.chaincode);
  }
  return (params.get('view') === 'changes' ? changesTranslation : recordsTranslation)(placed);
}

/** @param address a path with its parameters, such as `/state?chaincode=basic` */
export function useTranslation(address: string) {
  const [path = ''] = address.split('?');
  const params = new URLSearchParams(address.slice(path.length));
  const organizations = useOrganizations(path === '/state' ? '' : (params.get('q') ?? ''));
  return useQuery<Translation | null, ApiError>({
    queryKey: ['formerAddress', address],
    queryFn: () => translate(path, params, organizations ?? []),
    enabled: organizations !== null,
    refetchInterval: ({ state: { data } }) => !!data && isIndexing(data) && INDEXING_POLL_MS,
  });
}
