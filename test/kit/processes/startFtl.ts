import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { importInto, storeIn } from './importedStore.ts';
import { spawnServing } from './servingFtl.ts';

export interface StartedFtl {
  readonly url: string;
  readonly store: string;
  /** Returns the process's output so far. */
  readonly printed: () => string;
  stop(): Promise<void>;
}

/** Imports these files and folders into a new store and serves it with a real `ftl start` on a free port. */
export async function startFtl(input: {
  readonly imports: readonly string[];
  /** `serve` runs no collector, so the verdict is about the end of the logs. */
  readonly command?: 'start' | 'serve';
  readonly arguments?: readonly string[];
}): Promise<StartedFtl> {
  const folder = mkdtempSync(join(tmpdir(), 'ftl-e2e-'));
  const store = storeIn(folder);
  if (input.imports.length > 0) {
    await importInto(folder, input.imports);
  }
  const ftl = spawnServing([input.command ?? 'start', '--store', store, ...(input.arguments ?? [])]);
  return {
    url: await ftl.url,
    store,
    printed: ftl.printed,
    async stop() {
      await ftl.end();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
