import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useRef } from 'react';
import { useStatus } from '../api/incidents.ts';
import { serverText } from '../model/serverText.ts';

/** Shown on every page, also in print, while responses lack a part of the history. */
export function HistoryNotice() {
  const { data } = useStatus();
  const completeness = data?.completeness;
  // Refetches after each percent of the blocks is read, or else after each month of summaries.
  useRefetchAtEach(data && String(completeness?.reading?.percent ?? completeness?.from.slice(0, 7)));
  if (completeness === undefined) {
    return null;
  }
  const { message, translations, reading } = completeness;
  // This is not an ARIA live region, because screen readers would announce its figures every few seconds.
  return (
    <p className="history-notice" role="note">
      {reading !== null && <progress max={100} value={reading.percent} aria-hidden="true" />}
      {serverText(message, translations).text}
    </p>
  );
}

/** Live updates leave out backfilled data, so without a refetch the page would be less complete than the notice says. */
function useRefetchAtEach(step: string | undefined): void {
  const queries = useQueryClient();
  const previous = useRef(step);
  useEffect(() => {
    if (previous.current !== undefined && previous.current !== step) {
      void queries.invalidateQueries({}, { cancelRefetch: false });
    }
    previous.current = step;
  }, [queries, step]);
}
