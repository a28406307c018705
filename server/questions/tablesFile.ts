import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FACT_TYPES } from '#ledger/tables/ledgerFacts.ts';
import { channelOfChaincode } from '../contents/chaincodeChannel.ts';
import type { Principal } from '../http/principal.ts';
import { type QuestionContext, sourcesOf, withTables } from './askTables.ts';

/** Writes all tables into a temporary SQLite file, and lends its bytes to `use`. */
export async function withTablesFile(
  context: QuestionContext,
  principal: Principal,
  only: { readonly channel?: string | undefined; readonly chaincode?: string | undefined },
  use: (bytes: AsyncIterable<Uint8Array>) => Promise<void>,
): Promise<void> {
  const sources = await sourcesOf(context, FACT_TYPES, only, true);
  if (sources.length === 0 && only.chaincode !== undefined) {
    // This refuses a misspelt name, for which an empty file would look like an answer.
    await channelOfChaincode(context.store, { ...only, chaincode: only.chaincode });
  }
  await using ending = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), 'ftl-tables-'));
  const remove = () => rm(folder, { recursive: true, force: true, maxRetries: 3 });
  ending.defer(remove);
  const path = join(folder, 'tables.sqlite');
  const file = ending.use(await open(path, 'wx+', 0o600));
  await withTables(principal, sources, {}, async (engine, extents) => {
    const tables = await engine.request('openFile', extents, path);
    try {
      // A file without a name leaves no contents behind, even if FTL is killed. Windows cannot remove an open file.
      if (process.platform !== 'win32') {
        await remove();
      }
      // Each table has the time of a whole question.
      for (const table of tables) {
        await engine.request('addToFile', extents, table);
      }
    } finally {
      if (!engine.hasEnded) {
        await engine.request('closeFile');
      }
    }
  });
  await use(file.createReadStream({ start: 0, autoClose: false }));
}
