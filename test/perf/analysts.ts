/**
 * How long lookups take while the first start builds the ledger index, alone after that, and beside eight analysts (Linux):
 * `node test/perf/analysts.ts [CHECKOUT…]`. The checkouts run one after another; by default, this one.
 *
 * --transactions 100000  the length of the generated year, with contents
 * --store FILE           keeps the store in this file, and reuses it. Its ledger index is deleted before each start
 * --seconds 60           how long the analysts ask. The time includes the start of the worker threads. 0 leaves them out
 * --json                 adds a last line with the figures, for bench.ts
 */
import { existsSync, globSync, statSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { quantile } from '#base/quantile.ts';
import { deleteLedgerIndexes, ledgerIndexFolder } from '#store/sqlite/database/ledgerIndexFolder.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { analysts, repeat, Tally, timedGet } from './analysts/clients.ts';
import { importLongLedger } from './analysts/ledgerStore.ts';
import type { LookupFigures } from './headline/results.ts';
import { describeWaits, mainThreadWaits } from './mainThreadWaits.ts';
import { peakResidentMb, residentMb, treeCpuMs } from './processUse.ts';

const { values, positionals } = parseArgs({
  options: {
    transactions: { type: 'string', default: '100000' },
    store: { type: 'string' },
    seconds: { type: 'string', default: '60' },
    json: { type: 'boolean', default: false },
  },
  allowPositionals: true,
});
const seconds = Number(values.seconds);
const ALONE_MS = 10_000;
const WARM_UP_MS = 1000;
const PAUSE_MS = 100;
/** Longer than the pause between two rounds of the index. */
const QUIET_MS = 12_000;
const BY_ID = 'a trace by its ID';

const ms = ({ times }: Pick<Tally, 'times'>, share: number) => `${quantile(times, share)?.toFixed(0) ?? '-'} ms`;

/** Asks each kind of lookup in its own loop. */
async function lookups(url: string, ids: readonly string[], signal: AbortSignal): Promise<ReadonlyMap<string, Tally>> {
  let asked = 0;
  const paths = {
    [BY_ID]: () => `/api/v1/traces/${ids[asked++ % ids.length]}`,
    'the verdict': () => '/api/v1/status',
    '/healthz': () => '/healthz',
  };
  const loops = Object.entries(paths).map(async ([name, path]) => {
    const tally = new Tally();
    await repeat(PAUSE_MS, signal, () => timedGet(url + path(), tally));
    return [name, tally] as const;
  });
  return new Map(await Promise.all(loops));
}

/** Returns when the ledger index was last written, once it has been quiet for some seconds. CPU time cannot tell, as lookups use it too. */
async function untilIndexed(file: string): Promise<number> {
  const folder = ledgerIndexFolder(file);
  const writtenAt = (name: string) => statSync(join(folder, name), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  for (let last = Date.now(); ; await sleep(1000)) {
    last = Math.max(last, ...globSync('*.db-wal', { cwd: folder }).map(writtenAt));
    if (Date.now() - last > QUIET_MS) {
      return last - performance.timeOrigin;
    }
  }
}

/** Keeps the first request in any case, because a short ledger is indexed at once. */
const timesUntil = ({ times, began }: Tally, end: number) => ({
  times: times.filter((_, n) => n === 0 || began[n]! < end),
});

async function measure(checkout: string, file: string): Promise<void> {
  deleteLedgerIndexes(file);
  const ftl = spawnServing(['serve', '--store', `sqlite:${file}`], { command: resolve(checkout, 'bin/ftl.js') });
  try {
    const url = await ftl.url;
    const { items } = (await (await fetch(`${url}/api/v1/traces?limit=500`)).json()) as { items: { txId: string }[] };
    const ids = items.map(({ txId }) => txId);
    // The first round warms the server up.
    await lookups(url, ids, AbortSignal.timeout(WARM_UP_MS));
    const [indexed, indexBegan] = [new AbortController(), performance.now()];
    const [indexing, indexingWaits, indexedAt] = await Promise.all([
      lookups(url, ids, indexed.signal),
      mainThreadWaits(url, ftl.pid, indexed.signal),
      untilIndexed(file).finally(() => indexed.abort()),
    ]);
    const [indexS, indexCpuS] = [(indexedAt - indexBegan) / 1000, treeCpuMs(ftl.pid) / 1000];
    const quiet = AbortSignal.timeout(ALONE_MS);
    const [alone, aloneWaits] = await Promise.all([lookups(url, ids, quiet), mainThreadWaits(url, ftl.pid, quiet)]);
    const quietMb = residentMb(ftl.pid);
    const [began, end] = [performance.now(), seconds > 0 ? AbortSignal.timeout(seconds * 1000) : AbortSignal.abort()];
    const [beside, answered] = await Promise.all([lookups(url, ids, end), analysts(url, end)]);
    const minutes = (performance.now() - began) / 60_000;

    console.log(`\n${checkout}, at a load average of ${loadavg()[0]!.toFixed(1)}\n`);
    console.log('| lookup | 95 % while indexing | longest | 95 % alone | 95 % beside the analysts | longest |');
    console.log('| --- | ---: | ---: | ---: | ---: | ---: |');
    for (const [name, tally] of beside) {
      const early = timesUntil(indexing.get(name)!, indexedAt);
      const cells = [ms(early, 0.95), ms(early, 1), ms(alone.get(name)!, 0.95), ms(tally, 0.95), ms(tally, 1)];
      console.log(`| ${name} | ${cells.join(' | ')} |`);
    }
    console.log(
      `\nThe index took about ${indexS.toFixed(0)} s. FTL had used ${indexCpuS.toFixed(0)} s of CPU time by then.`,
    );
    console.log(`While indexing, ${describeWaits(indexingWaits)}\nAlone, ${describeWaits(aloneWaits)}`);
    console.log('\n| question | answers a minute | median |\n| --- | ---: | ---: |');
    for (const [name, tally] of answered) {
      console.log(`| ${name} | ${(tally.times.length / minutes).toFixed(1)} | ${ms(tally, 0.5)} |`);
    }
    const failures = [indexing, alone, beside, answered].flatMap((all) =>
      [...all.values()].flatMap((one) => one.failures),
    );
    console.log(
      `\nMemory: ${quietMb.toFixed(0)} MB before the analysts, at most ${peakResidentMb(ftl.pid).toFixed(0)} MB`,
    );
    console.log(`Failed requests: ${failures.length} ${[...new Set(failures)].join(', ')}`);
    if (values.json) {
      if (failures.length > 0) {
        throw new Error(`${failures.length} requests failed, so the times are incomplete: ${failures[0]}`);
      }
      const figures: LookupFigures = {
        transactions: Number(values.transactions),
        indexingMs: quantile(timesUntil(indexing.get(BY_ID)!, indexedAt).times, 0.95)!,
        aloneMs: quantile(alone.get(BY_ID)!.times, 0.95)!,
        besideMs: quantile(beside.get(BY_ID)!.times, 0.95)!,
        aloneMb: quietMb,
        besideMb: peakResidentMb(ftl.pid),
      };
      console.log(JSON.stringify(figures));
    }
  } finally {
    await ftl.end();
  }
}

using folder = temporaryFolder();
const file = resolve(values.store ?? join(folder.path, 'ftl.db'));
if (!existsSync(file)) {
  await importLongLedger(folder.path, file, { transactions: Number(values.transactions) });
}
for (const checkout of positionals.length > 0 ? positionals : [resolve(import.meta.dirname, '../..')]) {
  await measure(checkout, file);
}
