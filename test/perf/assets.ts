/**
 * What a long history of transfers costs: `node test/perf/assets.ts [--counts 100000,1000000] [--accounts 10000] [--folder KEPT]`.
 *
 * For each count, a store gets that many payments between random clients of a token. The real `ftl assets holders` then builds the
 * index, and each question is asked 200 times, without HTTP. The stores take turns, and the figures are medians. The baseline of the
 * index is storing and summarising the records, which is less than an import, because no block is decoded.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { AssetReader } from '#ledger/assets/assetReader.ts';
import { CHANNEL } from '#store/conformance/keyBlocks.ts';
import { LedgerIndexes } from '#store/ledgerIndex/ledgerIndexes.ts';
import { ledgerIndexFolder } from '#store/sqlite/ledgerIndexFolder.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { CHAINCODE, MadeLedger } from '#test/kit/ledger/madeLedger.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

const { values } = parseArgs({
  options: {
    counts: { type: 'string', default: '100000,1000000' },
    accounts: { type: 'string', default: '10000' },
    folder: { type: 'string' },
  },
});
const ACCOUNTS = Number(values.accounts);
const BLOCK = 100;
const BATCH = 50 * BLOCK;
const ROUNDS = 200;
const REPORT_USAGE = 'data:text/javascript,process.on("exit",()=>console.log(JSON.stringify(process.resourceUsage())))';

const client = (n: number) =>
  btoa(`x509::CN=user${n},OU=client,O=Hyperledger,C=US::CN=ca.org1.example.com,O=org1.example.com,C=US`);

let seed = 1;
const random = (below: number) => (seed = (seed * 48_271) % 2_147_483_647) % below;

/** Returns the CPU seconds of storing and summarising. */
async function fill(file: string, count: number): Promise<number> {
  const store = await openSqliteStore(file);
  const ledger = new MadeLedger();
  let [made, seconds] = [0, 0];
  const payment = () => {
    const payer = random(ACCOUNTS);
    return made++ < ACCOUNTS
      ? ledger.pay('0x0', client(made - 1), 1_000_000n)
      : ledger.pay(client(payer), client((payer + 1 + random(ACCOUNTS - 1)) % ACCOUNTS), BigInt(1 + random(5000)));
  };
  for (let done = 0; done < count; done += BATCH) {
    const records = Array.from({ length: BATCH / BLOCK }, () => ledger.next(...Array.from({ length: BLOCK }, payment)));
    const began = process.cpuUsage();
    await store.append(records.flat());
    await store.refresh({ isBulk: true });
    const { user, system } = process.cpuUsage(began);
    seconds += (user + system) / 1e6;
  }
  await store.close();
  return seconds;
}

function listHolders(file: string): { seconds: number; megabytes: number } {
  const command = [
    resolve(import.meta.dirname, '../../bin/ftl.js'),
    'assets',
    'holders',
    CHAINCODE,
    '--limit',
    '10',
    '--store',
    `sqlite:${file}`,
  ];
  const printed = execFileSync(process.execPath, ['--import', REPORT_USAGE, ...command], {
    encoding: 'utf8',
    stdio: 'pipe',
  });
  const usage = JSON.parse(printed.trim().split('\n').at(-1)!) as NodeJS.ResourceUsage;
  return { seconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6, megabytes: usage.maxRSS / 1024 };
}

const QUESTIONS: Readonly<Record<string, (assets: AssetReader, account: string) => unknown>> = {
  'page of a statement': (assets, account) => [assets.statement(account, {}), assets.transfers({ account })],
  'top holders': (assets) => assets.holders({}),
  'step of the graph': (assets, account) => assets.flows({ account, direction: 'back' }),
};

using temporary = temporaryFolder();
const counts = values.counts.split(',').map(Number);
const files = counts.map((count) => join(values.folder ?? temporary.path, `${count}.db`));
const printRow = (name: string, figures: readonly number[]) =>
  console.log(`| ${name} | ${[...figures, figures.at(-1)! / figures[0]!].map((one) => one.toFixed(1)).join(' | ')} |`);

console.log(`| transfers | ${counts.join(' | ')} | ratio |\n| --- |${' ---: |'.repeat(counts.length + 1)}`);
const stored: number[] = [];
for (const [at, file] of files.entries()) {
  stored.push(existsSync(file) ? Number.NaN : await fill(file, counts[at]!));
  rmSync(ledgerIndexFolder(file), { recursive: true, force: true });
}
// A store that `--folder` kept from an earlier run has no such figure.
if (!stored.includes(Number.NaN)) {
  printRow('storing, CPU-s', stored);
}
const first = files.map(listHolders);
printRow(
  'first command, CPU-s',
  first.map(({ seconds }) => seconds),
);
printRow(
  'its memory, MB',
  first.map(({ megabytes }) => megabytes),
);
printRow(
  'second command, CPU-s',
  files.map((file) => listHolders(file).seconds),
);
printRow(
  'store, MB',
  files.map((file) => statSync(file).size / 2 ** 20),
);
printRow(
  'index, MB',
  files
    .map(ledgerIndexFolder)
    .map((folder) => readdirSync(folder).reduce((sum, name) => sum + statSync(join(folder, name)).size, 0) / 2 ** 20),
);

const open = await Promise.all(
  files.map(async (storeFile) => ({
    store: await openSqliteStore(storeFile),
    indexes: new LedgerIndexes({ storeFile }),
  })),
);
for (const [name, ask] of Object.entries(QUESTIONS)) {
  const times = open.map((): number[] => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [at, { store, indexes }] of open.entries()) {
      const began = performance.now();
      const assets = await (await indexes.open(store, CHANNEL)).assets(CHAINCODE);
      JSON.stringify(ask(assets!, client(random(ACCOUNTS))));
      times[at]!.push(performance.now() - began);
    }
  }
  printRow(
    `${name}, ms`,
    times.map((all) => all.toSorted((a, b) => a - b)[ROUNDS / 2]!),
  );
}
for (const { store, indexes } of open) {
  indexes.close();
  await store.close();
}
