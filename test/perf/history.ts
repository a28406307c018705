/**
 * What the length of a ledger costs, in CPU time (Linux): `node test/perf/history.ts [PART…]`. The parts are `import`, `start`,
 * `questions`, `later`, `today` and `facts`.
 *
 * --transactions 20000,200000  the lengths
 * --years 1                    the span of the ledgers that it writes
 * --folder DIR                 keeps `DIR/LENGTH/` with its ledger and `store.db`, and reuses them. Only `import` replaces a store
 * --contents                   also stores what the transactions did
 * --match PATTERN              only the questions that match
 * --restart                    a start for each question. Otherwise each is asked once, and may profit from earlier ones
 * --elasticsearch URL/PREFIX   stores `PREFIX-LENGTH` in a local cluster, whose CPU time is added, so nothing else should use it. They are
 *                              kept and reused, and only `import` replaces one. `later` changes them, and is right only once
 * --command PATH               the `ftl` of another checkout
 */
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { LATER_BLOCKS, writeLongLedger } from '#test/kit/longLedger/writeLongLedger.ts';
import { spawnFtl } from '#test/kit/processes/ftlProcess.ts';
import { costOf, get, longestHealthWait, type Server, withServer } from './history/measuredProcesses.ts';
import { questions, VALUES } from './history/questions.ts';
import { elasticsearchStores, type Ledger, SQLITE_STORES, type StoreName } from './history/stores.ts';
import { type Figure, printFigures, printHead } from './history/table.ts';
import { peakResidentMb, processUse, totalOf, treeCpuMs } from './processUse.ts';
import { measureFacts } from './history/facts.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    transactions: { type: 'string', default: '20000,200000' },
    years: { type: 'string', default: '1' },
    folder: { type: 'string' },
    contents: { type: 'boolean', default: false },
    match: { type: 'string', default: '' },
    restart: { type: 'boolean', default: false },
    command: { type: 'string' },
    elasticsearch: { type: 'string' },
  },
});
const IDLE_MS = 20_000;
const LAST_HOUR = 1000;
const stores = values.elasticsearch === undefined ? SQLITE_STORES : elasticsearchStores(values.elasticsearch);

const within = ({ folder }: Ledger) => ({ cwd: folder, ...(values.command && { command: resolve(values.command) }) });
const storeFlags = (ledger: Ledger, store: StoreName) => [
  '--store',
  stores.url(ledger, store),
  ...(values.contents ? ['--contents', 'basic'] : []),
];
const importInto = (ledger: Ledger, store: StoreName, path: string) =>
  costOf(spawnFtl(['import', ...storeFlags(ledger, store), path], within(ledger)));

/** Returns a function that builds a figure from FTL's CPU time and the CPU time that the store's server uses from now on. */
async function cpuMeter(): Promise<(name: string, ownMs: number) => Promise<Figure>> {
  const before = await stores.serverCpuMs();
  return async (name, ownMs) => {
    const serverMs = (await stores.serverCpuMs()) - before;
    return { name, value: ownMs + serverMs, serverMs, unit: 'ms', goal: 'twice' };
  };
}

const memory = (name: string, value: number): Figure => ({
  name: `memory, ${name}`,
  value,
  unit: 'MB',
  goal: 'memory',
});

async function measureImport(ledger: Ledger): Promise<Figure[]> {
  const floor = await costOf(
    spawn(process.execPath, [join(import.meta.dirname, 'history/floor.ts'), join(ledger.folder, 'ledger')]),
  );
  await stores.remove(ledger, 'store');
  const cpu = await cpuMeter();
  const { cpuMs, peakMb } = await importInto(ledger, 'store', 'ledger');
  const { goal: _goal, ...whole } = await cpu('import', cpuMs);
  const bytes = await stores.bytes(ledger);
  return [
    { name: 'floor of decoding', value: floor.cpuMs, unit: 'ms' },
    whole,
    { name: 'import against the floor', value: cpuMs / floor.cpuMs, unit: '×', goal: 'floor' },
    memory('import', peakMb),
    { name: 'disk for a transaction', value: bytes / ledger.transactions, unit: 'B' },
  ];
}

async function ensureStore(ledger: Ledger): Promise<void> {
  if ((await stores.bytes(ledger)) === 0) {
    await importInto(ledger, 'store', 'ledger');
  }
}

async function serving<T>(ledger: Ledger, use: (server: Server) => Promise<T>): Promise<T> {
  await ensureStore(ledger);
  await stores.clearCaches(ledger);
  return withServer(['serve', '--store', stores.url(ledger, 'store')], within(ledger), use);
}

async function measureStart(ledger: Ledger): Promise<Figure[]> {
  await ensureStore(ledger);
  const cpu = await cpuMeter();
  return serving(ledger, async (server) => {
    // On a busy machine, the first verdict may take longer than the pause.
    const waitMs = await longestHealthWait(server, Promise.all([pause(IDLE_MS), get(server, '/api/v1/status')]));
    return [
      { ...(await cpu('start, verdict and 20 s of idling', treeCpuMs(server.pid))), waitMs },
      memory('start', peakResidentMb(server.pid)),
    ];
  });
}

async function ask(server: Server, asked: readonly string[]): Promise<Figure[]> {
  const { items } = JSON.parse((await get(server, '/api/v1/traces?limit=1')).text) as { items: [{ txId: string }] };
  const [{ txId }] = items;
  const known: Record<string, string> = { ...VALUES, txId, idStart: txId.slice(0, 8), idMiddle: txId.slice(21, 31) };
  const figures: Figure[] = [];
  for (const question of asked) {
    const cpu = await cpuMeter();
    const before = totalOf(processUse(server.pid));
    const answer = get(
      server,
      question.replaceAll(/\{(\w+)\}/g, (_, name: string) => known[name] ?? name),
    );
    const waitMs = await longestHealthWait(server, answer);
    const { status } = await answer;
    const used = totalOf(processUse(server.pid)) - before;
    figures.push({
      ...(await cpu(question.replace('/api/v1', ''), used)),
      waitMs,
      note: status === 200 ? '' : `status ${status}`,
    });
  }
  return figures;
}

async function measureQuestions(ledger: Ledger): Promise<Figure[]> {
  const asked = questions().filter((question) => new RegExp(values.match).test(question));
  const figures: Figure[] = [];
  const peaks: number[] = [];
  for (const some of values.restart ? asked.map((question) => [question]) : [asked]) {
    await serving(ledger, async (server) => {
      figures.push(...(await ask(server, some)));
      peaks.push(peakResidentMb(server.pid));
    });
  }
  return [...figures, memory('questions', Math.max(...peaks))];
}

/** Measures in a copy of the store if possible, because a store accepts each block only once. */
async function measureLaterBlocks(ledger: Ledger): Promise<Figure[]> {
  await ensureStore(ledger);
  const store = stores.copy(ledger);
  const figures: Figure[] = [];
  for (const file of LATER_BLOCKS) {
    const cpu = await cpuMeter();
    figures.push(await cpu(`import of ${file}`, (await importInto(ledger, store, file)).cpuMs));
  }
  return figures;
}

async function untilLastHourShows(server: Server): Promise<void> {
  for (;;) {
    const { text } = await get(server, `/api/v1/traces?from=${VALUES.hour}&limit=1&count=true`);
    if ((JSON.parse(text) as { total: { count: number } }).total.count >= LAST_HOUR) {
      return;
    }
    await pause(250);
  }
}

async function measureToday(ledger: Ledger): Promise<Figure[]> {
  const cpu = await cpuMeter();
  return withServer(
    ['start', ...storeFlags(ledger, 'scratch'), '--blocks', 'ledger'],
    within(ledger),
    async (server) => {
      const waitMs = await longestHealthWait(server, untilLastHourShows(server));
      return [{ ...(await cpu('first start until the last hour shows', treeCpuMs(server.pid))), waitMs }];
    },
  );
}

const PARTS: Readonly<Record<string, (ledger: Ledger) => Promise<Figure[]>>> = {
  import: measureImport,
  start: measureStart,
  questions: measureQuestions,
  later: measureLaterBlocks,
  today: measureToday,
  facts: measureFacts,
};
const parts = positionals.length > 0 ? positionals : Object.keys(PARTS);
if (!parts.every((part) => part in PARTS)) {
  throw new Error(`Name some of these parts, or none: ${Object.keys(PARTS).join(', ')}.`);
}

const root = resolve(values.folder ?? mkdtempSync(join(tmpdir(), 'ftl-history-')));
try {
  const lengths = values.transactions.split(',').map(Number);
  const ledgers = lengths.map((transactions) => ({ transactions, folder: join(root, String(transactions)) }));
  for (const { transactions, folder } of ledgers.filter((one) => !existsSync(join(one.folder, LATER_BLOCKS[0])))) {
    writeLongLedger(folder, { transactions, years: Number(values.years), lastHour: LAST_HOUR });
  }
  printHead(lengths);
  for (const part of parts) {
    const byLength: Figure[][] = [];
    for (const ledger of ledgers) {
      // An interrupted run may have left the scratch store behind.
      await stores.remove(ledger, 'scratch');
      byLength.push(await PARTS[part]!(ledger));
      await stores.remove(ledger, 'scratch');
    }
    printFigures(byLength);
  }
} finally {
  if (values.folder === undefined) {
    rmSync(root, { recursive: true, force: true });
  }
}
