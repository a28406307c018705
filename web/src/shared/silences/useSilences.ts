import type { Answer } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';

export type Silence = Answer<'addSilence'>;

export function useSilences() {
  // The list is refetched together with the incidents, because it says which incidents are silenced.
  return useApi(['incidents', 'silences'], 'listSilences', {}, { refetchInterval: 15_000 });
}
