import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { importAll } from '#collector/importAll.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { unpackBlocks } from '../blocks/packedBlocks.ts';
import { fillOnce } from '../fillOnce.ts';
import { vectorPath } from '../setup/vectorPath.ts';
import { temporaryFolder } from '../temporaryFolder.ts';

const storeIn = (folder: string) => openSqliteStore(join(folder, 'ftl.db'));
const isPacked = (path: string): boolean => path.endsWith('blocks.gz');

/** Returns a private store with the logs and blocks of a recording. Closing the store removes it. */
export function importedRecording(name: string, refusals: readonly string[] = []): Promise<TraceStore> {
  return importedVectors(
    ['*.log', 'logs', 'blocks', '*blocks.gz'].flatMap((part) => globSync(vectorPath(name, part))),
    refusals,
  );
}

/**
 * Returns a private store with these files and folders of the vectors, which may include packed blocks. A run imports the same paths only
 * once. Closing the store removes it.
 * @param refusals the codes with which FTL may refuse a file. Any other error fails the import
 * @param chaincodes the chaincodes whose contents are collected
 */
export async function importedVectors(
  paths: readonly string[],
  refusals: readonly string[] = [],
  chaincodes: readonly string[] = [],
): Promise<TraceStore> {
  if (paths.length === 0) {
    throw new Error('there are no vectors to import');
  }
  const folder = temporaryFolder();
  await fillOnce(folder.path, JSON.stringify(['vectors', paths.toSorted(), refusals, chaincodes]), (work) =>
    importInto(work, paths, refusals, chaincodes),
  );
  const store = await storeIn(folder.path);
  const close = store.close.bind(store);
  return Object.assign(store, { close: () => close().finally(folder.remove) });
}

async function importInto(
  folder: string,
  paths: readonly string[],
  refusals: readonly string[],
  chaincodes: readonly string[],
): Promise<void> {
  using unpacked = temporaryFolder();
  for (const path of paths.filter(isPacked)) {
    for (const [number, block] of unpackBlocks(gunzipSync(readFileSync(path))).entries()) {
      writeFileSync(join(unpacked.path, `${basename(path, '.gz')}_${number}.block`), block);
    }
  }
  const store = await storeIn(folder);
  try {
    const { errors } = await importAll(
      {
        paths: [...new Set(paths.map((path) => (isPacked(path) ? unpacked.path : path)))],
        ...(chaincodes.length > 0 && { contents: { chaincodes } }),
      },
      { store, logger: pino({ level: 'silent' }), registry: new Registry() },
    );
    if (errors.some(({ code }) => !refusals.includes(code))) {
      throw new Error(`not imported: ${JSON.stringify(errors)}`);
    }
  } finally {
    await store.close();
  }
}
