import type { TraceSummary } from '../../shared/api/types.ts';

/** Returns the requested transaction IDs that match no row of the list. A row may have only a prefix of its ID. */
export function missingIds(
  wanted: string | readonly string[] | undefined,
  rows: readonly Pick<TraceSummary, 'txId'>[],
): readonly string[] {
  const ids = [...new Set([wanted ?? []].flat())];
  return ids.length < 2 ? [] : ids.filter((id) => !rows.some(({ txId }) => txId.startsWith(id) || id.startsWith(txId)));
}
