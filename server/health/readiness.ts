import { setTimeout as sleep } from 'node:timers/promises';
import { StoreError } from '#store/errors.ts';
import type { HealthContext } from './health.ts';

/** Whether the page can show anything. A slow or busy store counts as readable, because people need the page most under load. */
export async function isReadable({ store, limits }: HealthContext): Promise<boolean> {
  const done = new AbortController();
  try {
    await Promise.race([store.revision(), sleep(limits.healthMs, null, { signal: done.signal })]);
    return true;
  } catch (error) {
    return error instanceof StoreError && error.code === 'busy';
  } finally {
    done.abort();
  }
}
