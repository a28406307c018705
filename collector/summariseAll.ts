import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { StoreError } from '#store/errors.ts';
import { refreshPass } from '#store/summaryLoop.ts';
import { CollectorError } from './errors.ts';
import type { CollectorModules } from './options.ts';
import { storeFailure } from './pipeline/storeFailure.ts';
import type { RecordStore, WriterOptions } from './pipeline/storeWriter.ts';

/**
 * Summarises all traces at the end of an import, with the writer's timeout: it gives up when the store has been failing for `giveUpMs`
 * without progress.
 * @throws CollectorError `store_failed`, `aborted`
 * @throws StoreError `not_assembled`
 */
export async function summariseAll(
  options: WriterOptions,
  { store, logger }: Pick<CollectorModules, 'store' | 'logger'>,
  signal: AbortSignal = new AbortController().signal,
): Promise<void> {
  let fewest = Infinity;
  let failing: { attempts: number; readonly until: number } | undefined;
  const refresh: RecordStore['refresh'] = async (how) => {
    const result = await store.refresh(how);
    // After a failure, a store may start again with the same traces, so only a new minimum counts as progress.
    if (result.remaining < fewest) {
      [fewest, failing] = [result.remaining, undefined];
    }
    return result;
  };
  for (let remaining = 1; remaining > 0; ) {
    try {
      ({ remaining } = await refreshPass({ refresh }, { isBulk: true }));
    } catch (error) {
      if (error instanceof StoreError && error.code === 'not_assembled') {
        throw error;
      }
      failing ??= { attempts: 0, until: performance.now() + options.giveUpMs };
      const left = failing.until - performance.now();
      if (!(error instanceof StoreError) || left <= 0) {
        throw storeFailure('All records are stored, but not all traces are summarised', error);
      }
      logger[failing.attempts === 0 ? 'warn' : 'debug']({ err: error }, 'failed to update summaries, retrying');
      const delay = backoffDelay(failing.attempts++, { firstMs: options.backoffMs, maxMs: options.maxBackoffMs });
      await sleep(Math.min(left, delay), signal);
      if (signal.aborted) {
        throw new CollectorError('aborted', 'the import was aborted before all traces were summarised');
      }
    }
  }
}
