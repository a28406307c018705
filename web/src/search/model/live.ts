import type { TraceSummary } from '../../shared/api/types.ts';
import { isoOf, microsOf } from '../../shared/model/time.ts';

export const rowKey = (row: Pick<TraceSummary, 'channel' | 'txId'>): string => `${row.channel}/${row.txId}`;

interface Started {
  readonly from: string;
  readonly to: string;
}

/** The time range of the rows that may still change, through new records or as time passes; null if there are none. */
export function settlingRange(rows: readonly Pick<TraceSummary, 'settlesAt' | 'startedAt'>[]): Started | null {
  const starts = rows
    .filter(({ settlesAt }) => settlesAt !== null)
    .flatMap(({ startedAt }) => (startedAt === null ? [] : [Date.parse(startedAt)]));
  if (starts.length === 0) {
    return null;
  }
  return { from: isoOf(Math.min(...starts)), to: isoOf(Math.max(...starts) + 1) };
}

export interface LiveState {
  /** New rows that the user has not asked for yet, newest first. They are not displayed. */
  readonly waiting: readonly TraceSummary[];
  /** Newer versions of displayed rows, by key. They replace the rows in place. */
  readonly updates: ReadonlyMap<string, TraceSummary>;
  /** New rows that the user has asked for, newest first. */
  readonly admitted: readonly TraceSummary[];
  /** Keys of the rows that were added last. */
  readonly fresh: ReadonlySet<string>;
  /** Keys of displayed rows that no longer match the search. */
  readonly unmatched: ReadonlySet<string>;
}
export const NO_LIVE: LiveState = {
  waiting: [],
  updates: new Map(),
  admitted: [],
  fresh: new Set(),
  unmatched: new Set(),
};

const MAX_WAITING = 1000;

interface Place {
  readonly onScreen: ReadonlySet<string>;
  /** Undefined if unknown. */
  readonly isMatching?: boolean | undefined;
  /** The last loaded row of a list that has the newest rows first and further pages. Older rows belong to those pages, and are not new. */
  readonly lastListed?: TraceSummary | undefined;
}

const startOf = (row: TraceSummary) => microsOf(row.startedAt) ?? 0;

/**
 * Handles a received row. Displayed rows are updated in place, and new ones wait. Displayed rows never move, even if they no longer match.
 */
export function receive(state: LiveState, row: TraceSummary, { onScreen, isMatching, lastListed }: Place): LiveState {
  const key = rowKey(row);
  // A row may arrive again between its admission and the rendering that updates `onScreen`.
  if (onScreen.has(key) || state.admitted.some((other) => rowKey(other) === key)) {
    const unmatched = new Set(state.unmatched);
    if (isMatching === true) {
      unmatched.delete(key);
    }
    if (isMatching === false) {
      unmatched.add(key);
    }
    return { ...state, unmatched, updates: new Map(state.updates).set(key, row) };
  }
  const rest = state.waiting.filter((other) => rowKey(other) !== key);
  const isNew = isMatching !== false && (lastListed === undefined || startOf(row) >= startOf(lastListed));
  return { ...state, waiting: isNew ? [row, ...rest].slice(0, MAX_WAITING) : rest };
}

/** Displays the waiting rows. */
export function admit(state: LiveState): LiveState {
  const newest = state.waiting.toSorted((a, b) => startOf(b) - startOf(a));
  return { ...state, waiting: [], admitted: [...newest, ...state.admitted], fresh: new Set(newest.map(rowKey)) };
}

/** The displayed rows: added rows first, each row once, in its newest version. */
export function shownRows(state: LiveState, listed: readonly TraceSummary[]): TraceSummary[] {
  const seen = new Set<string>();
  return [...state.admitted, ...listed]
    .filter((row) => !seen.has(rowKey(row)) && seen.add(rowKey(row)))
    .map((row) => state.updates.get(rowKey(row)) ?? row);
}
