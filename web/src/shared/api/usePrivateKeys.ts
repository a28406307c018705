import { useQuery } from '@tanstack/react-query';
import type { ApiError } from './client.ts';
import type { KeySearch } from './keys.ts';
import type { KeyList } from './types.ts';

/** The private keys that a text names. No request is sent if the text is null. */
export function usePrivateKeys(typed: string | null, scope: Omit<KeySearch, 'prefix'> = {}) {
  return useQuery<KeyList['items'], ApiError>({
    queryKey: ['privateKeys', typed, scope],
    enabled: typed !== null,
    // The hash function is loaded on demand, because most searches name no key.
    queryFn: async ({ signal }) => (await import('./privateKeys.ts')).findPrivateKeys(typed ?? '', scope, signal),
  });
}
