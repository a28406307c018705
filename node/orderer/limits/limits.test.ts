import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { joinOrderer } from '#fabric/client/participation.ts';
import { Incoming } from '#fabric/grpc/incoming.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import type { CallContext, Method } from '#fabric/grpc/service.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import { ORDERER_KEYS } from '#node/settings/ordererKeys.ts';
import { ordererSettings } from '#node/settings/ordererSettings.ts';
import { OrdererNode } from '#node/start/ordererNode.ts';
import {
  expectLimit,
  LIMIT_CASES,
  type LimitedOrderer,
  limitedOrderer,
  SMALL_LIMITS,
} from '#test/kit/orderer/limitCases.ts';
import { Registry } from 'prom-client';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { limitBroadcast } from './broadcastLimits.ts';
import { poolMetrics } from './streamPool.ts';

const LAYOUT = JSON.stringify({
  organizations: [
    { name: 'Orderer', domain: 'example.com', orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] },
    { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
  ],
  channels: [{ name: 'mychannel' }],
  chaincodes: [],
});
const nothing = (): void => {};
const log = { debug: nothing, info: nothing, warn: nothing, error: nothing };

describe('an orderer with small limits', () => {
  const path = mkdtempSync(join(tmpdir(), 'ftl-limits-'));
  const errors: string[] = [];
  let node: OrdererNode;
  let target: LimitedOrderer;

  beforeAll(async () => {
    const folder = new NetworkFolder(join(path, 'network'));
    const layout = await createNetwork(folder.path, LAYOUT);
    const ordering = layout.organizations[0]!;
    const orderer = ordering.orderers[0]!;
    const environment = {
      FABRIC_CFG_PATH: folder.node(orderer.host).folder,
      ORDERER_FTL_TRACING_ENABLED: 'false',
      ...SMALL_LIMITS,
    };
    const config = FabricConfig.load({ name: 'orderer', keys: ORDERER_KEYS, environment, workingFolder: path });
    node = await OrdererNode.start(ordererSettings(config), {
      log: { ...log, error: (_, message) => void errors.push(message) },
    });
    const participation = new NetworkConnections({ folder, layout }, { connect }).participation(ordering, orderer);
    await joinOrderer(participation, readFileSync(folder.genesisBlock('mychannel')));
    target = limitedOrderer({ folder, layout });
  });
  afterAll(async () => {
    await node.stop();
    rmSync(path, { recursive: true, force: true });
  });

  it.each(LIMIT_CASES)('%s', async (title) => {
    expect.hasAssertions();
    await expectLimit(title, target);
  });

  it('has logged the refusals of each pool once', () => {
    expect(errors.map((message) => /^Too many (.*), exceeding concurrency limit \(\d\)$/.exec(message)?.[1])).toEqual([
      'block requests',
      'header requests',
      'replication requests',
      'preauth requests',
      'broadcast preauth streams',
      'broadcast active streams',
    ]);
  });
});

describe('the limits of Broadcast', () => {
  const echo: Method = { kind: 'stream', handle: (requests) => requests };
  const limited = () =>
    limitBroadcast(echo, { preAuth: 4, active: 2500 }, { metrics: poolMetrics(new Registry()).broadcast, log });

  it('refuse no stream of a burst whose messages follow at once', async () => {
    const services = [{ name: 'test', methods: { Broadcast: limited() } }];
    const server = await GrpcServer.listen({ address: '127.0.0.1:0', tls: null }, services);
    const client = connect({ address: server.address, tlsRoots: null });
    onTestFinished(() => (client.close(), server.stop()));
    const calls = Array.from({ length: 100 }, async () => {
      const stream = client.stream('/test/Broadcast');
      await stream.send(Uint8Array.of(1));
      stream.end();
      return Array.fromAsync(stream);
    });
    expect((await Promise.all(calls)).flat()).toHaveLength(100);
  });

  it('end a stream five minutes after its last message', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const requests = new Incoming({ pause: nothing, resume: nothing });
    const { handle } = limited() as Method & { kind: 'stream' };
    const ended = vi.fn<(error: unknown) => void>();
    Array.fromAsync(handle(requests, { address: 'client' } as CallContext)).catch(ended);
    await vi.advanceTimersByTimeAsync(240_000);
    requests.push(Uint8Array.of(1));
    await vi.advanceTimersByTimeAsync(240_000);
    expect(ended).not.toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(60_000);
    expect(ended.mock.calls).toMatchObject([
      [{ status: 'DEADLINE_EXCEEDED', message: 'no broadcast message received within 5m0s' }],
    ]);
  });
});
