// The CPU time that fabric-gateway-otel adds to a client which does nothing else, including the SDK and the export to FTL.
// FABRIC_BIN=… node test/perf/client.ts [ROUNDS [query|transaction]]. Without FABRIC_BIN, it uses FTL's nodes.
import { createPrivateKey, randomUUID } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client, credentials } from '@grpc/grpc-js';
import { connect, type Contract, signers } from '@hyperledger/fabric-gateway';
import { trace } from '@opentelemetry/api';
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { BatchSpanProcessor, TracerProvider } from '@opentelemetry/sdk-trace';
import { freePorts, HOST } from '#localnet/ports.ts';
import { instrument } from '../../client/instrument.ts';
import { GoTools } from '../interop/goTools.ts';
import { spawnServing } from '../kit/processes/servingFtl.ts';
import { FaultNetwork } from './faults/network.ts';
import { CHAINCODE, CHANNEL } from './faults/topology.ts';

const ROUNDS = Number(process.argv[2] ?? 12);
const WARM_UP_ROUNDS = 4;
const CONCURRENCY = 10;

await using stack = new AsyncDisposableStack();
const [go = null] = await GoTools.all();
const { context } = await FaultNetwork.start({ go, proxiedPeers: [], couchDbPeer: null, production: null }, stack);
const receiver = `${HOST}:${(await freePorts(1))[0]}`;
const ftl = spawnServing(['start', '--store', `sqlite:${join(context.folder.path, 'ftl.db')}`, '--otlp', receiver]);
stack.defer(async () => void (await ftl.end()));
await ftl.url;
const exporter = new OTLPTraceExporter({ url: `http://${receiver}/v1/traces` });
const provider = new TracerProvider({ spanProcessors: [new BatchSpanProcessor({ exporter })] });
trace.setGlobalTracerProvider(provider);

function contractWith(prepare: (client: Client) => Client): Contract {
  const organization = context.connections.organization('Org1');
  const paths = context.folder.organization(organization);
  const { host, port } = organization.peers[0]!;
  const read = (name: string) => readFileSync(globSync(join(paths.user('User1').msp, name, '*'))[0]!);
  const tls = credentials.createSsl(readFileSync(paths.tlsCaCertificate));
  const client = prepare(new Client(`${HOST}:${port}`, tls, { 'grpc.ssl_target_name_override': host }));
  stack.defer(() => client.close());
  const identity = { mspId: organization.mspId, credentials: read('signcerts') };
  const signer = signers.newPrivateKeySigner(createPrivateKey(read('keystore')));
  return connect({ client, identity, signer }).getNetwork(CHANNEL).getContract(CHAINCODE);
}

/** Microseconds of CPU time for each call. */
async function measure(count: number, call: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  for (let done = 0; done < count; done += CONCURRENCY) {
    await Promise.all(Array.from({ length: CONCURRENCY }, call));
  }
  await provider.forceFlush();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / count;
}

const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value) / values.length;
const contracts = { plain: contractWith((client) => client), traced: contractWith(instrument) };
await contracts.plain.submitTransaction('CreateAsset', 'asset', 'Ann');

// Each round nearly fills one of the SDK's batches of 512 spans.
for (const [name, count, call] of [
  ['query', 500, (contract: Contract) => contract.evaluateTransaction('ReadAsset', 'asset')],
  ['transaction', 170, (contract: Contract) => contract.submitTransaction('CreateAsset', randomUUID(), 'Ann')],
] as const) {
  if (name !== (process.argv[3] ?? name)) {
    continue;
  }
  const rounds = [];
  for (let round = 0; round < WARM_UP_ROUNDS + ROUNDS; round++) {
    const times = { plain: 0, traced: 0 };
    // The order alternates, so that a drift of the machine affects both clients alike.
    for (const kind of round % 2 === 0 ? (['plain', 'traced'] as const) : (['traced', 'plain'] as const)) {
      times[kind] = await measure(count, () => call(contracts[kind]));
    }
    rounds.push(times);
  }
  const measured = rounds.slice(WARM_UP_ROUNDS);
  const plain = mean(measured.map((one) => one.plain));
  const added = measured.map((one) => (100 * (one.traced - one.plain)) / plain);
  const error = Math.sqrt(mean(added.map((one) => (one - mean(added)) ** 2)) / (ROUNDS - 1));
  console.log(
    `${name}: ${plain.toFixed(0)} µs of CPU, ${mean(added).toFixed(1)} ± ${error.toFixed(1)} % more with spans`,
  );
}
