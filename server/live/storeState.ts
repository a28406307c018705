import type { z } from 'zod';
import { orTimeout } from '#base/race.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { Look } from './poll.ts';
import type { LiveStoreState } from './schemas.ts';

type StoreState = z.infer<typeof LiveStoreState>;

/**
 * Reads the data of the event `store`. The event carries the state itself, because a browser cannot ask about a store that hangs: waiting
 * requests soon occupy all its connections.
 */
export function lookAtStore(store: Pick<UserStore, 'revision'>, timeoutMs: number): Look {
  let reading: Promise<StoreState> | undefined;
  return async () => {
    // Keep waiting for a read that hangs, because a new read might reach a healthy node while the page's requests still wait.
    reading ??= store
      .revision()
      .then(
        (): StoreState => ({ responds: true }),
        (): StoreState => ({ responds: false, reason: 'error' }),
      )
      .finally(() => (reading = undefined));
    return JSON.stringify(
      await orTimeout(reading, timeoutMs, (): StoreState => ({ responds: false, reason: 'timeout' })),
    );
  };
}
