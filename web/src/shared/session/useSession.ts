import { useQuery } from '@tanstack/react-query';
import { type ApiError, ask } from '../api/client.ts';
import type { Session } from '../api/types.ts';
import { serverQueries } from '../fleet/useNetworks.ts';
import { adoptOptionNames } from '../i18n/i18n.ts';
import { networkLimits } from './limitWords.ts';
import { tellOtherTabs } from './otherTabs.ts';

const KEY = ['session'];

/** Who is signed in, what this page may do, and how to sign in. */
export function useSession() {
  return useQuery<Session, ApiError>(
    {
      queryKey: KEY,
      async queryFn({ signal }) {
        const session = await ask('getSession', {}, signal);
        adoptOptionNames(session.optionNames);
        return session;
      },
      staleTime: Infinity,
      gcTime: Infinity,
      // Refetch on focus while signed out, because the user may have signed in elsewhere, such as at an OpenID provider in another tab.
      refetchOnWindowFocus: ({ state }) => (state.data?.role === null ? 'always' : false),
    },
    serverQueries,
  );
}

export function refetchSession(): void {
  void serverQueries.refetchQueries({ queryKey: KEY }, { cancelRefetch: false });
}

/** Call it with the answer after signing in or out. */
export function replaceSession(session: Session): void {
  serverQueries.setQueryData(KEY, session);
  tellOtherTabs();
}

/** Whether to offer decisions and changes of nodes. The server checks it anyway, so it is true until the role is known. */
export const useMayOperate = (): boolean => useSession().data?.role !== 'reader';

/** Describes this account's limits, such as `Org2MSP, channel trade`. Null if there are none, or while they are loading. */
export function useLimits(): string | null {
  const { data } = useSession();
  return data === undefined ? null : networkLimits(data);
}
