/**
 * Four BFT orderers of Go beside four of FTL's, with Fabric's default options and blocks of 100. Each cluster in turn gets envelopes that
 * were signed before, each sent to all four orderers. A run ends when all four have delivered the last block. Needs FABRIC_BIN.
 *
 *     node test/perf/bftRate.ts [--transactions 5000] [--rounds 4] [--size 2000]
 */
import { parseArgs } from 'node:util';
import { median } from '#base/quantile.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { allOrderers } from '#localnet/orderers.ts';
import { createProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import type { SeekRequest } from '#fabric/client/seekEnvelope.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { joinOrderer } from '../interop/channel.ts';
import { GoTools } from '../interop/goTools.ts';
import { CHANNEL, type Maker, ordererHosts } from '../interop/interopLayout.ts';
import { InteropNetwork } from '../interop/interopNetwork.ts';
import { residentMb, treeCpuMs } from './processUse.ts';

const { values } = parseArgs({
  options: {
    transactions: { type: 'string', default: '5000' },
    rounds: { type: 'string', default: '4' },
    size: { type: 'string', default: '2000' },
  },
});
const HOSTS = ordererHosts(4);
/** Transactions that are sent and not yet in a block: enough for full blocks, and too few for a full pool. */
const IN_FLIGHT = 300;
const WARM_UP = 3000;

interface Figures {
  readonly rate: number;
  /** The CPU time per transaction, summed over all four orderers. */
  readonly cpuMs: number;
  /** The memory of the largest orderer. */
  readonly memoryMb: number;
}

const [tools] = await GoTools.all();
if (tools === undefined) {
  throw new Error('FABRIC_BIN is not set');
}
await using stack = new AsyncDisposableStack();

async function start(go: GoTools, maker: Maker) {
  const network = stack.use(
    await InteropNetwork.start(go, {
      material: 'ours',
      organizations: { Org1: 1 },
      orderers: HOSTS.length,
      nodes: Object.fromEntries(HOSTS.map((host) => [host, maker])),
      batch: { timeout: '2s', maxMessageCount: 100 },
      bft: {},
    }),
  );
  await joinOrderer(network);
  await network.stopNode('peer0.org1.example.com');
  const connections = stack.adopt(new NetworkConnections(network, { connect }), (one) => one.close());
  const signer = connections.signer(connections.organization('Org1'), 'User1');
  const orderers = allOrderers(network.layout).map(({ organization, orderer }) => ({
    stream: connections.broadcasterOf(organization, orderer),
    blocks: (seek: Omit<SeekRequest, 'channelId'>) =>
      deliverBlocks({
        ...seek,
        channelId: CHANNEL,
        client: connections.orderer(organization, orderer),
        service: 'orderer',
        signer,
        signal: new AbortController().signal,
      }),
  }));
  const pids = HOSTS.map((host) => network.pidOf(host) as number);
  const cpu = (): number => pids.reduce((sum, pid) => sum + treeCpuMs(pid), 0);
  const result = { payload: new Uint8Array(Number(values.size)), endorsements: [] };
  let height = 1;

  const run = async (count: number): Promise<Figures> => {
    const proposals = Array.from({ length: count }, () =>
      createProposal({ channelId: CHANNEL, chaincode: 'none', args: [] }, signer),
    );
    const waiting = await Promise.all(proposals.map((proposal) => assembleTransaction(proposal, result, signer)));
    const missing = new Set(proposals.map(({ txId }) => txId));
    const answers: Promise<unknown>[] = [];
    const send = (number: number): void => {
      for (const envelope of waiting.splice(0, number)) {
        // Tolerate refusals, because an orderer refuses a transaction that the others have ordered already.
        answers.push(Promise.allSettled(orderers.map(({ stream }) => stream.send(envelope))));
      }
    };
    const [started, cpuBefore] = [performance.now(), cpu()];
    send(IN_FLIGHT);
    for await (const { number, envelopes } of orderers[0]!.blocks({ from: height })) {
      height = number + 1;
      send(envelopes.filter(({ channelHeader }) => missing.delete(channelHeader.txId)).length);
      if (missing.size === 0) {
        break;
      }
    }
    const last = { from: height - 1, to: height - 1 };
    await Promise.all([...answers, ...orderers.map(({ blocks }) => Array.fromAsync(blocks(last)))]);
    return {
      rate: count / ((performance.now() - started) / 1000),
      cpuMs: (cpu() - cpuBefore) / count,
      memoryMb: Math.max(...pids.map(residentMb)),
    };
  };
  await run(WARM_UP);
  return { name: maker === 'go' ? `Go ${go.release}` : 'FTL', run, runs: [] as Figures[] };
}

const sides = [await start(tools, 'go'), await start(tools, 'ours')];
for (let round = 0; round < Number(values.rounds); round++) {
  for (const { name, run, runs } of round % 2 === 0 ? sides : sides.toReversed()) {
    const figures = await run(Number(values.transactions));
    runs.push(figures);
    console.log(`${name}: ${figures.rate.toFixed(0)} transactions/s, ${figures.cpuMs.toFixed(2)} CPU-ms each`);
  }
}
for (const figure of ['rate', 'cpuMs', 'memoryMb'] as const) {
  const [go = 0, own = 0] = sides.map(({ runs }) => median(runs.map((one) => one[figure])) ?? NaN);
  console.log(`median ${figure}: Go ${go.toFixed(2)}, FTL ${own.toFixed(2)}, ratio ${(own / go).toFixed(2)}`);
}
