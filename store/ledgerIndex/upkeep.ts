import { withLowPriority } from '#base/priority.ts';
import { repeatEvery } from '#base/repeatEvery.ts';
import type { AnyReader } from '#trace/reader.ts';
import { hasIndexChanged } from '../errors.ts';
import type { TraceStore } from '../traceStore.ts';
import { VisibleStore } from '../visible/visibleStore.ts';
import type { IndexName } from './files/indexFolder.ts';
import { LedgerIndexes, type LedgerIndexOptions } from './ledgerIndexes.ts';

// The background work on all ledger indexes of a store: keeps them up to date in a server, and removes expired values from their files.

const PAUSE_MS = 10_000;

/** A `VisibleStore` needs a filter for the journal. This filter shows nothing, because an index reads no decisions about findings. */
const NO_DECISIONS = { shown: async () => [], check: async () => {} };

export const readerOf = (store: TraceStore, { visibility }: IndexName): AnyReader =>
  visibility === null ? store : new VisibleStore(store, visibility, NO_DECISIONS);

/** Continues after an error, so that one failing index does not keep expired values in the others. @throws the first error */
async function forEach(names: readonly IndexName[], work: (name: IndexName) => Promise<void>): Promise<void> {
  const errors: unknown[] = [];
  for (const name of names) {
    await work(name).catch((error: unknown) => hasIndexChanged(error) || errors.push(error));
  }
  if (errors.length > 0) {
    throw errors[0];
  }
}

/**
 * Removes what the store no longer has from all its index files. Call it after retention, and after contents may have been replaced.
 * @param hasDeleted whether the files are deleted if they belong to another user
 */
export async function cleanIndexFiles(
  store: TraceStore,
  options: LedgerIndexOptions,
  hasDeleted: boolean,
  signal?: AbortSignal,
): Promise<void> {
  const indexes = new LedgerIndexes(options);
  try {
    if (hasDeleted && indexes.folder?.isUsable === false) {
      indexes.folder.remove();
    }
    const clean = (name: IndexName) => indexes.clean(readerOf(store, name), name.channel);
    await withLowPriority(() => forEach(indexes.list(), clean), signal);
  } finally {
    indexes.close();
  }
}

/** Brings all indexes up to date once: those of the channels with contents, and those that limited accounts have asked for. */
export async function advanceIndexes(store: TraceStore, indexes: LedgerIndexes): Promise<void> {
  const existing = indexes.list();
  const wanted: IndexName[] = [];
  for (const { channel } of indexes.folder !== null && (await store.hasContents()) ? await store.channels() : []) {
    if (await store.hasContents({ organizations: null, channels: [channel] })) {
      wanted.push({ channel, visibility: null });
    }
  }
  const isWanted = (name: IndexName) => wanted.some(({ channel }) => channel === name.channel);
  const limited = existing.filter((name) => name.visibility !== null && isWanted(name));
  const others = existing.filter((name) => !isWanted(name));
  await forEach([...others, ...wanted, ...limited], (name) =>
    indexes[isWanted(name) ? 'advance' : 'clean'](readerOf(store, name), name.channel),
  );
}

/**
 * Keeps a server's indexes current in the background. It reports a lasting error once, and each skipped transaction once. Returns a
 * function that stops it.
 */
export function keepIndexesCurrent(
  store: TraceStore,
  indexes: LedgerIndexes,
  onError: (error: unknown) => void,
  onSkipped: (transaction: ReturnType<LedgerIndexes['skipped']>[number]) => void,
): () => void {
  const stopping = new AbortController();
  const { signal } = stopping;
  let failure = '';
  let reported = new Map<string, unknown>();
  async function round(): Promise<void> {
    await withLowPriority(() => advanceIndexes(store, indexes), signal);
    failure = '';
    const skipped = new Map(indexes.skipped().map((one) => [JSON.stringify(one), one]));
    skipped.forEach((one, id) => reported.has(id) || onSkipped(one));
    reported = skipped;
  }
  void repeatEvery(PAUSE_MS, signal, round, (error) => {
    if (failure !== String(error)) {
      onError(error);
    }
    failure = String(error);
  });
  return () => stopping.abort();
}
