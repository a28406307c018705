/**
 * How long after its submission a lookup by ID finds a transaction, in this checkout and in others:
 *
 *     node test/perf/lookupDelay.ts [--blocks 30] [CHECKOUT…]
 *
 * The real `ftl start` of each checkout follows the same log files. They hold the records of a quiet network, in which a client submits its
 * next transaction shortly after each commit, and the orderer cuts a block after Fabric's default timeout.
 */
import { appendFileSync, mkdirSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import type { TraceRecord } from '#trace/record/record.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { generatedBlock, generatedTxId } from './generateRecords.ts';

const BATCH_TIMEOUT_MS = 2000;
/** The client's pause after a commit. It varies, so that submissions do not keep step with the collector's timers. */
const PAUSE_MS = { min: 300, max: 800 } as const;
const POLL_MS = 25;
const WARM_UP_BLOCKS = 3;

const { values, positionals } = parseArgs({
  options: { blocks: { type: 'string', default: '30' } },
  allowPositionals: true,
});
const checkouts = [...positionals.map((path) => resolve(path)), fileURLToPath(new URL('../..', import.meta.url))];
await using stack = new AsyncDisposableStack();
const folder = stack.use(temporaryFolder());
const logs = join(folder.path, 'logs');
mkdirSync(logs);

function write(records: readonly TraceRecord[]): void {
  for (const record of records) {
    const line = JSON.stringify({ ...record, '@timestamp': new Date().toISOString(), 'log.logger': 'ftl.trace' });
    appendFileSync(join(logs, `${record['service.node.name']}.log`), `${line}\n`);
  }
}

const withFirstTransaction = ({ ftl, ...record }: TraceRecord): TraceRecord => ({
  ...record,
  ftl: { ...ftl, ...(ftl.txs && { txs: ftl.txs.slice(0, 1), tx_count: 1 }) },
});

/** Resolves with the milliseconds until the server finds the transaction. */
async function untilFound(url: string, txId: string): Promise<number> {
  const began = performance.now();
  for (;;) {
    const response = await fetch(`${url}/api/v1/traces/${txId}`);
    const text = await response.text();
    if (response.ok) {
      return performance.now() - began;
    }
    if (response.status !== 404) {
      throw new Error(`The lookup failed with status ${response.status}: ${text}`);
    }
    await delay(POLL_MS);
  }
}

const urls = await Promise.all(
  checkouts.map((checkout, index) => {
    const cwd = join(folder.path, `ftl${index}`);
    mkdirSync(cwd);
    const args = ['start', '--logs', join(logs, '*.log'), '--from', 'beginning'];
    const ftl = spawnServing(args, { command: join(checkout, 'bin/ftl.js'), cwd });
    stack.defer(async () => void (await ftl.end()));
    return ftl.url;
  }),
);

const delays: number[][] = [];
for (let block = 1; block <= WARM_UP_BLOCKS + Number(values.blocks); block++) {
  const txId = generatedTxId(block, 0);
  const records = [...generatedBlock(block)];
  write(records.filter(({ ftl }) => ftl.tx_id === txId));
  const found = Promise.all(urls.map((url) => untilFound(url, txId)));
  await delay(BATCH_TIMEOUT_MS);
  write(records.filter(({ ftl }) => ftl.block !== undefined).map(withFirstTransaction));
  await delay(PAUSE_MS.min + Math.random() * (PAUSE_MS.max - PAUSE_MS.min));
  delays.push(await found);
}

console.log(`Load average: ${loadavg()[0]!.toFixed(1)}\n\n| checkout | median | slowest |\n| --- | ---: | ---: |`);
for (const [index, checkout] of checkouts.entries()) {
  const own = delays.slice(WARM_UP_BLOCKS).map((ofBlock) => ofBlock[index]!);
  console.log(`| ${checkout} | ${median(own)?.toFixed(0)} ms | ${Math.max(...own).toFixed(0)} ms |`);
}
