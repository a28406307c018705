import { join } from 'node:path';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { importAll } from '#collector/importAll.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { fillOnce } from '../fillOnce.ts';
import { vectorPath } from '../setup/vectorPath.ts';
import { temporaryFolder } from '../temporaryFolder.ts';

const storeIn = (folder: string) => openSqliteStore(join(folder, 'ftl.db'));

/** Returns a private store with the logs and blocks of a recording. Closing the store removes it. */
export async function importedRecording(name: string): Promise<TraceStore> {
  const folder = temporaryFolder();
  await fillOnce(folder.path, `recording ${name}`, async (work) => {
    const store = await storeIn(work);
    const paths = ['logs', 'blocks'].map((part) => vectorPath(name, part));
    const { errors } = await importAll(
      { paths },
      { store, logger: pino({ level: 'silent' }), registry: new Registry() },
    );
    await store.close();
    if (errors.length > 0) {
      throw new Error(`not imported: ${JSON.stringify(errors)}`);
    }
  });
  const store = await storeIn(folder.path);
  const close = store.close.bind(store);
  return Object.assign(store, { close: () => close().finally(folder.remove) });
}
