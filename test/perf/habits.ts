/**
 * How many broken habits honest ledgers have, and what counting adds to building the ledger index:
 *
 *     node test/perf/habits.ts [--honest 10000] [--seeds 1] [--entries] [--counts 10000,100000] [--folder KEPT]
 *
 * Each application gets an honest ledger of `--honest` transactions for each seed, and FTL is asked about all of it. `--entries` prints
 * the entries. Then a store of five applications gets each of the `--counts`. Its blocks are copied into a new index, and their transfers
 * are booked, which is the baseline. Times are CPU times of the main thread. A size of 0 skips a part.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { askHabits } from '#test/kit/ledger/habits/askHabits.ts';
import type { Business } from '#test/kit/ledger/habits/business.ts';
import { BUSINESSES, UNPLANNED } from '#test/kit/ledger/habits/businesses.ts';
import { storeBlocks } from '#test/kit/ledger/habits/storeBlocks.ts';
import { blocksFor, openYearOfBusiness, yearOf } from '#test/kit/ledger/habits/yearOfBusiness.ts';
import { CHANNEL } from '#test/kit/ledger/reference/generator/ledgerRecords.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { english } from '#trace/texts/render.ts';

const { values } = parseArgs({
  options: {
    honest: { type: 'string', default: '10000' },
    seeds: { type: 'string', default: '1' },
    entries: { type: 'boolean', default: false },
    counts: { type: 'string', default: '10000,100000' },
    folder: { type: 'string' },
  },
});
const HONEST = Number(values.honest);

async function entriesIn10000(business: Business, seed: number): Promise<number> {
  const [store, indexes] = [await openSqliteStore(':memory:'), new LedgerIndexes()];
  await storeBlocks(store, yearOf([business], HONEST, seed, 0).take(blocksFor(HONEST)));
  const { items } = await askHabits(store, indexes);
  indexes.close();
  await store.close();
  const figure = (items.length * 10_000) / HONEST;
  console.log(`| ${business.name}, seed ${seed} | ${figure} |`);
  for (const { summary } of values.entries ? items : []) {
    console.log(`    ${english(summary)}`);
  }
  return figure;
}

async function cpuSeconds(work: () => Promise<unknown>): Promise<number> {
  const began = process.threadCpuUsage();
  await work();
  const { user, system } = process.threadCpuUsage(began);
  return (user + system) / 1e6;
}

async function costOfCounting(count: number) {
  using scratch = temporaryFolder();
  const { store } = await openYearOfBusiness(values.folder ?? scratch.path, count);
  const indexes = new LedgerIndexes({ folder: join(scratch.path, 'ledger', 'store') });
  const copying = await cpuSeconds(() => indexes.open(store, CHANNEL));
  const ledger = await indexes.open(store, CHANNEL);
  const booking = await cpuSeconds(() => Array.fromAsync(BUSINESSES, ({ name }) => ledger.assets(name)));
  const counting = await cpuSeconds(() => askHabits(store, indexes));
  indexes.close();
  await store.close();
  return {
    transactions: count,
    'copying (s)': Number(copying.toFixed(2)),
    'booking (s)': Number(booking.toFixed(2)),
    'counting (s)': Number(counting.toFixed(2)),
    'counting (µs each)': Math.round((1e6 * counting) / count),
    'added (%, goal 25)': Math.round((100 * counting) / (copying + booking)),
  };
}

if (HONEST > 0) {
  console.log('| honest ledger | entries in 10,000 transactions |\n| --- | ---: |');
  const seeds = Array.from({ length: Number(values.seeds) }, (_, at) => at + 1);
  const ledgers = [...BUSINESSES, ...UNPLANNED].flatMap((business) => seeds.map((seed) => ({ business, seed })));
  const figures = await Array.fromAsync(ledgers, ({ business, seed }) => entriesIn10000(business, seed));
  console.log(`median ${median(figures)} (goal: at most 5), from ${Math.min(...figures)} to ${Math.max(...figures)}`);
}
const counts = values.counts.split(',').map(Number).filter(Boolean);
if (counts.length > 0) {
  console.table(await Array.fromAsync(counts, costOfCounting));
}
