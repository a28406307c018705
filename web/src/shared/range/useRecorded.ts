import { useQuery } from '@tanstack/react-query';
import { type ApiError, ask } from '../api/client.ts';
import { startOf } from '../api/recorded.ts';
import { type Recorded, readRecorded } from './pageRange.ts';

/** When the oldest and the newest transaction started; null if there are none. */
export function useRecorded() {
  return useQuery<Recorded | null, ApiError>({
    queryKey: ['newest', 'recorded'],
    queryFn: async ({ signal }) =>
      (await readRecorded((order, conditions) => startOf(order, conditions, signal), Date.now())) ??
      readExpired(signal),
  });
}

/** Returns the time range of the expired transactions, for a store in which retention has left only sums. */
async function readExpired(signal: AbortSignal): Promise<Recorded | null> {
  const { expired } = await ask('getStatistics', {}, signal);
  return expired === undefined
    ? null
    : { oldest: Date.parse(expired.from), newest: Date.parse(expired.to) - 1, firstRecent: null };
}
