import { realpathSync } from 'node:fs';
import { basename } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { decodeIncident } from '#diagnosis/incidents/stored/storedIncident.ts';
import { linesFileOf } from '#store/lines/linesFile.ts';
import { moveLinesBefore } from '#store/lines/moveLines.ts';
import { createLike, replaceStoreFile } from '#store/sqlite/database/replaceFile.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { ExportPage, TraceStore } from '#store/traceStore.ts';
import { HISTORY_PREFIX, joinHistory } from '#trace/checkpoints/history.ts';
import { LOG_END_PREFIX } from '#trace/checkpoints/logEnds.ts';
import { VERIFICATION_PREFIX } from '#trace/checkpoints/verificationMarks.ts';
import { copyIncidents } from '../cli/store/copyIncidents.ts';
import { copyJournal } from '../cli/store/copyJournal.ts';
import { CHECKPOINT_PREFIX, parsePosition } from '../opentelemetry/storedPosition.ts';
import { chainHashes, genesisBlocks, ledgerPositions, timeOf } from './chains.ts';
import { earlierStorePath } from './earlierStores.ts';
import { earlierVerification } from './earlierVerification.ts';
import { findRecreation } from './findRecreation.ts';
import { NewRecords } from './newRecords.ts';
import { SEPARATION_MARK, type Separation } from './separation.ts';

/**
 * Moves the earlier network of an SQLite store to a store beside it. Each record of a source ends up in one of the two, so no log has to be
 * read again. The store changes only in the last step, so a run that was interrupted is simply repeated.
 *
 * @param file a store that this process has closed
 * @returns the path of the earlier network's store
 * @throws StoreError
 */
export async function separateNetworks(file: string, signal?: AbortSignal): Promise<string> {
  let archive = '';
  await replaceStoreFile(realpathSync(file), async (successor) => {
    await using stores = new AsyncDisposableStack();
    const open = async (path: string, readOnly = false) =>
      stores.adopt(await openSqliteStore(path, { readOnly }), (store) => store.close());
    const mixed = await open(file, true);
    const recreation = await findRecreation(mixed);
    if (recreation === null) {
      throw new Error('The store no longer shows that the network was created again.');
    }
    archive = earlierStorePath(file, recreation.genesis.at);
    createLike(file, archive);
    const [earlier, current] = [await open(archive), await open(successor)];
    await distribute({ mixed, earlier, current }, recreation.since, signal);
    try {
      moveLinesBefore(linesFileOf(file), recreation.since, linesFileOf(archive));
    } catch {
      // The lines then stay in their file, where their times separate the networks. The collector reports an unwritable file.
    }
    const mark: Separation = { at: Date.now(), file: basename(archive) };
    await current.append([], new Map([[SEPARATION_MARK, JSON.stringify(mark)]]));
  });
  return archive;
}

async function distribute(
  { mixed, earlier, current }: Record<'mixed' | 'earlier' | 'current', TraceStore>,
  since: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  const roots = genesisBlocks(await mixed.network()).filter(({ at }) => at >= since);
  const hashes = await chainHashes(mixed, roots);
  const checkpoints = await mixed.checkpoints();
  checkpoints.delete(SEPARATION_MARK);
  // The checkpoints are written first, because one of them says that the store needs sign-in.
  await earlier.append([], ofEarlierNetwork(checkpoints, hashes, since));
  const newRecords = new NewRecords(since, hashes);
  let after: string | null = null;
  do {
    signal?.throwIfAborted();
    const { records, next }: ExportPage = await mixed.exportRecords(after);
    // A block of the new network may have failed the earlier one's rules. It is verified again.
    const kept = records.filter(({ record }) => record.ftl.point !== 'block.fault' || timeOf(record) < since);
    const sides = Map.groupBy(kept, (record) => (newRecords.claims(record) ? current : earlier));
    for (const [store, own] of sides) {
      await store.append(own);
    }
    after = next;
    await setImmediate();
  } while (after !== null);
  await current.append(newRecords.sharedFacts(), resumedFrom(checkpoints, hashes, since));
  await copyJournal(mixed, earlier);
  await copyJournal(mixed, current);
  // Copy only incidents found before the recreation. Later ones may mix both networks, so each store derives them again.
  await copyIncidents(mixed, earlier, ({ json }) => {
    const stored = decodeIncident(json);
    return stored === null || Math.max(stored.createdAt, Date.parse(stored.incident.from)) < since;
  });
}

function ofEarlierNetwork(
  checkpoints: ReadonlyMap<string, string>,
  hashes: ReadonlySet<string>,
  since: number,
): Map<string, string> {
  return new Map(
    Array.from(checkpoints, ([key, text]) => [
      key,
      key.startsWith(VERIFICATION_PREFIX) ? earlierVerification(text, hashes, since) : text,
    ]),
  );
}

function resumedFrom(
  checkpoints: ReadonlyMap<string, string>,
  hashes: ReadonlySet<string>,
  since: number,
): Map<string, string> {
  const kept = new Map(
    [...checkpoints].filter(([key]) => !key.startsWith(LOG_END_PREFIX) && !key.startsWith(VERIFICATION_PREFIX)),
  );
  // The collector reads the new ledgers again, so that a new verifier gets them from block 0 on.
  for (const [key, hash] of ledgerPositions(checkpoints)) {
    if (hashes.has(hash)) {
      kept.delete(key);
    }
  }
  for (const [key, text] of checkpoints) {
    // Unread blocks of the earlier network's ledgers do not concern the new network.
    if (
      key.startsWith(HISTORY_PREFIX) &&
      !joinHistory(new Map([[key, text]]), since).some(({ completeFrom }) => completeFrom.at >= since)
    ) {
      kept.delete(key);
    }
    const position = key.startsWith(CHECKPOINT_PREFIX) ? parsePosition(text) : null;
    if (position !== null) {
      kept.set(key, JSON.stringify({ ...position, revision: 0, pending: [] }));
    }
  }
  return kept;
}
