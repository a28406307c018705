/**
 * How long lookups take beside eight analysts, and alone (Linux): `node test/perf/analysts.ts [CHECKOUT…]`. The checkouts run one after
 * another; by default, this one.
 *
 * --transactions 100000  the length of the generated year, with contents
 * --store FILE           keeps the store in this file, and reuses it
 * --seconds 60           how long the analysts ask. The time includes the start of the worker threads
 * --json                 adds a last line with the figures, for bench.ts
 */
import { existsSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { quantile } from '#base/quantile.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { analysts, repeat, Tally, timedGet } from './analysts/clients.ts';
import { importLongLedger } from './analysts/ledgerStore.ts';
import type { LookupFigures } from './headline/results.ts';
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
const ALONE_MS = 10_000;
const PAUSE_MS = 100;
/** A server that uses less CPU time than this in a second has no work in the background. */
const QUIET_CPU_MS = 100;
const BY_ID = 'a trace by its ID';

const ms = ({ times }: Tally, share: number) => `${quantile(times, share)?.toFixed(0)} ms`;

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

/** The first start on a store builds the ledger index, and a lookup beside that work is not alone. */
async function untilQuiet(pid: number): Promise<void> {
  for (let used = Infinity; used >= QUIET_CPU_MS; ) {
    const before = treeCpuMs(pid);
    await sleep(1000);
    used = treeCpuMs(pid) - before;
  }
}

async function measure(checkout: string, file: string): Promise<void> {
  const ftl = spawnServing(['serve', '--store', `sqlite:${file}`], { command: resolve(checkout, 'bin/ftl.js') });
  try {
    const url = await ftl.url;
    const { items } = (await (await fetch(`${url}/api/v1/traces?limit=500`)).json()) as { items: { txId: string }[] };
    const ids = items.map(({ txId }) => txId);
    // The first round warms the server up.
    await lookups(url, ids, AbortSignal.timeout(ALONE_MS));
    await untilQuiet(ftl.pid);
    const alone = await lookups(url, ids, AbortSignal.timeout(ALONE_MS));
    const quietMb = residentMb(ftl.pid);
    const [began, end] = [performance.now(), AbortSignal.timeout(Number(values.seconds) * 1000)];
    const [beside, answered] = await Promise.all([lookups(url, ids, end), analysts(url, end)]);
    const minutes = (performance.now() - began) / 60_000;

    console.log(`\n${checkout}, at a load average of ${loadavg()[0]!.toFixed(1)}\n`);
    console.log('| lookup | 95 % alone | 95 % beside the analysts | longest |\n| --- | ---: | ---: | ---: |');
    for (const [name, tally] of beside) {
      console.log(`| ${name} | ${ms(alone.get(name)!, 0.95)} | ${ms(tally, 0.95)} | ${ms(tally, 1)} |`);
    }
    console.log('\n| question | answers a minute | median |\n| --- | ---: | ---: |');
    for (const [name, tally] of answered) {
      console.log(`| ${name} | ${(tally.times.length / minutes).toFixed(1)} | ${ms(tally, 0.5)} |`);
    }
    const failures = [alone, beside, answered].flatMap((all) => [...all.values()].flatMap((one) => one.failures));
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
