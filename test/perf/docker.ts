/**
 * What `--docker` costs: CPU beside an FTL that reads the same logs and blocks as files, and with 100 idle containers.
 *
 *     FABRIC_BIN=… FABRIC_SAMPLES=… node test/perf/docker.ts [TRANSACTIONS]    # as root
 */
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import pLimit from 'p-limit';
import { DockerTestNetwork, NODES, PEER1, PEER2 } from '../interop/dockerTestNetwork.ts';
import { GoTools } from '../interop/goTools.ts';
import { DockerEngine } from '../kit/container/dockerEngine.ts';
import { HOST_MOUNTS, importHostImage } from '../kit/container/hostImage.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { tracesAt } from '../kit/processes/tracesAt.ts';
import { treeCpuMs } from './processUse.ts';

const TRANSACTIONS = Number(process.argv[2] ?? 1000);
const [CLIENTS, IDLE_CONTAINERS] = [20, 100];
const [SETTLE_MS, IDLE_MS] = [5000, 60_000];
const print = (line: string) => process.stdout.write(`${line}\n`);
const numbers = (length: number) => Array.from({ length }, (_, index) => index);

await using stack = new AsyncDisposableStack();
const engine = stack.use(await DockerEngine.start());
const network = stack.use(await DockerTestNetwork.install(engine, (await GoTools.all())[0]!));
await network.upWithSample();
await network.createChannel('mychannel');

const logs = (await engine.run('inspect', '--format={{.LogPath}}', ...NODES)).split('\n');
// `--docker` also reads the metrics.
const targets = NODES.map((node, index) => ({
  targets: [`127.0.0.1:${9443 + index}`],
  labels: { node, msp: index === 0 ? 'OrdererMSP' : `Org${index}MSP`, kind: index === 0 ? 'orderer' : 'peer' },
}));
writeFileSync(engine.path('targets.json'), JSON.stringify(targets));
const files = [
  ...logs.map((path) => `--logs=${path}`),
  ...[PEER1, PEER2].map(
    (host) => `--blocks=${engine.path(`data/volumes/compose_${host}/_data/ledgersData/chains/chains`)}`,
  ),
  `--operations=${engine.path('targets.json')}`,
  '--from=beginning',
];
const variants = [
  { name: 'files', args: files, options: engine.ftl },
  { name: '--docker', args: ['--docker'], options: engine.ftl },
  { name: '--docker, blocks through the API', args: ['--docker'], options: engine.remoteFtl },
];
const servers = await Promise.all(
  variants.map(async ({ name, args, options }, index) => {
    const ftl = spawnServing(['start', ...args, `--store=sqlite:${engine.path(`store${index}`, 'ftl.db')}`], options);
    stack.defer(async () => void (await ftl.end()));
    return { name, pid: ftl.pid, url: `http://${await engine.forward(new URL(await ftl.url).port)}` };
  }),
);

async function cpuDuring(work: () => Promise<unknown>): Promise<number[]> {
  const before = servers.map(({ pid }) => treeCpuMs(pid));
  await work();
  return servers.map(({ pid }, index) => treeCpuMs(pid) - before[index]!);
}

async function load(prefix: string, count: number): Promise<void> {
  const contract = network.contract('mychannel');
  await pLimit(CLIENTS).map(numbers(count), (n) =>
    contract.submitTransaction('CreateAsset', `${prefix}${n}`, 'Ann', '5'),
  );
  await sleep(SETTLE_MS);
}

await load('warm', 100);
const busy = await cpuDuring(() => load('asset', TRANSACTIONS));
const traces = await Promise.all(servers.map(({ url }) => tracesAt(url)));
for (const [index, { name }] of servers.entries()) {
  const own = new Map(traces[index]!.map((one) => [one.txId, one]));
  const different = traces[0]!.filter((one) => !isDeepStrictEqual(one, own.get(one.txId)));
  const ratio = (busy[index]! / busy[0]!).toFixed(2);
  print(
    `${name}: ${busy[index]} ms of CPU for ${TRANSACTIONS} transactions, ${ratio} times that of files; ${different.length} of ${own.size} traces differ`,
  );
  if (different[0] !== undefined) {
    print(`  files: ${JSON.stringify(different[0])}\n  here:  ${JSON.stringify(own.get(different[0].txId))}`);
  }
}

// Start the containers as a peer's chaincodes, so that FTL follows their logs and samples them. Other containers cost only a list entry.
await importHostImage(engine, engine.folder, 'idle');
await pLimit(4).map(numbers(IDLE_CONTAINERS), (n) =>
  engine.run(
    'run',
    '--detach',
    `--name=dev-${PEER1}-idle${n}`,
    '--network=host',
    `--env=CHAINCODE_ID=idle${n}:0`,
    ...HOST_MOUNTS,
    'idle',
    'sleep',
    'infinity',
  ),
);
await sleep(IDLE_MS);
const idle = await cpuDuring(() => sleep(IDLE_MS));
for (const [index, { name }] of servers.entries()) {
  print(`${name}: ${((100 * idle[index]!) / IDLE_MS).toFixed(1)} % of a core with ${IDLE_CONTAINERS} idle containers`);
}
