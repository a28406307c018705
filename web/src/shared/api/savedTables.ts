import { queryOptions, useQueries } from '@tanstack/react-query';
import type { TableName } from '#ledger/questions/question.ts';
import { useSession } from '../session/useSession.ts';
import { type ApiError, ask } from './client.ts';
import type { Answer } from './types.ts';

export type SavedTableList = Answer<'listSavedTables'>;
type Place = Pick<TableName, 'channel' | 'chaincode'>;

export const savedTablesQuery = ({ channel, chaincode }: Place) =>
  queryOptions<SavedTableList, ApiError>({
    queryKey: ['savedTables', channel, chaincode],
    queryFn: ({ signal }) => ask('listSavedTables', { channel, chaincode }, signal),
  });

const idOf = ({ channel, chaincode }: Place): string => JSON.stringify([channel, chaincode]);

/** Looks up what users have saved about the tables of these chaincodes. Until a list has arrived, the ledger's own names apply. */
export function useSavedTables(places: readonly Place[]): (place: Place) => SavedTableList | undefined {
  // Nothing is requested without the right, because each refusal would be an entry in the audit trail.
  const enabled = useSession().data?.contents === true;
  const distinct = [...new Map(places.map((one) => [idOf(one), one])).values()];
  const lists = useQueries({ queries: distinct.map((one) => ({ ...savedTablesQuery(one), enabled })) });
  return (place) => lists[distinct.findIndex((one) => idOf(one) === idOf(place))]?.data;
}
