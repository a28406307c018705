import type { Logger } from 'pino';
import { BACKGROUND_CLOCK, sleep } from '#base/clock.ts';
import { ROUND_MS, untilTick } from '#base/ticks.ts';
import type { TraceStore } from '#store/traceStore.ts';

/**
 * Checks regularly whether an SQLite store is readable, even without queries, and logs changes.
 * @returns a function that stops the checks
 */
export function watchStore(store: Pick<TraceStore, 'revision'>, logger: Logger): () => void {
  const ending = new AbortController();
  void (async () => {
    let failing = false;
    while (!ending.signal.aborted) {
      try {
        await store.revision();
        if (failing) {
          logger.warn('store reads recovered');
        }
        failing = false;
      } catch (error) {
        if (!failing && !ending.signal.aborted) {
          logger.error({ err: error }, 'failed to read store');
        }
        failing = true;
      }
      await sleep(untilTick(ROUND_MS), ending.signal, BACKGROUND_CLOCK);
    }
  })();
  return () => ending.abort();
}
