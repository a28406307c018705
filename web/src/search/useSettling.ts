import { useEffect, useEffectEvent, useState } from 'react';
import { backoffDelay } from '#base/backoff.ts';
import { ask } from '../shared/api/client.ts';
import type { TraceSummary } from '../shared/api/types.ts';
import { settlingRange } from './model/live.ts';

/** Milliseconds after a row's settling time in which the live stream may still update it. */
const LATE_MS = 3000;
const TOGETHER_MS = 5000;
const PAUSE_MS = 2000;
const MAX_PAUSE_MS = 60_000;
const PAGE_SIZE = 200;

/**
 * Loads rows whose settling time is over but which the live stream has not updated. The stream sends no update while nothing is written to
 * the store. Without this, a transaction could stay “in progress” forever.
 */
export function useSettling(rows: readonly TraceSummary[], onTraces: (rows: readonly TraceSummary[]) => void): void {
  const told = useEffectEvent(onTraces);
  const overdue = useEffectEvent(() =>
    settlingRange(rows.filter(({ settlesAt }) => Date.parse(settlesAt ?? '') + LATE_MS <= Date.now())),
  );
  const ends = rows.flatMap(({ settlesAt }) => (settlesAt === null ? [] : [Date.parse(settlesAt) + LATE_MS]));
  // Rows that settle within a few seconds are loaded together.
  const due = Math.ceil(Math.min(...ends) / TOGETHER_MS) * TOGETHER_MS;
  const [tries, setTries] = useState({ due, count: 0 });
  const count = tries.due === due ? tries.count : 0;
  useEffect(() => {
    if (due === Infinity) {
      return undefined;
    }
    const left = new AbortController();
    const look = async () => {
      const range = overdue();
      if (range !== null) {
        // Oldest first, because they have waited longest.
        const query = { ...range, sort: 'startedAt', order: 'asc', limit: PAGE_SIZE } as const;
        const list = await ask('searchTraces', query, left.signal).catch(() => null);
        if (list !== null && !left.signal.aborted) {
          told(list.items);
        }
      }
      if (!left.signal.aborted) {
        setTries({ due, count: count + 1 });
      }
    };
    const pause = count === 0 ? 0 : backoffDelay(count, { firstMs: PAUSE_MS, maxMs: MAX_PAUSE_MS });
    const timer = window.setTimeout(() => void look(), Math.max(pause, due - Date.now()));
    return () => {
      left.abort();
      window.clearTimeout(timer);
    };
  }, [due, count]);
}
