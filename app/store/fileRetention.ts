import { existsSync } from 'node:fs';
import type { Logger } from 'pino';
import { repeatEvery } from '#base/repeatEvery.ts';
import { expireDeadLetters } from '#collector/pipeline/expireDeadLetters.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import type { IncidentKeeper } from './incidentKeeper.ts';
import { RETENTION_EVERY_MS, type RetentionOptions } from './retention.ts';

export interface FileRetentionOptions extends Pick<RetentionOptions, 'keepMs' | 'everyMs'> {
  /** The paths of the files. */
  readonly deadLetters: string;
  readonly lines: string;
}

interface Modules {
  readonly store: Pick<TraceStore, 'checkpoints'>;
  readonly incidents: Pick<IncidentKeeper, 'keep'>;
  readonly logger: Logger;
}

/**
 * Applies retention to the files of this process. Only one process of a shared store needs the setting, but each has its own dead letters
 * and raw lines. So a process without the setting follows the deletions in the store.
 * @returns a function that stops it
 */
export function startFileRetention(
  { deadLetters, lines, keepMs, everyMs = RETENTION_EVERY_MS }: FileRetentionOptions,
  { store, incidents, logger }: Modules,
): () => void {
  let lastMark: number | undefined;
  async function followStore(): Promise<void> {
    if (!existsSync(deadLetters) && !existsSync(lines)) {
      return;
    }
    const mark = await readRetentionMark(store);
    await expireDeadLetters(deadLetters, mark);
    // A mark that does not move may stem from a retention that was turned off, and old logs may have been imported since.
    if (mark > (lastMark ?? mark) && existsSync(lines)) {
      await incidents.keep(new Date(mark).toISOString());
    }
    lastMark = mark;
  }
  const ending = new AbortController();
  void repeatEvery(
    everyMs,
    ending.signal,
    // With the setting, the raw lines are deleted together with the records.
    keepMs === null ? followStore : () => expireDeadLetters(deadLetters, Date.now() - keepMs),
    (err) => logger.warn({ err }, 'failed to apply retention to dead letters and log lines, retrying later'),
  );
  return () => ending.abort();
}
