import { type QueryFilters, useQueryClient } from '@tanstack/react-query';
import type { MappingRules } from '#ledger/assets/mapping.ts';
import { assetPath } from '#trace/pagePaths.ts';
import type { Input } from '../api/types.ts';
import { useApi, useApiMutation } from '../api/useApi.ts';
import { type AssetPlace, whileIndexing } from '../assets/assetQueries.ts';

export type { LineageChoice, ListedMapping, MappingList } from '../../../../server/mappings/schemas.ts';

/** The form for the mapping of a place. */
export const editMappingPath = (place: AssetPlace): string => assetPath(place, { view: 'mapping' });

/** The form for a further mapping. @param source the kind of record or the event to begin from */
export const newMappingPath = ({ channel, chaincode }: AssetPlace, source?: string): string =>
  assetPath({ channel, chaincode }, { view: 'new-mapping', source });

export const useMappings = ({ channel, chaincode }: AssetPlace) =>
  useApi(
    ['assets', 'mappings', channel, chaincode],
    'listMappings',
    { channel, chaincode },
    { refetchInterval: ({ state }) => whileIndexing([state.data]) },
  );

export const useMappingPreview = ({ channel, chaincode }: AssetPlace, rules: MappingRules | null) =>
  useApi(
    ['mappingPreview', channel, chaincode, rules],
    'previewMapping',
    { channel, chaincode, rules: JSON.stringify(rules) },
    { enabled: rules !== null, refetchInterval: ({ state }) => whileIndexing([state.data]) },
  );

export const useSavedLineageFields = ({ channel, chaincode }: AssetPlace) =>
  useApi(['lineageChoice', channel, chaincode], 'getLineageChoice', { channel, chaincode });

/** A mapping or a table's name changes many pages, so no answer that was loaded before may be shown again. */
const UNUSED: QueryFilters = { type: 'inactive' };

export function useMappingChange<Id extends 'saveMapping' | 'removeMapping' | 'saveLineageChoice' | 'saveTables'>(
  id: Id,
  onChanged: (input: Input<Id>) => void,
) {
  const queries = useQueryClient();
  return useApiMutation(id, {
    onSuccess(_, { input }) {
      queries.removeQueries(UNUSED);
      onChanged(input);
      void queries.invalidateQueries();
    },
    onError: ({ problem }) => problem.code === 'decided_meanwhile' && queries.invalidateQueries(),
  });
}
