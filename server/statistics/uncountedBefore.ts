import type { UserStore } from '#store/traceStore.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import { isLimited } from '#trace/reader.ts';
import type { Statistics } from '#trace/statistics.ts';

/**
 * Returns the time before which retention has deleted transactions without keeping their counts, if the range begins before it. The
 * figures of that part are unknown, and must not be read as zero.
 * @param from the start of the range, in ISO 8601
 */
export async function uncountedBefore(
  store: UserStore,
  from: string | undefined,
  { expired }: Pick<Statistics, 'expired'>,
): Promise<string | undefined> {
  const keptFrom = await (isLimited(store) ? store.retentionMark() : readRetentionMark(store));
  const countedFrom = Math.min(keptFrom, expired === undefined ? Infinity : Date.parse(expired.from));
  if (countedFrom <= (from === undefined ? -Infinity : Date.parse(from))) {
    return undefined;
  }
  // Counts are deleted oldest first, so an earlier count proves that the range merely begins with a quiet time.
  const hasEarlierCounts = from !== undefined && (await store.statistics({ to: from })).expired !== undefined;
  return hasEarlierCounts ? undefined : new Date(countedFrom).toISOString();
}
