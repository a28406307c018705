/**
 * What the file of a case costs as the history grows:
 *
 *     node test/perf/cases.ts [--counts 5000,50000]
 *
 * For each count, a store gets that many transactions, ten for each trade. `trade-1` is the beginning of many other IDs. The baseline
 * is the search for the same text. All figures are CPU times of the main thread, and those of questions are medians.
 */
import { parseArgs } from 'node:util';
import { readCase } from '#server/cases/readCase.ts';
import { allTraces } from '#store/allTraces.ts';
import { refreshAll } from '#store/conformance/readEverything.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { caseSource } from '#test/kit/ledger/madeCases.ts';
import { MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const { values } = parseArgs({ options: { counts: { type: 'string', default: '5000,50000' } } });
const [STEPS, BLOCK, VALUE] = [10, 50, 'trade-1'];

async function cpuMs(work: () => Promise<unknown>, rounds: number): Promise<number> {
  const times: number[] = [];
  while (times.length < rounds) {
    const began = process.threadCpuUsage();
    await work();
    const { user, system } = process.threadCpuUsage(began);
    times.push((user + system) / 1000);
  }
  return times.toSorted((a, b) => a - b)[rounds >> 1]!;
}

async function measure(count: number) {
  using folder = temporaryFolder();
  const store = await openSqliteStore(`${folder.path}/ftl.db`);
  const made = new MadeLedger();
  for (let first = 0; first < count; first += BLOCK) {
    const own = Array.from({ length: BLOCK }, (_, n) => {
      const [id, step] = [`trade-${(first + n) % (count / STEPS)}`, Math.floor(((first + n) * STEPS) / count)];
      return { writes: { [`LC_${id}`]: { id, status: `step ${step}`, buyer: `firm-${n}`, amount: first + n } } };
    });
    await store.append(made.next(...own));
  }
  await refreshAll(store);
  const indexes = new LedgerIndexes({ folder: `${folder.path}/ledger/store` });
  const file = () => readCase(caseSource(store, indexes), { value: VALUE, limit: 200 });
  const search = () => Array.fromAsync(allTraces(store, { text: VALUE, withContents: true }));
  const indexMs = await cpuMs(file, 1);
  // The first rounds would measure the compiler.
  await cpuMs(file, 300);
  const figures = {
    transactions: count,
    'first file, with the index (ms)': indexMs,
    steps: (await file()).total,
    'file (ms)': await cpuMs(file, 101),
    matches: (await search()).flat().length,
    'search (ms)': await cpuMs(search, 5),
  };
  indexes.close();
  await store.close();
  return figures;
}

const rows = await Array.fromAsync(values.counts.split(',').map(Number), measure);
console.table(rows);
for (const name of ['file (ms)', 'search (ms)'] as const) {
  console.log(`${name}, last to first: ${(rows.at(-1)![name] / rows[0]![name]).toFixed(2)}`);
}
