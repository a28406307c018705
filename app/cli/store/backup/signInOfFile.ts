import { SIGN_IN_CHECKPOINT } from '#trace/checkpoints/signInMark.ts';
import type { Database } from '#store/sqlite/database/database.ts';
import { readCheckpoints } from '#store/sqlite/state/checkpoints.ts';

// These functions use the file directly, because opening it as a store would convert an older format.

/** The value of the checkpoint with which a store remembers sign-in. Empty if it was not served with sign-in. */
export const readSignInMark = (store: Database): string =>
  readCheckpoints(store, SIGN_IN_CHECKPOINT).get(SIGN_IN_CHECKPOINT) ?? '';

export function writeSignInMark(store: Database, mark: string): void {
  store.run('INSERT OR REPLACE INTO checkpoint (name, value) VALUES (?, ?)', SIGN_IN_CHECKPOINT, mark);
}
