/**
 * What the regulator's dashboard costs as the history grows:
 *
 *     node test/perf/regulatorDashboard.ts [--counts 100000,1000000] [--folder KEPT] [--rounds 5]
 *
 * For each count, a store gets a year of five applications, and a real server is asked over HTTP about the whole history, with two saved
 * questions. Figures are milliseconds of CPU time of the server with its threads, its child processes and the client. They are medians,
 * except for the first visit, which builds the index. The first count is the baseline of the others. It needs Linux.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import pino from 'pino';
import { median } from '#base/quantile.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import type { Question } from '#ledger/questions/question.ts';
import type { Reliance, Tiles } from '#server/dashboard/schemas.ts';
import { startServer } from '#server/httpServer.ts';
import type { WorthALook } from '#server/worthALook/schemas.ts';
import { openYearOfBusiness, YEAR_START } from '#test/kit/ledger/habits/yearOfBusiness.ts';
import { CHANNEL } from '#test/kit/ledger/reference/generator/ledgerRecords.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const { values } = parseArgs({
  options: {
    counts: { type: 'string', default: '100000,1000000' },
    folder: { type: 'string' },
    rounds: { type: 'string', default: '5' },
  },
});
const PERIOD = `from=${new Date(YEAR_START).toISOString()}&to=${new Date(YEAR_START + 500 * DAY_MS).toISOString()}`;
/** Linux counts a process's CPU time in hundredths of a second. */
const TICK_MS = 10;
const PAUSE_MS = 1000;

const QUESTIONS: readonly Question[] = [
  {
    from: { channel: CHANNEL, chaincode: 'trade', of: 'records', name: 'trade' },
    where: [{ column: 'status', is: 'equals', value: 'DECLINED' }],
  },
  {
    from: { channel: CHANNEL, chaincode: 'points', of: 'events', name: 'Transfer' },
    totals: [{ as: 'paid', total: 'sum', column: 'value' }],
  },
];

interface Part {
  readonly path: string;
  /** Whether the page would ask again. @throws Error for an answer that is cheap only because it is incomplete */
  isPending(answer: never): boolean;
}

function refuse(reason: { readonly message: string } | null | undefined): false {
  if (reason) {
    throw new Error(reason.message);
  }
  return false;
}

const PARTS: Readonly<Record<string, Part>> = {
  'the record': { path: 'dashboard/reliance', isPending: ({ isChecking }: Reliance) => isChecking },
  'worth a look': {
    path: 'worth-a-look',
    isPending: ({ gaps }: WorthALook) =>
      refuse(gaps.find(({ kind }) => kind === 'failed' || kind === 'no_right')) ||
      gaps.some(({ kind }) => kind === 'reading'),
  },
  'who did what': { path: 'dashboard/who-did-what', isPending: () => false },
  'my questions': {
    path: 'dashboard/tiles',
    isPending: ({ items }: Tiles) =>
      items.some(
        ({ problem, current }) => refuse(problem) || current!.omissions.some(({ kind }) => kind === 'indexing'),
      ),
  },
};

/** The fields 14 to 17 of `stat`: the ticks of a process, and those of its children that have ended. */
const ticksOf = (pid: string) =>
  readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]!.split(' ').slice(11, 15).map(Number);

/** Questions about tables run in child processes. */
function cpuMs(): number {
  const children = readdirSync('/proc/self/task').flatMap(
    (task) => readFileSync(`/proc/self/task/${task}/children`, 'utf8').match(/\d+/g) ?? [],
  );
  const ticks = [...ticksOf('self').slice(2), ...children.flatMap(ticksOf)].reduce((all, one) => all + one, 0);
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + ticks * TICK_MS;
}

async function measure(count: number): Promise<Map<string, number>> {
  using scratch = temporaryFolder();
  await using ending = new AsyncDisposableStack();
  const { store, storeFile, addBlocks } = await openYearOfBusiness(values.folder ?? scratch.path, count);
  ending.defer(() => store.close());
  const server = await startServer(
    { port: 0, version: '0.0.0', storeFile, ledgers: { storeFile } },
    { store, logger: pino({ level: 'warn' }, process.stderr) },
  );
  ending.defer(() => server.close());

  async function request(path: string, init?: RequestInit): Promise<never> {
    const response = await fetch(`${server.url}/api/v1/${path}`, init);
    if (!response.ok) {
      throw new Error(`${path}: ${await response.text()}`);
    }
    return (await response.json()) as never;
  }

  async function visit(): Promise<number[]> {
    return Array.fromAsync(Object.values(PARTS), async (part) => {
      const began = cpuMs();
      while (part.isPending(await request(`${part.path}?${PERIOD}`))) {
        await sleep(PAUSE_MS);
      }
      return cpuMs() - began;
    });
  }

  const figures = new Map<string, number>();
  async function record(occasion: string, rounds: number, before?: () => Promise<void>): Promise<void> {
    const visits = await Array.fromAsync({ length: rounds }, async () => {
      await before?.();
      return visit();
    });
    Object.keys(PARTS).forEach((name, at) =>
      figures.set(`${occasion}: ${name}`, median(visits.map((one) => one[at]!))!),
    );
    figures.set(`${occasion}: all`, median(visits.map((one) => one.reduce((all, ms) => all + ms, 0)))!);
    console.error(
      `${count} transactions, ${occasion}: ${visits.map((one) => one.map(Math.round).join(' + ')).join(', ')}`,
    );
  }

  const saved: { items: unknown[] } = await request('saved-questions');
  for (const question of QUESTIONS.slice(saved.items.length)) {
    const headers = { 'content-type': 'application/json' };
    await request('saved-questions', { method: 'POST', headers, body: JSON.stringify({ question }) });
  }
  await record('first visit', 1);
  await record('no change', Number(values.rounds));
  await record('one more block', Number(values.rounds), () => addBlocks(1));
  return figures;
}

const counts = values.counts.split(',').map(Number);
const columns = await Array.fromAsync(counts, measure);
console.log(
  `| ms of CPU time | ${counts.join(' | ')} | last to first |\n| --- |${' ---: |'.repeat(counts.length + 1)}`,
);
for (const [name, baseline] of columns[0]!) {
  const cells = columns.map((column) => column.get(name)!);
  console.log(`| ${name} | ${cells.map(Math.round).join(' | ')} | ${(cells.at(-1)! / baseline).toFixed(1)} |`);
}
