/**
 * What questions about tables cost as the history grows:
 *
 *     node test/perf/questions.ts [--counts 10000,100000] [--texts 0] [--masked] [--keep FOLDER]
 *
 * For each count, a store gets that many versions: lots in five stages, and a tenth as many shipments that name them. A lot has about 100
 * bytes, and 40 more for each of `--texts`. `--masked` hides a field of each.
 * `--keep` leaves the stores in a folder, and uses them again.
 *
 * Questions are asked without HTTP, once the index is built. Times are milliseconds of CPU time, of this process and its child together.
 * Only lookups have elapsed times. They share the thread that copies the facts, as they do in a server without worker threads. It needs
 * Linux, which reports the child's figures. The first count is the baseline of the others.
 */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { sha256Hex } from '#base/sha256.ts';
import { stateRowOf } from '#ledger/questions/cells.ts';
import type { Question } from '#ledger/questions/question.ts';
import { ContentsAccess } from '#server/contents/contentsAccess.ts';
import { answerQuestion } from '#server/questions/askTables.ts';
import { withTablesFile } from '#server/questions/tablesFile.ts';
import { CHANNEL } from '#store/conformance/keyBlocks.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { endIdleEngines } from '#store/questions/engines.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { CHAINCODE, MadeLedger, type MadeTx, madeValue } from '#test/kit/ledger/madeLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { MASK } from '#trace/contents/flatten.ts';

const { values } = parseArgs({
  options: {
    counts: { type: 'string', default: '10000,100000' },
    texts: { type: 'string', default: '0' },
    masked: { type: 'boolean', default: false },
    keep: { type: 'string' },
  },
});
const COUNTS = values.counts.split(',').map(Number);
const STAGES = ['SUBMITTED', 'TESTED', 'APPROVED', 'SOLD', 'PACKED'];
const BLOCK = 100;
/** The versions that one transaction writes. */
const WRITES = 10;
/** Linux counts a process's CPU time in hundredths of a second. */
const TICK_MS = 10;
const LOOKUP_PAUSE_MS = 10;
const LOOKUPS_ALONE = 200;
const ANALYST = { name: 'analyst', role: 'reader', contents: true } as const;

/** Each transaction moves nine lots one stage on, and ships one of them. New lots follow the last stage. */
function transaction(n: number): MadeTx {
  const [first, stage] = [Math.floor(n / STAGES.length) * (WRITES - 1), n % STAGES.length];
  const lots = Array.from({ length: WRITES - 1 }, (_, more) => {
    const id = first + more;
    const owner = `${stage < 3 ? 'farm' : 'shop'}${id % 50}`;
    const texts = Array.from({ length: Number(values.texts) }, (_text, at) => [
      `remark${at}`,
      `inspection ${at} of lot ${id}`.padEnd(27, '.'),
    ]);
    const origin = { region: values.masked ? MASK : 'north', plot: id };
    const lot = { id, status: STAGES[stage], owner, weight: 1 + (id % 90), origin, ...Object.fromEntries(texts) };
    return [`lot${id}`, { ...madeValue(lot), ...(values.masked && { masked: ['origin.region'] }) }];
  });
  const shipment = { lot: `lot${first + stage}`, carrier: `carrier${n % 20}`, price: `${n % 1000}.50` };
  return { writes: { ...Object.fromEntries(lots), [`shipment${n}`]: shipment } };
}

const table = (of: 'records' | 'versions', name: string) => ({ channel: CHANNEL, chaincode: CHAINCODE, of, name });
const SHIPPED = { as: 'shipment', table: table('records', 'shipment'), on: [{ column: 'key', equals: 'lot' }] };
const COUNT = { as: 'rows', total: 'count' } as const;

const byCarrier = (of: 'records' | 'versions', weight: number): Question => ({
  from: table(of, 'lot'),
  joins: [SHIPPED],
  where: [{ column: 'weight', is: 'above', value: weight }],
  groupBy: [{ column: ['shipment', 'carrier'] }],
  totals: [COUNT, { as: 'sum', total: 'sum', column: 'weight' }],
});

const QUESTIONS: Readonly<Record<string, Question>> = {
  'first join': byCarrier('records', 10),
  'changed condition': byCarrier('records', 20),
  'join of all versions': byCarrier('versions', 20),
  'rows without a match': { from: table('records', 'lot'), joins: [{ ...SHIPPED, keep: 'unmatched' }] },
  'join as it was': {
    from: table('records', 'shipment'),
    joins: [{ as: 'then', table: table('records', 'lot'), on: [{ column: 'lot', equals: 'key' }], asItWas: true }],
    groupBy: [{ column: ['then', 'status'] }],
    totals: [COUNT],
  },
  'earlier values': { from: table('versions', 'lot'), groupBy: [{ column: 'before.status' }], totals: [COUNT] },
};

const children = (): string[] => readFileSync(`/proc/self/task/${process.pid}/children`, 'utf8').match(/\d+/g) ?? [];

function childMs(pid: string): number {
  const [user, system] = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ').slice(11);
  return (Number(user) + Number(system)) * TICK_MS;
}

const peakMb = (pid: string): number =>
  Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))![1]) / 1024;

async function measure(count: number): Promise<Map<string, number>> {
  await using ending = new AsyncDisposableStack();
  const folder = join(
    values.keep ?? ending.use(temporaryFolder()).path,
    `${count}-${values.texts}${values.masked ? '-masked' : ''}`,
  );
  const missing = existsSync(folder) ? 0 : count / WRITES;
  mkdirSync(folder, { recursive: true });
  const store = await openSqliteStore(join(folder, 'ftl.db'));
  const indexes = new LedgerIndexes({ mappings: [], folder: join(folder, 'ledger', 'store') });
  ending.defer(() => {
    endIdleEngines();
    indexes.close();
    return store.close();
  });
  const made = new MadeLedger();
  for (let done = 0; done < missing; done += BLOCK) {
    await store.append(made.next(...Array.from({ length: BLOCK }, (_, n) => transaction(done + n))));
  }
  await store.refresh({ isBulk: true });
  await store.refresh();
  const ledger = await indexes.open(store, CHANNEL);
  const context = { store, contents: new ContentsAccess(ANALYST, null, () => indexes) };

  const figures = new Map<string, number>();
  function cpuMs(): number {
    const { user, system } = process.cpuUsage();
    return children().reduce((sum, pid) => sum + childMs(pid), (user + system) / 1000);
  }
  async function time(name: string, work: () => Promise<unknown>): Promise<void> {
    const began = cpuMs();
    await work();
    figures.set(name, cpuMs() - began);
  }
  async function ask(name: string): Promise<void> {
    const answer = await answerQuestion(context, ANALYST, QUESTIONS[name]!, { limit: 100, offset: 0 });
    if (answer.count === 0 || answer.omissions.some(({ kind }) => kind !== 'masked')) {
      throw new Error(`The question "${name}" has no rows, or is incomplete.`);
    }
  }
  /** A lookup's time begins when it is due, so it includes the wait for the thread. */
  async function timeLookups(name: string, goesOn: (done: number) => boolean): Promise<void> {
    const times: number[] = [];
    while (goesOn(times.length)) {
      const txId = sha256Hex(`${1 + (times.length % (count / WRITES / BLOCK))}:${times.length % BLOCK}`);
      const due = performance.now() + LOOKUP_PAUSE_MS;
      await sleep(LOOKUP_PAUSE_MS);
      if ((await store.trace({ channel: CHANNEL, txId })) === null) {
        throw new Error(`The transaction ${txId} was not found.`);
      }
      times.push(performance.now() - due);
    }
    times.sort((a, b) => a - b);
    figures.set(`lookup ${name}, median`, times[Math.floor(times.length / 2)]!);
    figures.set(`lookup ${name}, 95th percentile`, times[Math.floor(times.length * 0.95)]!);
  }

  await time('passing the raw rows out of the index', async () => {
    for await (const { writes } of ledger.facts.pages(CHAINCODE, 'writes', 0)) {
      writes.forEach(([, , value]) => void JSON.parse(value!));
    }
  });
  await time('reading them as records with fields', async () => {
    const range = { firstBlock: 0, lastBlock: ledger.lastBlock, order: 'asc' } as const;
    for await (const page of ledger.writes.transactions(CHAINCODE, range)) {
      page.forEach((one) => one.writes().forEach(({ key, value }) => stateRowOf(key, value!)));
    }
  });
  for (const name of Object.keys(QUESTIONS)) {
    await time(name, () => ask(name));
  }
  figures.set('peak memory of the child (MB)', Math.max(...children().map(peakMb)));
  await time('SQLite file', () => withTablesFile(context, ANALYST, {}, () => Promise.resolve()));

  endIdleEngines();
  await timeLookups('alone', (done) => done < LOOKUPS_ALONE);
  let isAsking = true;
  await Promise.all([
    ask('first join').finally(() => (isAsking = false)),
    timeLookups('beside a first join', () => isAsking),
  ]);
  return figures;
}

const all: Map<string, number>[] = [];
for (const count of COUNTS) {
  all.push(await measure(count));
}
console.log(`| versions | ${COUNTS.join(' | ')} | last / first |`);
for (const name of all[0]!.keys()) {
  const figures = all.map((one) => one.get(name)!);
  console.log(
    `| ${name} | ${figures.map((one) => one.toFixed(one < 20 ? 1 : 0)).join(' | ')} | ${(figures.at(-1)! / figures[0]!).toFixed(1)} |`,
  );
}
