/**
 * What a long history of transfers costs:
 *
 *     node test/perf/assets.ts [--counts 100000,1000000] [--accounts 10000] [--folder KEPT] [--elasticsearch URL] [--before CHECKOUT]
 *
 * For each count, a store gets that many payments between random clients of a token. The real `ftl assets holders` then builds the index,
 * also that of the checkout `--before`. Questions are asked without HTTP. All figures are CPU times, and those of questions are medians.
 * The Elasticsearch node must be on this machine, and otherwise idle. Its stores are kept, like those in `--folder`, but each run lets a
 * few more blocks expire.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { ledgerPlace } from '#app/store/ledgerOptions.ts';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { applyRetention } from '#store/applyRetention.ts';
import { at } from '#store/conformance/exampleRecords.ts';
import { CHANNEL } from '#store/conformance/keyBlocks.ts';
import { IndexFolder } from '#store/ledgerIndex/files/indexFolder.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { advanceIndexes, cleanIndexFiles } from '#store/ledgerIndex/upkeep.ts';
import { openStore } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { CHAINCODE, MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { javaCpuMs } from './processUse.ts';

const { values } = parseArgs({
  options: {
    counts: { type: 'string', default: '100000,1000000' },
    accounts: { type: 'string', default: '10000' },
    folder: { type: 'string' },
    elasticsearch: { type: 'string' },
    before: { type: 'string' },
  },
});
const ACCOUNTS = Number(values.accounts);
const BLOCK = 100;
const BATCH = 50 * BLOCK;
const ROUNDS = 21;
const RESTARTS = 3;
const EXPIRING_BLOCKS = 3;
const REPORT_USAGE = 'data:text/javascript,process.on("exit",()=>console.log(JSON.stringify(process.resourceUsage())))';

const client = (n: number) =>
  btoa(`x509::CN=user${n},OU=client,O=Hyperledger,C=US::CN=ca.org1.example.com,O=org1.example.com,C=US`);

let seed = 1;
const random = (below: number) => (seed = (seed * 48_271) % 2_147_483_647) % below;

async function fill(store: TraceStore, count: number): Promise<void> {
  const ledger = new MadeLedger();
  let made = 0;
  const payment = () => {
    const payer = random(ACCOUNTS);
    return made++ < ACCOUNTS
      ? ledger.pay('0x0', client(made - 1), 1_000_000n)
      : ledger.pay(client(payer), client((payer + 1 + random(ACCOUNTS - 1)) % ACCOUNTS), BigInt(1 + random(5000)));
  };
  for (let done = 0; done < count; done += BATCH) {
    const records = Array.from({ length: BATCH / BLOCK }, () => ledger.next(...Array.from({ length: BLOCK }, payment)));
    await store.append(records.flat());
    await store.refresh({ isBulk: true });
  }
  await store.refresh();
}

async function clusterSeconds(): Promise<number> {
  if (values.elasticsearch === undefined) {
    return 0;
  }
  const answer = await fetch(`${values.elasticsearch}/_nodes/process`);
  const { nodes } = (await answer.json()) as { nodes: Record<string, { process: { id: number } }> };
  return javaCpuMs(Object.values(nodes)[0]!.process.id).work / 1000;
}

const print = (name: string, ...figures: number[]) =>
  console.log(`| ${name} | ${figures.map((one) => one.toFixed(1)).join(' / ')} |`);

async function listHolders(name: string, checkout: string, url: string): Promise<void> {
  const command = [join(checkout, 'bin/ftl.js'), 'assets', 'holders', CHAINCODE, '--limit', '10', '--store', url];
  const began = await clusterSeconds();
  const printed = execFileSync(process.execPath, ['--import', REPORT_USAGE, ...command], {
    encoding: 'utf8',
    stdio: 'pipe',
  });
  const usage = JSON.parse(printed.trim().split('\n').at(-1)!) as NodeJS.ResourceUsage;
  const seconds = (usage.userCPUTime + usage.systemCPUTime) / 1e6;
  print(`${name}: s in FTL / s in Elasticsearch / MB`, seconds, (await clusterSeconds()) - began, usage.maxRSS / 1024);
}

/** The main thread's alone, because the compilers and the garbage collector also work for what came before. */
async function cpuMs(work: () => Promise<unknown>): Promise<number> {
  const began = process.threadCpuUsage();
  await work();
  const { user, system } = process.threadCpuUsage(began);
  return (user + system) / 1000;
}

async function median(rounds: number, measure: () => Promise<number>): Promise<number> {
  const figures: number[] = [];
  while (figures.length < rounds) {
    figures.push(await measure());
  }
  return figures.toSorted((a, b) => a - b)[rounds >> 1]!;
}

type Question = (assets: AssetReader, account: string) => unknown;
const QUESTIONS: Readonly<Record<string, Question>> = {
  'page of a statement': (assets, account) => [assets.statement(account, {}), assets.transfers({ account })],
  'top holders': (assets) => assets.holders({}),
  'step of the graph': (assets, account) => assets.flows({ account, direction: 'back' }),
};

async function measureQuestions(url: string): Promise<void> {
  const place = ledgerPlace({ store: url });
  let [store, indexes] = [await openStore(url), new LedgerIndexes(place)];
  const stop = () => {
    indexes.close();
    return store.close();
  };
  const restart = async () => {
    await stop();
    [store, indexes] = [await openStore(url), new LedgerIndexes(place)];
  };
  const cleaning: number[] = [];
  const expire = async () => {
    const { gaps } = await store.blockGaps(CHANNEL);
    await applyRetention(store, at(((gaps[0]?.lastBlock ?? 0) + EXPIRING_BLOCKS) * 1000 + 500));
    cleaning.push(await cpuMs(() => cleanIndexFiles(store, place, true)));
  };
  const round = () => advanceIndexes(store, indexes);
  const events = [async () => {}, restart, () => restart().then(round), expire];
  for (const [name, question] of Object.entries(QUESTIONS)) {
    const ask = async () => {
      const assets = await (await indexes.open(store, CHANNEL)).assets(CHAINCODE);
      return JSON.stringify(question(assets!, client(random(ACCOUNTS))));
    };
    const figures: number[] = [];
    for (const [n, event] of events.entries()) {
      figures.push(await median(n === 0 ? ROUNDS : RESTARTS, () => event().then(() => cpuMs(ask))));
    }
    print(`${name}, ms: repeated / after a restart / after a server's first round / after retention`, ...figures);
  }
  print(
    `removing ${EXPIRING_BLOCKS * BLOCK} transactions from the index, ms`,
    await median(cleaning.length, async () => cleaning.pop()!),
  );
  await stop();
}

using temporary = temporaryFolder();
const folder = resolve(values.folder ?? temporary.path);
const before = values.before && resolve(values.before);
mkdirSync(join(folder, 'ftl-data'), { recursive: true });
process.chdir(folder);
for (const count of values.counts.split(',').map(Number)) {
  const url = values.elasticsearch ? `elasticsearch:${values.elasticsearch}/assets-${count}` : `sqlite:${count}.db`;
  console.log(`\n| ${count} transfers | |\n| --- | ---: |`);
  const store = await openStore(url);
  await ((await store.hasContents()) || fill(store, count));
  await store.close();
  const { path } = IndexFolder.of(ledgerPlace({ store: url }))!;
  for (const checkout of [...(before ? [before] : []), resolve(import.meta.dirname, '../..')]) {
    rmSync(path, { recursive: true, force: true });
    await listHolders(checkout === before ? 'building, before' : 'building', checkout, url);
  }
  await listHolders('next command', resolve(import.meta.dirname, '../..'), url);
  print('index, MB', readdirSync(path).reduce((sum, name) => sum + statSync(join(path, name)).size, 0) / 2 ** 20);
  await measureQuestions(url);
}
process.chdir('/');
