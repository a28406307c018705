import { useQuery } from '@tanstack/react-query';
import { type ApiError, ask } from './client.ts';
import { firstTrace } from './inputs.ts';
import type { Input, TraceConditions } from './types.ts';

/** When the first matching transaction started, in milliseconds since 1970; null if there is none. */
export async function startOf(
  order: 'asc' | 'desc',
  conditions: TraceConditions,
  signal: AbortSignal,
): Promise<number | null> {
  const { items } = await ask('searchTraces', firstTrace(order, conditions), signal);
  const started = Date.parse(items[0]?.startedAt ?? '');
  return Number.isNaN(started) ? null : started;
}

/**
 * Start of the newest matching transaction in milliseconds since 1970; null if there is none.
 * @param conditions null while they are not known
 */
export function useNewest(conditions: (TraceConditions & Pick<Input<'searchTraces'>, 'strict'>) | null) {
  return useQuery<number | null, ApiError>({
    queryKey: ['newest', conditions],
    enabled: conditions !== null,
    queryFn: ({ signal }) => startOf('desc', conditions ?? {}, signal),
  });
}
