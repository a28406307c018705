/**
 * The CPU time of archiving block files in SeaweedFS, of reading them back, and of a checkpoint of a state in memory.
 *
 *     node test/perf/objectStorage.ts [--files 3] [--keys 500000]
 */
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { archiveSettings } from '#node/settings/archiveSettings.ts';
import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import { ChunkReader } from '#node/ledger/archive/chunkReader.ts';
import { S3Store } from '#node/ledger/archive/s3Store.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import { writeStateCheckpoint } from '#node/ledger/state/stateCheckpoint.ts';
import { generatedBlock } from '../kit/blocks/generatedChain.ts';
import { S3Server } from '../kit/s3/s3Server.ts';
import { testArchiver } from '../kit/s3/testArchiver.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const { values } = parseArgs({
  options: { files: { type: 'string', default: '3' }, keys: { type: 'string', default: '500000' } },
});
const SHAPE = { transactions: 100, envelopeBytes: 4000 };

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const millis = ({ user, system }: NodeJS.CpuUsage): number => (user + system) / 1000;

/** Prints the CPU time per unit, and the main thread's longest blocking time, which is how long a commit may have to wait. */
async function measure(what: string, units: number, run: () => Promise<unknown>): Promise<void> {
  const start = process.cpuUsage();
  let [last, longest] = [process.threadCpuUsage(), 0];
  const timer = setInterval(() => {
    longest = Math.max(longest, millis(process.threadCpuUsage(last)));
    last = process.threadCpuUsage();
  }, 1);
  await run();
  clearInterval(timer);
  const each = (1000 * millis(process.cpuUsage(start))) / units;
  print(`${what}: ${each.toFixed(1)} µs of CPU each, longest step ${longest.toFixed(0)} ms`);
}

using folder = temporaryFolder();
await using s3 = await S3Server.start();

const keys = Number(values.keys);
const state = new MemoryStateDatabase();
const version = { block: 1, tx: 0 };
const entry = { namespace: 'basic', value: new Uint8Array(100), metadata: null, version };
await state.load(
  Array.from({ length: keys }, (_, index) => ({ ...entry, key: `key${index}` })),
  version,
);
await measure(`checkpoint of ${keys} keys`, keys, () => writeStateCheckpoint(state, join(folder.path, 'checkpoint')));
await state.close();

const environment = Object.fromEntries(
  Object.entries(s3.layout({ timeout: '1m' })).map(([key, value]) => [`CORE_FTL_ARCHIVE_${key}`, String(value)]),
);
const config = FabricConfig.load({
  name: 'core',
  keys: CORE_KEYS,
  environment: { ...environment, FABRIC_CFG_PATH: folder.path },
  workingFolder: folder.path,
});
const store = new S3Store(archiveSettings(config)!);
await using ledger = await PeerLedger.open({
  folder: folder.path,
  channelId: 'generated',
  blockFiles: { archive: new ChunkReader(store) },
});
const { blocks } = ledger;
while ((await blocks.closedFiles()) < Number(values.files)) {
  await blocks.append(generatedBlock(blocks.height, blocks.lastHash, SHAPE));
}
const transactions = blocks.height * SHAPE.transactions;
const readAll = async (): Promise<void> => {
  for await (const _ of blocks.iterate(0)) {
  }
};
await measure(`${transactions} transactions of 4 KB read from the disk`, transactions, readAll);
const { pass, health } = testArchiver(ledger, { store, prefix: '' });
await measure('uploaded, verified and dropped', transactions, pass);
await measure('read from the store', transactions, readAll);
print(`failure: ${health.reason ?? 'none'}`);
store.close();
