import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { once } from 'node:events';
import { seekEnvelope } from '#fabric/client/seekEnvelope.ts';
import { endorsementsOf } from '#fabric/client/endorse.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { peerProcess } from '#localnet/nodeProcesses.ts';
import { startProcess, stopProcess } from '#localnet/processes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { cuttingProxy } from '../kit/processes/cuttingProxy.ts';
import { runFtl } from '../kit/processes/ftlProcess.ts';
import { CHANNEL, FTL, LiveNetwork, STEADY } from '../kit/processes/liveNetwork.ts';
import { SteadyClient } from '../kit/processes/steadyClient.ts';

const PEER1 = 'peer0.org1.example.com';
const PEER2 = 'peer0.org2.example.com';
const MAX_MESSAGE = 1024 * 1024;
const WAIT_MS = 30_000;
/** Indices from `common.BlockMetadataIndex`. */
const TRANSACTIONS_FILTER = 2;
const COMMIT_HASH = 4;
const GRPC_HEADERS = { ':method': 'POST', 'content-type': 'application/grpc', te: 'trailers' };

let network: LiveNetwork;
let steady: SteadyClient;
let clients = 0;
/** The transactions that were acknowledged to any of the steady clients. */
const acknowledged: string[] = [];

beforeAll(async () => {
  network = await LiveNetwork.start({
    steady: true,
    peers: { 'chaincode.executetimeout': '3s', 'peer.maxRecvMsgSize': MAX_MESSAGE },
    orderer: { 'General.MaxRecvMsgSize': MAX_MESSAGE },
    batch: { absoluteMaxBytes: MAX_MESSAGE, preferredMaxBytes: MAX_MESSAGE / 2 },
  });
});
afterAll(async () => {
  await network[Symbol.asyncDispose]();
});
beforeEach(() => {
  steady = new SteadyClient(network, { prefix: `client${clients++}-` });
});
afterEach(async () => {
  await steady.stop();
  acknowledged.push(...steady.acknowledged);
});

/** Returns the gRPC status with which a call ended, or `OK`. */
async function statusOf(call: () => Promise<unknown>): Promise<string> {
  try {
    await call();
    return 'OK';
  } catch (error) {
    if (error instanceof RpcError) {
      return error.status;
    }
    throw error;
  }
}

async function exchange(client: GrpcClient, path: string, kind: 'unary' | 'stream', bytes: Uint8Array) {
  const options = { timeoutMs: WAIT_MS };
  if (kind === 'unary') {
    await client.unary(path, bytes, options);
    return;
  }
  const stream = client.stream(path, options);
  // Ignore send errors, because the reader of the stream gets the error that ends the call.
  stream.send(bytes).catch(() => {});
  stream.end();
  for await (const _ of stream) {
    // Discard the responses.
  }
}

const SERVICES = [
  [PEER1, '/protos.Endorser/ProcessProposal', 'unary'],
  [PEER1, '/protos.Snapshot/Generate', 'unary'],
  [PEER1, '/protos.Snapshot/Cancel', 'unary'],
  [PEER1, '/protos.Snapshot/QueryPendings', 'unary'],
  [PEER1, '/protos.Deliver/Deliver', 'stream'],
  [PEER1, '/protos.Deliver/DeliverFiltered', 'stream'],
  [PEER1, '/protos.Deliver/DeliverWithPrivateData', 'stream'],
  ['orderer.example.com', '/orderer.AtomicBroadcast/Broadcast', 'stream'],
  ['orderer.example.com', '/orderer.AtomicBroadcast/Deliver', 'stream'],
] as const;

describe('malformed requests', () => {
  it.each(SERVICES)(
    '%s %s answers malformed requests with a status, and keeps serving other clients',
    async (host, path, kind) => {
      const client = network.connectTo(host);
      const send = (bytes: Uint8Array): Promise<string> => statusOf(() => exchange(client, path, kind, bytes));
      expect(await send(Buffer.from('no message'))).toBe('INTERNAL');
      expect(await send(new Uint8Array(3 * MAX_MESSAGE))).toBe('RESOURCE_EXHAUSTED');
      // Zero bytes are a valid empty message, so the handler runs and reports what is missing.
      expect(await send(new Uint8Array(0))).toBe(kind === 'unary' ? 'UNKNOWN' : 'OK');
      for (let round = 0; round < 10; round++) {
        expect(await send(randomBytes(300))).toMatch(/^(?:INTERNAL|UNKNOWN|OK)$/);
      }
      client.close();
      await steady.more(1);
    },
  );

  it('refuses a connection without a client certificate on the chaincode port', async () => {
    const { chaincodePort } = network.org1.peers[0] as (typeof network.org1.peers)[0];
    const socket = connectTls({ port: chaincodePort, host: '127.0.0.1', rejectUnauthorized: false });
    socket.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
    const [ended] = (await once(socket, 'error')) as [NodeJS.ErrnoException];
    expect(ended.code).toMatch(/ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED|ECONNRESET|EPIPE/);
    await steady.more(1);
  });
});

/** Counts a process's open files, including sockets. */
function openFiles(pid: number): number {
  return execFileSync('ls', [`/proc/${pid}/fd`], { encoding: 'utf8' }).split('\n').length;
}

describe('a connection', () => {
  it('ends calls and leaks no sockets when a connection to a peer or orderer is cut at any point', async () => {
    const seek = await seekEnvelope({ channelId: CHANNEL, from: 'oldest', to: 'newest' }, network.client);
    const proposal = createProposal(network.request(['put', 'cut', 'value']), network.client);
    const signed = await signProposal(proposal, network.client);
    const envelope = await network.envelope(await network.endorse(['put', 'cut', 'value']));
    const calls = [
      [PEER1, '/protos.Endorser/ProcessProposal', 'unary', signed],
      [PEER1, '/protos.Deliver/Deliver', 'stream', seek],
      [network.ordererHost, '/orderer.AtomicBroadcast/Deliver', 'stream', seek],
      [network.ordererHost, '/orderer.AtomicBroadcast/Broadcast', 'stream', envelope],
    ] as const;
    const pids = [await network.pidOf(PEER1), await network.pidOf(network.ordererHost)];
    const before = pids.map(openFiles);
    const WHOLE = Number.MAX_SAFE_INTEGER;
    // These byte counts fall within and after the TLS handshake, which takes some 2 kB each way.
    const cuts = [1, 300, 1500, 2500, 3200, 4000, 5000, 7000].flatMap((bytes) => [
      { up: bytes, down: WHOLE },
      { up: WHOLE, down: bytes },
    ]);
    for (const [host, path, kind, bytes] of calls) {
      await Promise.all(
        cuts.map(async (after) => {
          const proxy = await cuttingProxy(network.addressOf(host).port, after);
          const client = network.connectTo(host, proxy.port);
          expect(await statusOf(() => exchange(client, path, kind, bytes))).toMatch(/^(?:UNAVAILABLE|OK|UNKNOWN)$/);
          client.close();
          proxy.close();
        }),
      );
    }
    await expect.poll(() => pids.map((pid, i) => openFiles(pid) - (before[i] as number) < 5)).toEqual([true, true]);
    await steady.more(3);
  });
});

describe('stalled deliver clients', () => {
  it('uses bounded memory for deliver clients that do not read their blocks', async () => {
    // Create about 5 MB of blocks.
    for (let round = 0; round < 3; round++) {
      await Promise.all([0, 1, 2, 3].map((number) => network.submit(large(number))));
    }
    const seek = await seekEnvelope({ channelId: CHANNEL, from: 'oldest' }, network.client);
    for (const [host, path] of [
      [PEER1, '/protos.Deliver/Deliver'],
      [network.ordererHost, '/orderer.AtomicBroadcast/Deliver'],
    ] as const) {
      const before = await residentBytes(host);
      const { port, tlsRoots } = network.addressOf(host);
      const readers = Array.from({ length: 40 }, () =>
        connectHttp2(`https://127.0.0.1:${port}`, { ca: tlsRoots, servername: host }),
      );
      // Frame the request as a gRPC message: a flag for no compression, and the length.
      const message = Buffer.concat([Buffer.alloc(5), seek]);
      message.writeUInt32BE(seek.length, 1);
      await Promise.all(
        readers.map(async (reader) => {
          const call = reader.request({ ...GRPC_HEADERS, ':path': path });
          call.write(message);
          await once(call, 'response');
        }),
      );
      await steady.more(10);
      // Buffering all blocks for all clients would take more than 200 MB.
      expect((await residentBytes(host)) - before).toBeLessThan(120e6);
      for (const reader of readers) {
        reader.destroy();
      }
    }
    await steady.more(3);
  });
});

/** Returns the arguments of a transaction that takes about 0.4 MB in a block. */
function large(number: number): string[] {
  return ['put', `large${number}`, randomBytes(100_000).toString('hex')];
}

async function residentBytes(host: string): Promise<number> {
  const pid = await network.pidOf(host);
  return Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' })) * 1024;
}

describe('chaincode', () => {
  it('reports chaincode that hangs or exits, and keeps serving other chaincode', async () => {
    const told = async (...args: string[]) =>
      (await network.propose(network.request(args))).answers.map(({ response }) => response.message);
    const hangs = told('hang');
    await steady.more(3);
    expect(await hangs).toEqual([0, 1].map(() => expect.stringMatching(/timeout expired while executing transaction/)));
    const dies = told('die');
    await steady.more(3);
    expect(await dies).toEqual([0, 1].map(() => expect.stringMatching(/chaincode stream terminated/)));
    const { answers } = await network.propose(network.request(['differ', 'key']));
    expect(answers.map(({ response }) => response.status)).toEqual([200, 200]);
    expect(Buffer.compare(answers[0]?.payload as Uint8Array, answers[1]?.payload as Uint8Array)).not.toBe(0);
    expect((await network.submit(['put', 'after', 'all'])).codeName).toBe('VALID');
    await steady.more(1);
  });
});

describe('a node that is killed under load', () => {
  it.each([() => network.ordererHost, () => PEER1])(
    'commits the transactions of retrying clients after the killed node restarts (%#)',
    async (hostOf) => {
      const others = [1, 2, 3].map((number) => new SteadyClient(network, { prefix: `other${number}-${clients++}-` }));
      await Promise.all(others.map((one) => one.more(5)));
      await network.kill(hostOf());
      await network.up();
      await Promise.all(others.map((one) => one.more(3, { failing: true })));
      await Promise.all(others.map((one) => one.stop()));
      expect(others.map(({ failures }) => failures.length > 0)).toEqual([true, true, true]);
      acknowledged.push(...others.flatMap((one) => one.acknowledged));
    },
  );
});

describe('a peer that hangs', () => {
  it('reports a paused peer as silent in `network status`, and the other nodes as responding', async () => {
    const pid = await network.pidOf(PEER2);
    process.kill(pid, 'SIGSTOP');
    const { status, stdout } = await runFtl(['network', 'status', '--json', '--dir', network.folder.path]);
    process.kill(pid, 'SIGCONT');
    const { nodes } = JSON.parse(stdout) as { nodes: { name: string; state: string; error: string | null }[] };
    expect([status, nodes.filter(({ state }) => state !== 'answers')]).toEqual([
      1,
      [expect.objectContaining({ name: PEER2, state: 'silent', error: 'paused by SIGSTOP' })],
    ]);
    await steady.more(1);
  });
});

describe('a peer whose disk is full', () => {
  it('stops committing and endorsing on a full disk and reports it, while the other nodes continue', async () => {
    const { folder, org2 } = network;
    const node = org2.peers[0] as (typeof org2.peers)[0];
    const { pid, data, log } = folder.node(PEER2);
    await stopProcess(pid, WAIT_MS);
    const { size } = statSync(join(data, 'ledgersData/chains/chains', CHANNEL, 'blockfile_000000'));
    // A file size limit simulates a full disk. sh counts it in units of 512 bytes.
    const limited = `ulimit -f ${Math.ceil((size + 500_000) / 512)}; exec "$0" "$@"`;
    await startProcess(peerProcess(folder, node, { program: 'sh', args: ['-c', limited, FTL.program, ...FTL.args] }));
    await Promise.all([0, 1, 2, 3].map((number) => steadily(large(number))));
    const said = (): string => readFileSync(log, 'utf8');
    await expect.poll(said, { timeout: WAIT_MS }).toMatch(/EFBIG.*channel failed/);
    await steady.more(3);
    const admin = network.connections.signer(org2, 'Admin');
    const client = network.connectTo(PEER2);
    const delivered = async () => {
      const request = { client, service: 'peer', channelId: CHANNEL, from: 'oldest', signer: admin } as const;
      for await (const { number } of deliverBlocks(request)) {
        return number;
      }
      return null;
    };
    await expect(delivered()).rejects.toMatchObject({ code: 'status', status: 'SERVICE_UNAVAILABLE' });
    await expect(network.propose(network.request(['get', 'key']), { endorsers: [client] })).rejects.toMatchObject({
      cause: { status: 'UNAVAILABLE', message: expect.stringMatching(/has stopped committing blocks: .*EFBIG/) },
    });
    client.close();
    const health = await fetch(`http://127.0.0.1:${node.operationsPort}/healthz`);
    expect([health.status, await health.json()]).toEqual([
      503,
      expect.objectContaining({
        failed_checks: [
          expect.objectContaining({ component: `channel ${CHANNEL}`, reason: expect.stringMatching(/EFBIG/) }),
        ],
      }),
    ]);
    expect(await stopProcess(pid, WAIT_MS)).toBe(true);
    await network.up();
  });
});

describe('the ledgers after all faults', () => {
  it('commits each acknowledged transaction exactly once as valid, with the same commit hash on both peers', async () => {
    // This transaction is ordered after all others, and both peers have committed it when the call returns.
    await network.submit(['put', 'last', 'of all']);
    await steady.stop();
    await network.submit(['put', 'last', 'indeed']);
    acknowledged.push(...steady.acknowledged.splice(0));
    const [blocks, others] = await Promise.all(network.peers.map((peer) => network.blocks(peer)));
    const codes = new Map<string, number[]>();
    for (const block of blocks ?? []) {
      for (const [index, { channelHeader }] of block.envelopes.entries()) {
        const code = block.metadata[TRANSACTIONS_FILTER]?.[index] as number;
        codes.set(channelHeader.txId, [...(codes.get(channelHeader.txId) ?? []), code]);
      }
    }
    expect(acknowledged.length).toBeGreaterThan(50);
    expect(acknowledged.filter((txId) => codes.get(txId)?.join() !== '0')).toEqual([]);
    // Comparing the last commit hash is enough, because it covers all earlier changes of the state.
    const ends = [blocks?.at(-1), others?.at(-1)].map((block) => {
      const { number, hash, metadata } = block as BlockView;
      return { number, hash, flags: metadata[TRANSACTIONS_FILTER], commitHash: metadata[COMMIT_HASH] };
    });
    expect(ends[1]).toEqual(ends[0]);
    expect(ends[0]?.commitHash?.length).toBeGreaterThan(30);
  });
});

/** Submits a transaction as the steady client does. */
async function steadily(args: readonly string[]): Promise<void> {
  const { proposal, answers } = await network.propose(network.request(args, { chaincode: STEADY }), {
    endorsers: [network.peers[0]],
  });
  await network.order(await network.envelope({ proposal, ...endorsementsOf(answers) }));
  acknowledged.push(proposal.txId);
}
