/**
 * The rate and memory of `ftl replay`: `FABRIC_BIN=… node test/perf/replay.ts [--transactions 2000] [--clients 200] [--keep DIR]`. A Go
 * orderer and two Go peers write a ledger with that many transactions, and continue to ten times as many. Half of them create a key and
 * half transfer it, so the state grows with the ledger. The network's rate is the baseline. The replay's time includes its start, and its
 * memory is that of FTL's process, without the chaincode's. `--keep` saves both ledgers.
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { GoTools } from '../interop/goTools.ts';
import { OWN_CHAINCODE, ReplayNetwork } from '../interop/replayNetwork.ts';
import { finished, spawnFtl } from '../kit/processes/ftlProcess.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';
import { endedChildrenMs, peakResidentMb } from './processUse.ts';

const { values } = parseArgs({
  options: {
    transactions: { type: 'string', default: '2000' },
    clients: { type: 'string', default: '200' },
    keep: { type: 'string' },
  },
});
const [tools] = await GoTools.all();
if (tools === undefined) {
  throw new Error("Set FABRIC_BIN to the folder of Go Fabric's programs");
}
using temporary = temporaryFolder();

interface Ledger {
  readonly folder: string;
  readonly transactions: number;
  /** The time that the network needed to write the ledger. */
  readonly seconds: number;
}

async function writeLedgers(go: GoTools): Promise<Ledger[]> {
  const batch = { timeout: '200ms', maxMessageCount: 100 };
  await using network = await ReplayNetwork.start(go, ['Org1', 'Org2'], { batch });
  await network.deploy('assets', OWN_CHAINCODE);
  const ledgers: Ledger[] = [];
  let [assets, seconds] = [0, 0];
  async function client(transactions: number): Promise<void> {
    while (2 * assets < transactions) {
      const id = `asset${assets++}`;
      await network.submit('assets', ['Create', id, 'Ann']);
      await network.submit('assets', ['Transfer', id, 'Bob']);
    }
  }
  for (const factor of [1, 10]) {
    const start = performance.now();
    await Promise.all(
      Array.from({ length: Number(values.clients) }, () => client(factor * Number(values.transactions))),
    );
    seconds += (performance.now() - start) / 1000;
    const folder = join(values.keep ?? temporary.path, `times${factor}`);
    network.copyLedger(folder);
    ledgers.push({ folder, transactions: 2 * assets, seconds });
  }
  return ledgers;
}

async function replay({ folder, transactions }: Ledger) {
  const [start, cpuBefore] = [performance.now(), endedChildrenMs()];
  const child = spawnFtl(['replay', 'assets', '--blocks', folder, '--path', OWN_CHAINCODE.folder, '--json']);
  let peakMb = 0;
  const timer = setInterval(() => (peakMb = Math.max(peakMb, peakResidentMb(child.pid as number))), 50);
  child.once('exit', () => clearInterval(timer));
  const { status, stdout, stderr } = await finished(child);
  const seconds = (performance.now() - start) / 1000;
  const same = stdout.match(/"result":"same"/g)?.length ?? 0;
  if (status !== 0 || same !== transactions) {
    throw new Error(`ftl replay ended with ${status}, and ${same} of ${transactions} are the same: ${stderr}`);
  }
  return { seconds, peakMb, cpuMs: endedChildrenMs() - cpuBefore };
}

const peaks: number[] = [];
for (const ledger of await writeLedgers(tools)) {
  const { seconds, peakMb, cpuMs } = await replay(ledger);
  const rate = (time: number): string => `${(ledger.transactions / time).toFixed(0)} tx/s`;
  peaks.push(peakMb);
  console.log(
    `${ledger.transactions} transactions: network ${rate(ledger.seconds)}, replay ${rate(seconds)}, ` +
      `${(ledger.seconds / seconds).toFixed(1)} times as fast (goal: 3), ` +
      `${(cpuMs / ledger.transactions).toFixed(2)} ms of CPU each, peak memory ${peakMb.toFixed(0)} MB`,
  );
}
const [small, large] = peaks as [number, number];
console.log(
  `growth of memory at ten times the ledger: ${(100 * (large / small - 1)).toFixed(0)} % (goal: below +50 %)`,
);
