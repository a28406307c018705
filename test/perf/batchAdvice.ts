/**
 * Tries the advice on batch settings. It runs an open-loop load on a local network with a batch timeout of 2 s, asks FTL for advice,
 * applies it, and repeats the same load. Then it does the same with the other size that the advice lists. The client measures the effect
 * with its own clock.
 *
 *     node test/perf/batchAdvice.ts [--rate 4] [--seconds 60] [--assets 30] [--seed 1]
 */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { orderer } from '@hyperledger/fabric-protos';
import { stringify } from 'yaml';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import { valueChange } from '#localnet/growth/ordererConfig.ts';
import { updateOrdering } from '#localnet/growth/updateOrdering.ts';
import { DirectRoute } from '#localnet/load/transactionRoute.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import type { StartContext } from '#localnet/startNodes.ts';
import { upNetwork, withStartContext } from '#localnet/upNetwork.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { AdviceList } from '#server/advice/routes.ts';
import type { AdviceOf, BatchOutcome } from '#diagnosis/advice/advice.ts';
import { SeededRandom } from '../kit/gossip/seededRandom.ts';
import { CHANNEL, FTL } from '../kit/processes/liveNetwork.ts';
import { following, spawnServing } from '../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../kit/temporaryFolder.ts';

const { values } = parseArgs({
  options: {
    rate: { type: 'string', default: '4' },
    seconds: { type: 'string', default: '60' },
    assets: { type: 'string', default: '30' },
    seed: { type: 'string', default: '1' },
  },
});
const ASSETS = Number(values.assets);
const WAIT_MS = 120_000;
const print = (line: string): void => void process.stdout.write(`${line}\n`);

interface Call {
  readonly dueMs: number;
  readonly args: readonly string[];
}
type Figures = Readonly<Record<'latencyMs' | 'conflicts' | 'blocks', number>>;

/** Updates of random assets, at the times of a Poisson process. */
function schedule(): Call[] {
  const random = new SeededRandom(Number(values.seed));
  const calls: Call[] = [];
  for (let dueMs = 0; dueMs < Number(values.seconds) * 1000; ) {
    calls.push({ dueMs, args: ['UpdateAsset', `asset${Math.floor(random.number() * ASSETS)}`, `${calls.length}`] });
    dueMs += (-Math.log(1 - random.number()) * 1000) / Number(values.rate);
  }
  return calls;
}

/** Sends each call at its time, whether or not the earlier ones have ended. */
async function run(calls: readonly Call[], { connections, signal }: StartContext): Promise<Figures> {
  const organizations = ['Org1', 'Org2'].map((name) => connections.organization(name));
  const own = organizations[0]!;
  const commits = connections.watcher(own, own.peers[0]!, CHANNEL);
  await commits.ready(signal);
  const endorsers = organizations.map((one) => connections.peer(one, one.peers[0]!));
  const route = new DirectRoute(endorsers, { orderer: connections.broadcaster, commits });
  const signer = connections.signer(own, 'User1');
  const results = await Promise.all(
    calls.map(async ({ dueMs, args }) => {
      await delay(dueMs);
      const begin = performance.now();
      const proposal = createProposal({ channelId: CHANNEL, chaincode: 'assets', args }, signer);
      const sent = { proposal, signer, signed: await signProposal(proposal, signer) };
      const limit = AbortSignal.timeout(WAIT_MS);
      const { committed } = await route.submit(sent, await route.endorse(sent, limit), limit);
      return { status: await committed, ms: performance.now() - begin };
    }),
  );
  return {
    latencyMs: results.reduce((sum, { ms }) => sum + ms, 0) / results.length,
    conflicts: results.filter(({ status }) => status.codeName === 'MVCC_READ_CONFLICT').length,
    blocks: new Set(results.map(({ status }) => status.block)).size,
  };
}

async function adviceSince(url: string, from: string, count: number): Promise<AdviceOf<'batch'>> {
  for (const deadline = Date.now() + WAIT_MS; ; ) {
    await delay(3000);
    const list = AdviceList.parse(await (await fetch(`${url}/api/v1/advice?from=${from}`)).json());
    const advice = list.items.find((one) => one.kind === 'batch');
    if (advice?.transactions === count) {
      return advice;
    }
    if (Date.now() > deadline) {
      throw new Error(`no advice on all ${count} transactions: ${JSON.stringify(list)}`);
    }
  }
}

async function apply({ timeoutUs, maxMessageCount }: BatchOutcome, context: StartContext): Promise<void> {
  const timeout = valueChange(['Orderer'], 'BatchTimeout', (bytes) => {
    const value = orderer.BatchTimeout.deserializeBinary(bytes);
    const wanted = `${timeoutUs / 1000}ms`;
    const isSet = value.getTimeout() === wanted;
    value.setTimeout(wanted);
    return isSet ? null : value.serializeBinary();
  });
  const size = valueChange(['Orderer'], 'BatchSize', (bytes) => {
    const value = orderer.BatchSize.deserializeBinary(bytes);
    const isSet = value.getMaxMessageCount() === maxMessageCount;
    value.setMaxMessageCount(maxMessageCount);
    return isSet ? null : value.serializeBinary();
  });
  await updateOrdering(CHANNEL, timeout, context);
  await updateOrdering(CHANNEL, size, context);
  await delay(2000);
}

const figuresOf = ({ latencyUs, conflicts, blocks }: BatchOutcome): Figures => ({
  latencyMs: (latencyUs ?? Number.NaN) / 1000,
  conflicts: conflicts ?? Number.NaN,
  blocks,
});

function report(recorded: BatchOutcome, tried: BatchOutcome, before: Figures, after: Figures): void {
  const [from, to] = [figuresOf(recorded), figuresOf(tried)];
  print(`\nBatchTimeout ${tried.timeoutUs / 1000} ms, MaxMessageCount ${tried.maxMessageCount}`);
  const row = (...cells: string[]) => print(cells.map((cell) => cell.padStart(16)).join(''));
  row('', 'predicted', 'effect', 'measured', 'effect', 'deviation');
  for (const name of ['latencyMs', 'conflicts', 'blocks'] as const) {
    const [predicted, measured] = [to[name] - from[name], after[name] - before[name]];
    const change = (a: Figures, b: Figures) => `${a[name].toFixed(0)} -> ${b[name].toFixed(0)}`;
    const deviation = `${((100 * (measured - predicted)) / predicted).toFixed(1)} %`;
    row(name, change(from, to), predicted.toFixed(0), change(before, after), measured.toFixed(0), deviation);
  }
}

async function trial(context: StartContext, url: string): Promise<void> {
  const ids = Array.from({ length: ASSETS }, (_, n) => `asset${n}`);
  await run(
    ids.map((id, n) => ({ dueMs: n * 100, args: ['CreateAsset', id, 'Ada', '0'] })),
    context,
  );
  await delay(2000);
  const calls = schedule();
  print(
    `${calls.length} updates of ${ASSETS} assets in ${values.seconds} s, BatchTimeout 2000 ms, MaxMessageCount 100`,
  );
  const from = new Date().toISOString();
  const before = await run(calls, context);
  const { recorded, recommended, alternatives, cutByTimeout, medianFill } = await adviceSince(url, from, calls.length);
  print(
    `${cutByTimeout} of ${recorded.blocks} blocks were cut by the timeout, with a median of ${medianFill} transactions`,
  );
  const otherSizes = alternatives.filter(({ maxMessageCount }) => maxMessageCount !== recorded.maxMessageCount);
  for (const tried of [recommended, ...otherSizes]) {
    await apply(tried, context);
    report(recorded, tried, before, await run(calls, context));
  }
}

const temporary = temporaryFolder();
// If the nodes run as root, their chaincode runs as another user, who must be able to enter this folder.
chmodSync(temporary.path, 0o755);
const folder = new NetworkFolder(join(temporary.path, 'network'));
const peer = { port: 0, chaincodePort: 0, operationsPort: 0 };
const orderers = [{ name: 'orderer', port: 0, adminPort: 0, operationsPort: 0 }];
const layout = await createNetwork(
  folder.path,
  stringify({
    organizations: [
      { name: 'Orderer', domain: 'example.com', orderers },
      { name: 'Org1', peers: [peer] },
      { name: 'Org2', peers: [peer] },
    ],
    channels: [{ name: CHANNEL, batch: { timeout: '2s', maxMessageCount: 100 } }],
    chaincodes: [{ name: 'assets', port: 0 }],
  }),
);
const options = { folder, layout, commands: FTL, exitsWithParent: true };
const modules = { connect, onProgress: () => {} };
try {
  await upNetwork(options, modules, AbortSignal.timeout(2 * WAIT_MS));
  const ftl = spawnServing(['start', '--store', `sqlite:${join(temporary.path, 'ftl.db')}`, ...following(folder)]);
  try {
    const url = await ftl.url;
    await withStartContext(options, modules, new AbortController().signal, (context) => trial(context, url));
  } finally {
    await ftl.end();
  }
} finally {
  await downNetwork(folder);
  temporary.remove();
}
