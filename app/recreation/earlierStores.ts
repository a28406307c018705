import { readdirSync } from 'node:fs';
import { format, join, parse, resolve } from 'node:path';
import type { Logger } from 'pino';
import { inBatches } from '#base/inBatches.ts';
import { repeatEvery } from '#base/repeatEvery.ts';
import { ROWS_AT_ONCE } from '#diagnosis/incidents/stored/incidentStore.ts';
import { dropLinesBefore, pinIncidents } from '#store/lines/expiry.ts';
import { linesFileOf, withLinesFile } from '#store/lines/linesFile.ts';
import { olderFormatText } from '#store/olderFormat.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { MASK_MARK_PREFIX, MASK_MARK_VALUE, maskMark } from '#trace/checkpoints/maskMarks.ts';
import { cleanLedgerIndexes } from '../store/ledgerOptions.ts';
import { dropExpired, RETENTION_EVERY_MS, type RetentionOptions } from '../store/retention.ts';

/** The operator's retention and masks. They also apply to the stores of earlier networks. */
export interface DataRules extends RetentionOptions {
  readonly masks: readonly string[];
}

/** In the store's folder, so that the same accounts apply. */
export function earlierStorePath(file: string, until: number): string {
  const { dir, name, ext } = parse(file);
  const time = new Date(until).toISOString().replaceAll(/[-:]|\.\d+/g, '');
  return format({ dir, name: `${name}-until-${time}`, ext });
}

/** Returns the end time in the file name of an earlier store, or NaN for any other file. */
export const untilOf = (path: string): number =>
  Date.parse(/^.*-until-(\d{8}T\d{6}Z)/.exec(path)?.[1]?.replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:') ?? '');

export function earlierStoresOf(file: string): string[] {
  const { dir, base } = parse(resolve(file));
  const isEarlier = (one: string) => !Number.isNaN(untilOf(one)) && one === earlierStorePath(base, untilOf(one));
  return readdirSync(dir)
    .filter(isEarlier)
    .map((one) => join(dir, one));
}

/** Applies the rules regularly. @returns a function that stops it */
export function startEarlierStoresUpkeep(file: string, rules: DataRules, logger: Logger): () => Promise<void> {
  const ending = new AbortController();
  const { signal } = ending;
  const run = () =>
    repeatEvery(
      RETENTION_EVERY_MS,
      signal,
      () => applyToEarlierStores(file, rules, logger, signal),
      (err) => logger.error({ err }, 'failed to list the stores of earlier networks, retrying later'),
    );
  const hasRules = (rules.keepMs ?? rules.keepContentsMs ?? null) !== null || rules.masks.length > 0;
  const running = hasRules ? run() : Promise.resolve();
  return () => {
    ending.abort();
    return running;
  };
}

/** A store that fails is logged, and does not hold up the others. */
export async function applyToEarlierStores(
  file: string,
  rules: DataRules,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  for (const archive of earlierStoresOf(file)) {
    const log = logger.child({ archive });
    try {
      await applyTo(archive, rules, log, signal);
    } catch (err) {
      if (signal.aborted) {
        return;
      }
      log.error({ err }, 'failed to apply retention and masks to the store of an earlier network, retrying later');
    }
  }
}

async function applyTo(archive: string, rules: DataRules, logger: Logger, signal: AbortSignal): Promise<void> {
  const { keepMs } = rules;
  const store = await openStore(`sqlite:${archive}`, {
    mustExist: true,
    onOlderFormat: (older) => logger.warn(olderFormatText(older)),
  });
  // Closing the store aborts a long deletion.
  const close = () => void store.close();
  signal.addEventListener('abort', close);
  try {
    signal.throwIfAborted();
    await markMasks(store, rules.masks, logger);
    if (keepMs !== null && untilOf(archive) < Date.now() - keepMs) {
      await endIncidents(store, untilOf(archive));
    }
    if (rules.keepSumsMs != null) {
      // Refresh first, because retention that keeps sums waits for summaries, and nothing else computes them for this store.
      await store.refresh();
    }
    const cleanIndexes = (hasDeleted: boolean) => cleanLedgerIndexes(store, { storeFile: archive }, hasDeleted, signal);
    await dropExpired(rules, { store, logger, cleanIndexes });
  } finally {
    signal.removeEventListener('abort', close);
    await store.close();
  }
  if (keepMs !== null) {
    withLinesFile(linesFileOf(archive), 'write', (db) => {
      // Unpin all incidents. Otherwise the log lines of an incident that was still open when its network ended would be kept for ever.
      pinIncidents(db, []);
      dropLinesBefore(db, Date.now() - keepMs);
    });
  }
}

/** Retention keeps open incidents, and no new record will ever end the incidents of an earlier network. */
async function endIncidents(store: TraceStore, at: number): Promise<void> {
  const endedAt = new Date(at).toISOString();
  for await (const ids of inBatches([...(await store.incidentVersions()).keys()], ROWS_AT_ONCE)) {
    await store.saveIncidents((await store.incidentRows(ids)).map(({ id, json }) => ({ id, json, endedAt })));
  }
}

/** Records new masks, which hide raw lines and differing endorsed values. Contents cannot be masked without the blocks. */
async function markMasks(store: TraceStore, masks: readonly string[], logger: Logger): Promise<void> {
  const known = await store.checkpoints(MASK_MARK_PREFIX);
  const added = masks.filter((mask) => !known.has(maskMark('set', mask)));
  if (added.length > 0) {
    await store.append([], new Map(added.map((mask) => [maskMark('set', mask), MASK_MARK_VALUE])));
    logger.warn(
      { masks: added },
      'new masks do not change contents in the store of an earlier network. If it has contents, delete that file or set --contents-retention',
    );
  }
}
