import type { BlockGaps } from '#trace/keys/keyReader.ts';
import type { Database } from '../sqlite/database.ts';

/** How far an index has followed its store. `lastBlock` and `gaps` are the store's. */
export interface Progress extends BlockGaps {
  /** The first block that must be read, or read again. */
  readonly next: number;
  /** The last block that the tables have. It is beyond `next` while outdated blocks wait to be replaced. */
  readonly held: number;
  /** The positions in the store's changes of summaries and of contents. */
  readonly revision: number;
  readonly contents: string | null;
}

const START: Progress = { lastBlock: 0, gaps: [], next: 0, held: 0, revision: 0, contents: null };

export function readProgress(db: Database): Progress {
  const [json] = db.get('SELECT json FROM progress') ?? [];
  return json === undefined ? START : (JSON.parse(json as string) as Progress);
}

/** Saves a step with its rows. Returns false without saving if another request or process has taken a step since `before` was read. */
export function saveStep(db: Database, before: Progress, change: Partial<Progress>, addRows?: () => void): boolean {
  const [earlier, later] = [JSON.stringify(before), JSON.stringify({ ...before, ...change })];
  return (
    earlier === later ||
    db.write(() => {
      if (JSON.stringify(readProgress(db)) !== earlier) {
        return false;
      }
      addRows?.();
      db.run('INSERT OR REPLACE INTO progress (rowid, json) VALUES (1, ?)', later);
      return true;
    })
  );
}
