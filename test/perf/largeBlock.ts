/**
 * How long one block with four transactions of 3.9 MB keeps `/healthz` waiting (Linux): `node test/perf/largeBlock.ts [SHAPE…]`. FTL
 * collects the block among enough small ones to build all its indexes. The shapes of values are those of `kit/values/hostileValues.ts`,
 * and by default `many amounts`.
 *
 * --mask           masks a field
 * --value-kb 260   the size of each value
 * --checkout PATH  measures another checkout
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { SEGMENT_ROWS } from '#store/sqlite/contents/segments.ts';
import { type BatchCall, batchBlocks, batchKey } from '../kit/blocks/batchBlocks.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { SHAPES } from '../kit/values/hostileValues.ts';
import { describeWaits, mainThreadWaits } from './mainThreadWaits.ts';
import { peakResidentMb, treeCpuMs } from './processUse.ts';

const { values, positionals } = parseArgs({
  options: {
    mask: { type: 'boolean', default: false },
    'value-kb': { type: 'string', default: '260' },
    checkout: { type: 'string', default: resolve(import.meta.dirname, '../..') },
  },
  allowPositionals: true,
});
const TRANSACTION_KB = 3900;
const PER_BLOCK = 50;
/** Longer than the pause between two rounds of the ledger index. */
const QUIET_MS = 12_000;
/** An idle server that answers `/healthz` uses less CPU time than this meanwhile. */
const QUIET_CPU_MS = 1500;

const call = (n: number, written: readonly (string | Buffer)[]): BatchCall => ({
  writes: written.map((value, at) => ({ key: `${batchKey(n)}-${at}`, value })),
  time: new Date(Date.UTC(2026, 0, 1, 0, 0, 0, n)),
});

function* calls(shape: string): Generator<BatchCall[]> {
  const kilobytes = Number(values['value-kb']);
  const large = Array.from({ length: TRANSACTION_KB / kilobytes }, (_, n) => SHAPES[shape]!(kilobytes * 1000, n % 2));
  yield [0, 1, 2, 3].map((n) => call(n, large));
  for (let first = 4; first <= SEGMENT_ROWS; first += PER_BLOCK) {
    yield Array.from({ length: PER_BLOCK }, (_, n) => call(first + n, [JSON.stringify({ owner: 'ann', amount: n })]));
  }
}

async function untilQuiet(pid: number): Promise<void> {
  for (let before = -Infinity; treeCpuMs(pid) - before > QUIET_CPU_MS; await sleep(QUIET_MS)) {
    before = treeCpuMs(pid);
  }
}

for (const shape of positionals.length > 0 ? positionals : ['many amounts']) {
  using folder = temporaryFolder();
  const blocks = join(folder.path, 'blocks');
  const made = [...batchBlocks(calls(shape))];
  mkdirSync(blocks);
  const args = ['start', '--blocks', blocks, '--contents', '*', '--store', `sqlite:${join(folder.path, 'ftl.db')}`];
  const ftl = spawnServing([...args, ...(values.mask ? ['--contents-mask', 'salary'] : [])], {
    command: resolve(values.checkout, 'bin/ftl.js'),
  });
  try {
    const [url, quiet] = [await ftl.url, new AbortController()];
    made.forEach((block, number) => writeFileSync(join(blocks, `${number}.block`), block));
    const [waits] = await Promise.all([
      mainThreadWaits(url, ftl.pid, quiet.signal),
      untilQuiet(ftl.pid).finally(() => quiet.abort()),
    ]);
    const { items } = (await (await fetch(`${url}/api/v1/traces?block=1`)).json()) as { items: unknown[] };
    console.log(`${shape}: ${describeWaits(waits)}`);
    console.log(
      `  ${items.length} large transactions stored, ${(treeCpuMs(ftl.pid) / 1000).toFixed(0)} s of CPU time, at most ${peakResidentMb(ftl.pid).toFixed(0)} MB`,
    );
  } finally {
    await ftl.end();
  }
}
