import { useEffect, useState } from 'react';
import { MINUTE_MS } from '../../../base/timeUnits.ts';
import { readStored, writeStored } from '../shared/model/browserStorage.ts';
import { useOwnKey } from '../shared/session/useOwnKey.ts';
import { parseVisits, visitedAt } from './model/visits.ts';

/** When this account last saw the dashboard before the current visit, in ISO 8601. Null in its first visit with this browser. */
export function useLastVisit(): string | null {
  const key = useOwnKey('dashboardVisits');
  const [previous, setPrevious] = useState(() => visitsNow(key).previous);
  useEffect(() => {
    const note = () => {
      // A tab in the background is not a visit.
      if (document.visibilityState === 'visible') {
        const visits = visitsNow(key);
        writeStored(key, JSON.stringify(visits));
        setPrevious(visits.previous);
      }
    };
    note();
    const timer = window.setInterval(note, MINUTE_MS);
    document.addEventListener('visibilitychange', note);
    return () => {
      window.clearInterval(timer);
      document.removeEventListener('visibilitychange', note);
    };
  }, [key]);
  return previous === null ? null : new Date(previous).toISOString();
}

const visitsNow = (key: string) => visitedAt(parseVisits(readStored(key)), Date.now());
