import { setTimeout as sleep } from 'node:timers/promises';
import type { Options } from '#app/config/options.ts';
import { terminalText } from '#base/terminalText.ts';
import { isWriteRefused, StoreError } from '#store/errors.ts';
import { refreshPass } from '#store/summaryLoop.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { HEARTBEAT_PREFIX, joinHeartbeats } from '#trace/checkpoints/heartbeats.ts';
import { completenessText } from '#trace/history/completenessText.ts';
import { readCompleteness } from '#trace/history/readCompleteness.ts';
import { waitingOfPresent } from '#trace/lag.ts';
import { english } from '#trace/texts/render.ts';
import { isReadOnlyFile, openConfiguredStore, openStoreToRead, sqliteFileOf } from '#app/store/configuredStore.ts';
import { requestRound } from '#app/store/roundSocket.ts';
import { withStoredReport } from '#app/store/storedReport.ts';

const LOOK_MS = 250;

/**
 * Opens the configured store, updates its summaries, warns if they are incomplete, and closes it after use. A store without write
 * permission is opened read-only, and so is a store of an older format.
 */
export function withStore<T>(options: Options, use: (store: TraceStore) => Promise<T>): Promise<T> {
  return withOpened(options, () => openStoreToRead(options), use);
}

/** Like `withStore`, for a command that saves something. It converts a store of an older format. */
export function withStoreToWrite<T>(options: Options, use: (store: TraceStore) => Promise<T>): Promise<T> {
  const open = () => openConfiguredStore(options, { mustExist: true, readOnly: isReadOnlyFile(options) });
  return withOpened(options, open, use);
}

async function withOpened<T>(
  options: Options,
  open: () => Promise<TraceStore>,
  use: (store: TraceStore) => Promise<T>,
): Promise<T> {
  await waitForSeparation(options);
  const round = requestRound(options);
  const store = await open();
  try {
    await round;
    await summarise(store).catch(noteRefusal);
    const completeness = await readCompleteness(store);
    if (completeness !== null) {
      process.stderr.write(`Note: ${english(completenessText(completeness))}\n`);
    }
    return await use(withStoredReport(store, options));
  } finally {
    await store.close();
  }
}

/** Leaves old transactions for a running collector to summarise, because that may take hours. */
async function summarise(store: TraceStore): Promise<void> {
  const heartbeats = await store.checkpoints(HEARTBEAT_PREFIX);
  const backlog = joinHeartbeats(heartbeats.values(), Date.now()) && (await store.backlog());
  await (backlog?.past === undefined ? refreshPass(store) : store.refresh({ limit: waitingOfPresent(backlog) }));
}

/** Runs a query without side effects, and repeats it if the store is replaced meanwhile. */
export async function askStore<T>(options: Options, ask: (store: TraceStore) => Promise<T>): Promise<T> {
  try {
    return await withStore(options, ask);
  } catch (error) {
    if (error instanceof StoreError && (error.code === 'gone' || (await waitForSeparation(options)))) {
      return withStore(options, ask);
    }
    throw error;
  }
}

/** Returns whether another process was moving an earlier network out of the store. */
async function waitForSeparation(options: Options): Promise<boolean> {
  const file = sqliteFileOf(options);
  if (file === null) {
    return false;
  }
  const { isBeingReplaced } = await import('#store/sqlite/database/replaceFile.ts');
  if (!isBeingReplaced(file)) {
    return false;
  }
  process.stderr.write('The network was created again. Waiting until FTL has moved the earlier traces.\n');
  do {
    await sleep(LOOK_MS);
  } while (isBeingReplaced(file));
  return true;
}

/**
 * Turns a refused write into a note. A read-only Elasticsearch store fails only at its first write, and a refresh may write even without
 * new records, because summaries change with time.
 */
function noteRefusal(error: unknown): void {
  // The error of a full disk is rethrown, because `ftl status` must not hide that fault.
  if (!isWriteRefused(error) || error.code === 'disk_full') {
    throw error;
  }
  process.stderr.write(
    `Note: Lists may be out of date until a process that can write to the store updates them. ${terminalText(error.message)}\n`,
  );
}
