import { lockGoDatabase } from '#node/ledger/goDatabaseLock.ts';
import type { GoFolder } from './goFolder.ts';
import { TakeoverError } from './takeoverError.ts';

/**
 * Takes the locks that a Go peer takes, so that it cannot start on its folder while this peer runs.
 * @throws TakeoverError `running`; Error if the lock cannot be taken
 */
export async function lockGoFolder(go: GoFolder): Promise<AsyncDisposable> {
  await using held = new AsyncDisposableStack();
  for (const database of [go.path('transientLock'), go.path('lock')]) {
    if (held.use(await lockGoDatabase(database)) === null) {
      throw new TakeoverError('running', `another peer is running in ${go.root}. Stop it first`);
    }
  }
  return held.move();
}
