import type { Logger } from 'pino';
import { repeatEvery } from '#base/repeatEvery.ts';
import { applyRetention } from '#store/applyRetention.ts';
import type { TraceStore } from '#store/traceStore.ts';

export interface RetentionOptions {
  /** Retention time in milliseconds; null for no limit. */
  readonly keepMs: number | null;
  /** The retention time for contents, which are never kept longer than their traces. */
  readonly keepContentsMs?: number | null;
  /** The retention time for the counts of deleted transactions; null keeps no counts. */
  readonly keepSumsMs?: number | null;
  /** Interval between two deletions in milliseconds (default: ten minutes). */
  readonly everyMs?: number;
}

export type RetainedStore = Parameters<typeof applyRetention>[0] & Pick<TraceStore, 'dropContentsBefore'>;

interface Modules {
  readonly store: RetainedStore;
  readonly logger: Logger;
  /** Removes expired values from the ledger indexes. */
  readonly cleanIndexes?: (hasDeleted: boolean) => Promise<void>;
}

export const RETENTION_EVERY_MS = 600_000;

const ago = (ms: number): string => new Date(Math.max(0, Date.now() - ms)).toISOString();

/**
 * Deletes old records regularly. Several processes may do this at the same time; the store ensures that only one does the work.
 * @returns a function that stops it; a pending deletion ends when the store is closed
 */
export function startRetention(
  { keepMs, keepContentsMs = null, keepSumsMs = null, everyMs = RETENTION_EVERY_MS }: RetentionOptions,
  modules: Modules,
): () => void {
  if (keepMs === null && keepContentsMs === null) {
    return () => {};
  }
  const ending = new AbortController();
  void repeatEvery(
    everyMs,
    ending.signal,
    () => dropExpired({ keepMs, keepContentsMs, keepSumsMs }, modules),
    (err) => modules.logger.error({ err }, 'failed to delete old records, retrying later'),
  );
  return () => ending.abort();
}

export async function dropExpired(options: RetentionOptions, modules: Modules): Promise<void> {
  // A deletion that fails may have deleted a part, and one that finds nothing may follow one that was interrupted.
  let hasDeleted = true;
  try {
    hasDeleted = (await dropFromStore(options, modules)) > 0;
  } finally {
    await modules.cleanIndexes?.(hasDeleted);
  }
}

/** Returns the number of deleted records. */
async function dropFromStore(
  { keepMs, keepContentsMs = null, keepSumsMs = null }: RetentionOptions,
  { store, logger }: Modules,
): Promise<number> {
  const contents = keepContentsMs === null ? 0 : await store.dropContentsBefore(ago(keepContentsMs));
  if (contents > 0) {
    logger.info({ records: contents }, 'deleted contents older than their retention time');
  }
  const sumsTime = keepSumsMs === null ? undefined : ago(keepSumsMs);
  const dropped = keepMs === null ? null : await applyRetention(store, ago(keepMs), sumsTime);
  if (dropped !== null && dropped.records > 0) {
    logger.info(dropped, 'deleted records older than the retention time');
  }
  return contents + (dropped?.records ?? 0);
}
