import { isDeepStrictEqual } from 'node:util';
import { historyKey, type HistoryMark, joinHistory, parseHistoryMark } from '#trace/checkpoints/history.ts';
import { HISTORY_DEFAULTS } from './historyOptions.ts';

/** Consecutive blocks that an import has read with their validation codes. */
export interface ImportedRun {
  readonly channel: string;
  readonly first: number;
  readonly last: number;
}

/** An empty mark, because checkpoints cannot be deleted. */
const NO_MARK = 'null';

/**
 * The checkpoints that end an import. They keep later runs from calling its blocks unread, and repeated imports from piling up marks.
 * @param ownKeys the keys of the marks of the import's ledgers
 */
export function marksAfterImport(
  saved: ReadonlyMap<string, string>,
  ownKeys: Iterable<string>,
  runs: readonly ImportedRun[],
): [key: string, text: string][] {
  const marks = new Map(saved);
  const partial = new Set(joinHistory(saved, 0).map(({ channel }) => channel));
  for (const { channel, first, last } of runs) {
    const prefix = historyKey(channel, 'import-');
    const [joined] = [...marks].flatMap(([key, text]) => {
      const mark = key.startsWith(prefix) ? parseHistoryMark(text) : undefined;
      return mark !== undefined && mark.first <= first && first <= mark.last + 1 ? mark : [];
    });
    if (joined !== undefined || partial.has(channel) || last - first >= HISTORY_DEFAULTS.longBlocks) {
      const mark: HistoryMark = joined ?? { first, last, unread: [], filled: 0, at: 0 };
      marks.set(prefix + mark.first, JSON.stringify({ ...mark, last: Math.max(last, mark.last) }));
    }
  }
  for (const key of ownKeys) {
    if (marks.has(key) && isDeepStrictEqual(joinHistory(new Map(marks).set(key, NO_MARK), 0), joinHistory(marks, 0))) {
      // Handle this mark last, because it may rely on the other marks.
      marks.delete(key);
      marks.set(key, NO_MARK);
    }
  }
  return [...marks].filter(([key, text]) => text !== saved.get(key));
}
