import { useQuery } from '@tanstack/react-query';
import type { SilenceList } from '../../../../server/silences/schemas.ts';
import { type ApiError, getJson, paths } from '../api/client.ts';

export type { NewSilence, Silence, SilenceEnd } from '../../../../server/silences/schemas.ts';

export function useSilences() {
  return useQuery<SilenceList, ApiError>({
    // The list is refetched together with the incidents, because it says which incidents are silenced.
    queryKey: ['incidents', 'silences'],
    queryFn: ({ signal }) => getJson<SilenceList>(paths.silences(), signal),
    refetchInterval: 15_000,
  });
}
