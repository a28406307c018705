/**
 * Checks whether FTL leaks resources: `node test/perf/soak.ts [--minutes 60] [--every 10]`. It runs `ftl start` with its own network and
 * load, and requests pages as a browser does. It samples the memory, open files and disk use of each process, and every ten minutes its
 * live JavaScript heap. It prints the samples and their slopes, leaving out the first third as a warm-up. Ctrl-C ends it early, with the
 * slopes so far. It works only on Linux, through /proc.
 *
 * With `--busy`, the store begins with six hours of history, which retention keeps deleting. Fifty pages are open, eight analysts ask, and
 * every five minutes another node is frozen for half a minute. It then also counts failed requests and missing transactions.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { quantile } from '#base/quantile.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { analysts, repeat } from './analysts/clients.ts';
import { importLongLedger } from './analysts/ledgerStore.ts';
import { missingTransactions } from './analysts/missingTransactions.ts';
import { openPages } from './analysts/openPages.ts';
import { INSPECTABLE, LiveHeap } from './liveHeap.ts';
import { residentMb } from './processUse.ts';

interface Sample {
  readonly minutes: number;
  /** By the process's name. */
  readonly memoryMb: ReadonlyMap<string, number>;
  /** The heap is measured only now and then, so this is empty in most samples. */
  readonly heapMb: ReadonlyMap<string, number>;
  readonly files: ReadonlyMap<string, number>;
  readonly diskMb: number;
  /** The store's write-ahead log. */
  readonly logMb: number;
}

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '60' },
    every: { type: 'string', default: '10' },
    busy: { type: 'boolean', default: false },
  },
});
const [minutes, everySeconds] = [Number(values.minutes), Number(values.every)];
const folder = mkdtempSync(join(tmpdir(), 'ftl-soak-'));
const file = join(folder, 'ftl.db');
const stop = new AbortController();
process.once('SIGINT', () => stop.abort());

/** Returns the IDs of a process and all its descendants, by name. */
function processesUnder(pid: number): Map<string, number> {
  const parents = new Map<number, number>();
  for (const name of readdirSync('/proc').filter((one) => /^\d+$/.test(one))) {
    const parent = /^PPid:\s+(\d+)/m.exec(textOf(`/proc/${name}/status`))?.[1];
    if (parent !== undefined) {
      parents.set(Number(name), Number(parent));
    }
  }
  const isUnder = (one: number): boolean => one === pid || (parents.has(one) && isUnder(parents.get(one)!));
  const found = [...parents.keys()].filter(isUnder).map((one) => [nameOf(one), one] as const);
  return new Map(found.filter(([name]) => name !== ''));
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // The process has exited meanwhile.
    return '';
  }
}

/** Returns `start` for FTL itself, or the name of a node's configuration folder. */
function nameOf(pid: number): string {
  const words = textOf(`/proc/${pid}/cmdline`).split('\0');
  const config = /^FABRIC_CFG_PATH=(.*)$/m.exec(textOf(`/proc/${pid}/environ`).replaceAll('\0', '\n'))?.[1];
  if (words.some((word) => word.includes('fabric-shim'))) {
    return 'chaincode';
  }
  const script = words.findIndex((word) => /\.[jt]s$/.test(word));
  if (script < 0) {
    return '';
  }
  return config?.split('/').at(-1) ?? words[script + 1] ?? '';
}

function sizeOf(path: string): number {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) {
    return 0;
  }
  return found.isDirectory() ? readdirSync(path).reduce((sum, name) => sum + sizeOf(join(path, name)), 0) : found.size;
}

function text(figures: ReadonlyMap<string, number>): string {
  return [...figures].map(([name, mb]) => `${name} ${mb.toFixed(0)}`).join(', ');
}

/** Returns the least-squares slope per hour. */
function slope(points: readonly (readonly [minutes: number, value: number])[]): number {
  const mean = (at: 0 | 1) => points.reduce((sum, point) => sum + point[at], 0) / points.length;
  const [x, y] = [mean(0), mean(1)];
  const spread = points.reduce((sum, point) => sum + (point[0] - x) ** 2, 0);
  return spread === 0 ? 0 : (points.reduce((sum, point) => sum + (point[0] - x) * (point[1] - y), 0) / spread) * 60;
}

const HEAP_EVERY = 10;
const heaps = new Map<number, LiveHeap>();

async function heapsOf(processes: ReadonlyMap<string, number>): Promise<ReadonlyMap<string, number>> {
  const found = new Map<string, number>();
  // A chaincode does not let a signal open its inspector.
  for (const [name, pid] of [...processes].filter(([one]) => one !== 'chaincode')) {
    const heap = heaps.get(pid) ?? (await LiveHeap.of(pid));
    heaps.set(pid, heap);
    found.set(name, await heap.megabytes());
  }
  return found;
}

const BUSY = { hours: 6, transactions: 30_000, pages: 50, faultEveryMs: 300_000, faultMs: 30_000 };

async function freezeNodes(pid: number, signal: AbortSignal): Promise<void> {
  const wait = (ms: number) => pause(ms, undefined, { signal }).catch(() => {});
  let faults = 0;
  await repeat(0, signal, async () => {
    await wait(BUSY.faultEveryMs - BUSY.faultMs);
    const nodes = [...processesUnder(pid)].filter(([name]) => /peer|orderer/.test(name));
    if (signal.aborted || nodes.length === 0) {
      return;
    }
    const [name, node] = nodes[faults++ % nodes.length]!;
    process.stdout.write(`freezing ${name}\n`);
    process.kill(node, 'SIGSTOP');
    await wait(BUSY.faultMs);
    process.kill(node, 'SIGCONT');
  });
}

/** Runs the pages, the analysts and the faults until the signal aborts, and then prints the figures of their requests. */
async function keepBusy(url: string, pid: number, signal: AbortSignal): Promise<void> {
  const [pages, questions] = await Promise.all([
    openPages(url, BUSY.pages, signal),
    analysts(url, signal),
    freezeNodes(pid, signal),
  ]);
  for (const [name, { times, failures }] of [['pages', pages] as const, ...questions]) {
    const failed = `${failures.length} failed ${[...new Set(failures)].join(', ')}`;
    process.stdout.write(
      `${name}: ${times.length} answers, 95 % in ${quantile(times, 0.95)?.toFixed(0)} ms, ${failed}\n`,
    );
  }
}

if (values.busy) {
  // The generator leaves out the last day of its years.
  const years = (1 + BUSY.hours / 24) / 365;
  await importLongLedger(join(folder, 'history'), file, { transactions: BUSY.transactions, years, end: Date.now() });
  rmSync(join(folder, 'history'), { recursive: true });
}
process.env['NODE_OPTIONS'] = `${process.env['NODE_OPTIONS'] ?? ''} ${INSPECTABLE}`;
const busyOptions = values.busy ? ['--retention', `${BUSY.hours}h`, '--contents', '*'] : [];
const ftl = spawnServing(['start', '--store', `sqlite:${file}`, '--network', ...busyOptions], { cwd: folder });
const samples: Sample[] = [];
let busy: Promise<void> | undefined;
try {
  const url = await ftl.url;
  busy = values.busy ? keepBusy(url, ftl.pid, stop.signal) : undefined;
  const began = performance.now();
  let shown = 0;
  // The first heap measurement waits until the network is up.
  let heapAt = 1;
  while (!stop.signal.aborted) {
    const at = (performance.now() - began) / 60_000;
    if (at >= minutes) {
      break;
    }
    for (const path of ['traces?limit=50', 'network', 'statistics', 'nodes']) {
      await fetch(`${url}/api/v1/${path}`).then((answer) => answer.arrayBuffer());
    }
    const processes = processesUnder(ftl.pid);
    const sample: Sample = {
      minutes: at,
      memoryMb: new Map([...processes].map(([name, pid]) => [name, residentMb(pid)])),
      heapMb: at >= heapAt ? await heapsOf(processes) : new Map(),
      files: new Map([...processes].map(([name, pid]) => [name, readdirSync(`/proc/${pid}/fd`).length])),
      diskMb: sizeOf(folder) / 1e6,
      logMb: sizeOf(`${file}-wal`) / 1e6,
    };
    samples.push(sample);
    if (at >= heapAt) {
      heapAt += HEAP_EVERY;
    }
    if (at >= shown) {
      const heap = sample.heapMb.size === 0 ? '' : `; of it alive on the heap: ${text(sample.heapMb)}`;
      process.stdout.write(
        `${at.toFixed(0).padStart(4)} min  disk ${sample.diskMb.toFixed(0)} MB, log ${sample.logMb.toFixed(0)} MB, ${sample.files.get('start')} open files; memory in MB: ${text(sample.memoryMb)}${heap}\n`,
      );
      shown = Math.floor(at) + 1;
    }
    await pause(everySeconds * 1000, undefined, { signal: stop.signal }).catch(() => {});
  }
  if (values.busy) {
    const until = new Date();
    stop.abort();
    await busy;
    // FTL gets the time to read the last blocks.
    await pause(BUSY.faultMs);
    await ftl.end();
    const { inLedger, missing } = await missingTransactions(folder, file, until);
    process.stdout.write(`${missing} of the ledger's ${inLedger} transactions are missing in the store\n`);
  }
} finally {
  stop.abort();
  await busy;
  process.stderr.write((await ftl.end()).stderr.slice(-4000));
  rmSync(folder, { recursive: true, force: true });
}

const last = samples.at(-1);
const warm = samples.filter((sample) => sample.minutes >= (last?.minutes ?? 0) / 3);
process.stdout.write(`\nper hour, from minute ${warm[0]?.minutes.toFixed(0)} on:\n`);
for (const name of last?.memoryMb.keys() ?? []) {
  const of = (figure: 'memoryMb' | 'heapMb' | 'files') =>
    slope(warm.flatMap((one) => (one[figure].has(name) ? [[one.minutes, one[figure].get(name)!] as const] : [])));
  process.stdout.write(
    `${name.padEnd(28)} ${of('memoryMb').toFixed(1).padStart(8)} MB, on the heap ${of('heapMb').toFixed(1).padStart(6)} MB, ${of('files').toFixed(1).padStart(6)} open files\n`,
  );
}
for (const [name, figure] of [
  ['disk', 'diskMb'],
  ['write-ahead log', 'logMb'],
] as const) {
  const perHour = slope(warm.map((one) => [one.minutes, one[figure]]));
  process.stdout.write(`${name.padEnd(28)} ${perHour.toFixed(1).padStart(8)} MB\n`);
}
