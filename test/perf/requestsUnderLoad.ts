/**
 * How long requests take while `ftl start` catches up with a log as fast as it can:
 * `node test/perf/requestsUnderLoad.ts [--lines 500000] [CHECKOUT…]`. The checkouts run at the same time; by default, this one.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { quantile } from '#base/quantile.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { writeOwnLog } from './ownLog.ts';
import { treeCpuMs, treeResidentMb } from './processUse.ts';

const { values, positionals } = parseArgs({
  options: { lines: { type: 'string', default: '500000' } },
  allowPositionals: true,
});
const folder = mkdtempSync(join(tmpdir(), 'ftl-perf-requests-'));
const log = join(folder, 'peer0.log');

/** Uses a new connection each time, because a server that is blocked for seconds may close an idle one just as it is reused. */
const get = async (url: string): Promise<string> => (await fetch(url, { headers: { connection: 'close' } })).text();

async function isDone(url: string): Promise<boolean> {
  const lines = Number(/^ftl_collector_lines_total (\d+)/m.exec(await get(`${url}/metrics`))?.[1]);
  return lines >= Number(values.lines) && JSON.parse(await get(`${url}/healthz`)).backlog === 0;
}

async function measure(checkout: string, index: number): Promise<string> {
  const store = `sqlite:${join(folder, `${index}/ftl.db`)}`;
  const ftl = spawnServing(['start', '--store', store, '--logs', log], { command: resolve(checkout, 'bin/ftl.js') });
  try {
    const url = await ftl.url;
    const [began, cpu] = [performance.now(), treeCpuMs(ftl.pid)];
    const times: number[] = [];
    let megabytes = 0;
    while (times.length % 10 < 9 || !(await isDone(url))) {
      const asked = performance.now();
      await get(`${url}/api/v1/traces?limit=20`);
      times.push(performance.now() - asked);
      megabytes = Math.max(megabytes, treeResidentMb(ftl.pid));
      await delay(100);
    }
    const latency = [0.5, 0.95, 1].map((share) => quantile(times, share)!);
    const figures = [...latency, performance.now() - began, treeCpuMs(ftl.pid) - cpu, megabytes];
    return `| ${checkout} | ${figures.map(Math.round).join(' | ')} |`;
  } finally {
    process.stderr.write((await ftl.end()).stderr);
  }
}

try {
  writeOwnLog(log, Number(values.lines));
  const checkouts = positionals.length > 0 ? positionals : [fileURLToPath(new URL('../..', import.meta.url))];
  console.log('| checkout | median ms | 95 % ms | longest ms | until searchable ms | CPU ms | highest MB |');
  console.log('| --- | ---: | ---: | ---: | ---: | ---: | ---: |');
  await Promise.all(checkouts.map(async (checkout, index) => console.log(await measure(checkout, index))));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
