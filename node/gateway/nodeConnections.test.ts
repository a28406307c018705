import { afterEach, describe, expect, it, vi } from 'vitest';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { NodeConnections } from './nodeConnections.ts';

describe("the gateway's connections", () => {
  afterEach(() => void vi.useRealTimers());

  it('uses a separate connection for each of two channels that list different TLS roots for one peer', async () => {
    const [current, next] = [tlsMaterial(), tlsMaterial()];
    const tls = {
      certificate: Buffer.from(current.server.cert),
      key: Buffer.from(current.server.key),
      clientRoots: [],
      requireClientCertificate: false,
    };
    const server = await GrpcServer.listen({ address: '127.0.0.1:0', tls }, [
      { name: 'test.Echo', methods: { Echo: { kind: 'unary', handle: async (request) => request } } },
    ]);
    const open = vi.fn<typeof connect>(connect);
    const connections = new NodeConnections(open, () => true);
    try {
      const calls = Array.from({ length: 20 }, (_, number) => {
        const tlsRoots = number % 2 === 0 ? current.ca : current.ca + next.ca;
        return connections
          .client({ address: server.address, tlsRoots })
          .unary('/test.Echo/Echo', Uint8Array.of(number));
      });
      const results = await Promise.allSettled(calls);
      expect(results.filter(({ status }) => status === 'rejected')).toEqual([]);
      expect(open).toHaveBeenCalledTimes(2);
    } finally {
      connections.close();
      await server.stop(0);
    }
  });

  it('closes a connection whose TLS roots no channel lists any more, after a grace period for its calls', () => {
    vi.useFakeTimers();
    const closed: string[] = [];
    let listed = 'first';
    const connections = new NodeConnections(
      ({ tlsRoots }) => ({ close: () => void closed.push(tlsRoots) }) as GrpcClient,
      ({ tlsRoots }) => tlsRoots === listed,
    );
    const use = (tlsRoots: string): void => {
      listed = tlsRoots;
      connections.client({ address: 'peer0:7051', tlsRoots });
    };
    use('first');
    use('second');
    expect(closed).toEqual([]);
    vi.advanceTimersByTime(60_000);
    expect(closed).toEqual(['first']);
    use('third');
    connections.close();
    expect([closed.toSorted(), vi.getTimerCount()]).toEqual([['first', 'second', 'third'], 0]);
  });
});
