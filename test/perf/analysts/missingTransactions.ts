import { globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { allTraces } from '#store/allTraces.ts';
import { openStore } from '#store/openStore.ts';
import { runFtl } from '#test/kit/processes/ftlProcess.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';

async function idsIn(file: string, query: TraceQuery): Promise<Set<string>> {
  const store = await openStore(`sqlite:${file}`, { mustExist: true });
  const traces = (await Array.fromAsync(allTraces(store, query))).flat();
  await store.close();
  return new Set(traces.filter(({ block }) => block !== null).map(({ txId }) => txId));
}

/**
 * Compares a store with the block files of a peer below `folder`, after FTL and its network have stopped.
 * @param until later transactions are left out, because FTL may have stopped before their blocks
 */
export async function missingTransactions(folder: string, file: string, until: Date) {
  const ledgers = globSync('**/chains/chains/*/blockfile_000000', { cwd: folder }).toSorted();
  const chains = join(folder, dirname(dirname(ledgers[0]!)));
  const truth = join(folder, 'ledger.db');
  const { status, stderr } = await runFtl(['import', '--quiet', '--store', `sqlite:${truth}`, chains]);
  if (status !== 0) {
    throw new Error(`The import of ${chains} failed: ${stderr}`);
  }
  const inLedger = await idsIn(truth, { to: until.toISOString() });
  return { inLedger: inLedger.size, missing: inLedger.difference(await idsIn(file, {})).size };
}
