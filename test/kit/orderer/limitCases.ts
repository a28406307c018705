// What clients see at each limit of an orderer. A unit test runs the cases on FTL's orderer, and an interop test on Go's too.

import { readFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { orderer } from '@hyperledger/fabric-protos';
import { expect } from 'vitest';
import { readResponse, statusName } from '#fabric/client/deliverResponse.ts';
import { createProposal } from '#fabric/client/proposal.ts';
import { seekEnvelope, type SeekRequest } from '#fabric/client/seekEnvelope.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import type { ClientStream, GrpcClient } from '#fabric/grpc/client.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { readSigner } from '#fabric/msp/mspFolder.ts';
import type { Layout, OrdererLayout, OrganizationLayout } from '#localnet/layout.ts';
import type { NetworkFolder } from '#localnet/networkFolder.ts';
import { nodeMetrics } from '#localnet/nodeMetric.ts';

const POOL = 'ORDERER_GENERAL_LIMITS_CONCURRENCY_';
const DELIVER = '/orderer.AtomicBroadcast/Deliver';
const BROADCAST = '/orderer.AtomicBroadcast/Broadcast';

/** The settings of the orderer that the cases expect. */
export const SMALL_LIMITS = {
  [`${POOL}DELIVERPREAUTH`]: '2',
  [`${POOL}DELIVERSERVICE`]: '2',
  [`${POOL}DELIVERHEADERSERVICE`]: '1',
  [`${POOL}CLUSTERREPLICATION`]: '1',
  [`${POOL}BROADCASTPREAUTH`]: '2',
  [`${POOL}BROADCASTSERVICE`]: '1',
  ORDERER_GENERAL_LIMITS_DELIVERSEEKTIMEOUT: '3s',
  ORDERER_GENERAL_MAXCONCURRENTSTREAMS: '200',
};

export type LimitedOrderer = ReturnType<typeof limitedOrderer>;

/** The first orderer of a network, which must be a consenter of the first channel. */
export function limitedOrderer({ folder, layout }: { readonly folder: NetworkFolder; readonly layout: Layout }) {
  const ordering = layout.organizations.find(({ orderers }) => orderers.length > 0) as OrganizationLayout;
  const member = layout.organizations.find(({ peers }) => peers.length > 0) as OrganizationLayout;
  const { host, port, operationsPort } = ordering.orderers[0] as OrdererLayout;
  const { msp, tls } = folder.organization(ordering).node(host);
  const channelId = layout.channels[0]?.name as string;
  const client = readSigner(folder.organization(member).user('User1').msp, member.mspId);
  return {
    address: `127.0.0.1:${port}`,
    tlsRoots: readFileSync(folder.organization(ordering).tlsCaCertificate),
    channelId,
    client,
    consenter: {
      signer: readSigner(msp, ordering.mspId),
      tls: { certificate: readFileSync(tls.certificate), key: readFileSync(tls.key) },
    },
    /** Creates a message that the orderer accepts. */
    transaction: () => {
      const proposal = createProposal({ channelId, chaincode: 'none', args: [] }, client);
      return assembleTransaction(proposal, { payload: new Uint8Array(1), endorsements: [] }, client);
    },
    metrics: () => nodeMetrics(`127.0.0.1:${operationsPort}`, 5000),
  };
}

/** The streams of one case. At its end, it waits until the orderer has freed all their places. */
class LimitProbe implements AsyncDisposable {
  readonly #orderer: LimitedOrderer;
  readonly #clients: Readonly<Record<'client' | 'consenter', GrpcClient>>;
  readonly #streams: ClientStream[] = [];

  constructor(target: LimitedOrderer) {
    const { address, tlsRoots, consenter } = target;
    this.#orderer = target;
    this.#clients = {
      client: connect({ address, tlsRoots }),
      consenter: connect({ address, tlsRoots, clientCertificate: consenter.tls }),
    };
  }

  /** Opens a stream, and sends nothing. */
  open(path: string, as: 'client' | 'consenter' = 'client'): ClientStream {
    const stream = this.#clients[as].stream(path);
    this.#streams.push(stream);
    return stream;
  }

  /** Asks for blocks from the first on. */
  async seek(
    request: Partial<SeekRequest> = {},
    as: 'client' | 'consenter' = 'client',
    signs = as,
  ): Promise<ClientStream> {
    const { channelId, client, consenter } = this.#orderer;
    const envelope = await seekEnvelope(
      { channelId, from: 0, ...request },
      signs === 'client' ? client : consenter.signer,
    );
    const stream = this.open(DELIVER, as);
    await stream.send(envelope);
    return stream;
  }

  /** Resolves with the orderer's status or error, and leaves the stream open. */
  async broadcast(stream = this.open(BROADCAST)): Promise<string> {
    await stream.send(await this.#orderer.transaction());
    return next(stream, (bytes) => statusName(orderer.BroadcastResponse.deserializeBinary(bytes).getStatus()));
  }

  /** @param kind `held` or `rejected` @returns the values above 0, by `service pool` */
  async pools(kind: string): Promise<Record<string, number>> {
    const lines = (await this.#orderer.metrics()).matchAll(/^(\w+)_sessions_(\w+)\{pool="(.+)"\} ([1-9]\d*)$/gm);
    const found = [...lines].filter((line) => line[2] === kind);
    return Object.fromEntries(found.map(([, service, , pool, value]) => [`${service} ${pool}`, Number(value)]));
  }

  holds(expected: Readonly<Record<string, number>>): Promise<void> {
    return expectSoon(() => this.pools('held'), expected);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#streams.forEach((stream) => stream.cancel());
    Object.values(this.#clients).forEach((client) => client.close());
    await this.holds({});
  }
}

function expectSoon(read: () => Promise<unknown>, expected: unknown): Promise<void> {
  return expect.poll(read, { timeout: 20_000 }).toEqual(expected);
}

/** The next message of a stream, `end`, or the error that ends it. */
async function next(stream: ClientStream, read = deliveryOf): Promise<string> {
  try {
    const { done, value } = await stream[Symbol.asyncIterator]().next();
    return done === true ? 'end' : read(value);
  } catch (error) {
    if (error instanceof RpcError) {
      return `${error.status}: ${error.message}`;
    }
    throw error;
  }
}

function deliveryOf(bytes: Uint8Array): string {
  const answer = readResponse(bytes);
  return answer.kind === 'status' ? statusName(answer.status) : answer.kind;
}

/** The limit of streams that a server announces for each connection. */
export async function announcedStreams(address: string, tlsRoots: Uint8Array): Promise<number | undefined> {
  const session = connectHttp2(`https://${address}`, { ca: Buffer.from(tlsRoots), servername: 'localhost' });
  try {
    return await new Promise((resolve, reject) => {
      session.once('remoteSettings', ({ maxConcurrentStreams }) => resolve(maxConcurrentStreams)).on('error', reject);
    });
  } finally {
    session.destroy();
  }
}

const FULL = 'SERVICE_UNAVAILABLE';

const exceeded = (pool: string, limit: number): string =>
  `RESOURCE_EXHAUSTED: too many broadcast ${pool} streams, exceeding concurrency limit (${limit})`;

/** They must run in this order, because the last one reads the counters. */
const CASES: Readonly<Record<string, (probe: LimitProbe, target: LimitedOrderer) => Promise<void>>> = {
  'announces its limit of streams per connection': async (_, { address, tlsRoots }) => {
    expect(await announcedStreams(address, tlsRoots)).toBe(200);
  },

  'serves blocks, headers and consenters from separate pools': async (probe) => {
    const first = await probe.seek();
    expect([await next(first), await next(await probe.seek())]).toEqual(['block', 'block']);
    const refused = await probe.seek();
    expect([await next(refused), await next(refused)]).toEqual([FULL, 'end']);
    const headers = async () => next(await probe.seek({ headersOnly: true }));
    expect([await headers(), await headers()]).toEqual(['block', FULL]);
    // A consenter needs both its TLS key and an orderer's signature.
    expect(await next(await probe.seek({}, 'consenter', 'client'))).toBe(FULL);
    expect(await next(await probe.seek({}, 'client', 'consenter'))).toBe(FULL);
    const replicate = async () => next(await probe.seek({}, 'consenter'));
    expect([await replicate(), await replicate()]).toEqual(['block', FULL]);
    await probe.holds({ 'deliver block': 2, 'deliver header': 1, 'deliver replication': 1 });
    first.cancel();
    await probe.holds({ 'deliver block': 1, 'deliver header': 1, 'deliver replication': 1 });
    expect(await next(await probe.seek())).toBe('block');
  },

  'limits silent Deliver streams, keeps a place for a consenter, and ends only the silent ones': async (probe) => {
    const served = await probe.seek();
    expect(await next(served)).toBe('block');
    const finished = await probe.seek({ to: 0 });
    expect([await next(finished), await next(finished)]).toEqual(['block', 'SUCCESS']);
    const silent = probe.open(DELIVER);
    await probe.holds({ 'deliver block': 1, 'deliver preauth': 2 });
    expect(await next(await probe.seek())).toBe(FULL);
    const ofConsenter = await probe.seek({ to: 0 }, 'consenter');
    expect([await next(ofConsenter), await next(ofConsenter)]).toEqual(['block', 'SUCCESS']);
    await probe.holds({ 'deliver block': 1, 'deliver preauth': 2, 'deliver consenter-preauth': 1 });
    for (const stream of [finished, silent, ofConsenter]) {
      expect(await next(stream)).toBe('UNKNOWN: no seek request received within 3s');
    }
    await probe.holds({ 'deliver block': 1 });
  },

  'limits Broadcast streams before and after their first message': async (probe) => {
    const [first, second] = [probe.open(BROADCAST), probe.open(BROADCAST)];
    await probe.holds({ 'broadcast preauth': 2 });
    expect(await probe.broadcast()).toBe(exceeded('preauth', 2));
    expect([await probe.broadcast(first), await probe.broadcast(first)]).toEqual(['SUCCESS', 'SUCCESS']);
    await probe.holds({ 'broadcast preauth': 1, 'broadcast active': 1 });
    expect(await probe.broadcast(second)).toBe(exceeded('active', 1));
    await probe.holds({ 'broadcast active': 1 });
  },

  'has counted each refusal': async (probe) => {
    expect(await probe.pools('rejected')).toEqual({
      'deliver block': 3,
      'deliver header': 1,
      'deliver replication': 1,
      'deliver preauth': 1,
      'broadcast preauth': 1,
      'broadcast active': 1,
    });
  },
};

export const LIMIT_CASES = Object.keys(CASES);

export async function expectLimit(title: string, target: LimitedOrderer): Promise<void> {
  await using probe = new LimitProbe(target);
  await CASES[title]!(probe, target);
}
