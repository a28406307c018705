import { orderer } from '@hyperledger/fabric-protos';
import type { Config, ConfigGroup, ConfigValue } from '#fabric/channel/configGroup.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import type { ServerTls } from '#fabric/grpc/tlsMaterial.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import type { Chain } from '#node/deliver/chain.ts';
import { blockResponse } from '#fabric/client/deliverResponse.ts';
import { DeliverService } from '#node/deliver/deliverService.ts';
import type { OrdererEndpoint } from '#node/deliver/ordererEndpoints.ts';

/** An orderer's Deliver service over real gRPC, open to anybody unless its chain has a `denial`. */
export interface DeliveringOrderer extends AsyncDisposable {
  readonly address: string;
  stop(): Promise<void>;
}

export async function deliveringOrderer(
  chain: Chain & { readonly denial?: string },
  address = '127.0.0.1:0',
  tls: ServerTls | null = null,
): Promise<DeliveringOrderer> {
  const service = new DeliverService(
    { failurePollMs: 5 },
    { chains: { chain: (id) => (id === chain.channelId ? chain : null) }, tracer: NO_TRACER },
  );
  const server = await GrpcServer.listen({ address, tls }, [
    {
      name: 'orderer.AtomicBroadcast',
      methods: {
        Deliver: {
          kind: 'stream',
          handle: (requests, context) =>
            service.handle(
              { dataType: 'block', authorize: async () => chain.denial ?? null, respond: blockResponse },
              requests,
              context,
            ),
        },
      },
    },
  ]);
  let stopped: Promise<void> | null = null;
  const stop = (): Promise<void> => (stopped ??= server.stop());
  return { address: server.address, stop, [Symbol.asyncDispose]: stop };
}

export function plainClient({ address }: OrdererEndpoint): GrpcClient {
  return connect({ address, tlsRoots: null });
}

/** Returns the configuration with these orderer endpoints, and optionally with another consensus type. */
export function withOrderers(config: Config, addresses: readonly string[], consensusType?: string): Config {
  const root = config.channelGroup as ConfigGroup;
  const group = root.groups.get('Orderer') as ConfigGroup;
  const [name, organization] = [...group.groups][0] as [string, ConfigGroup];
  const endpoints = addresses.reduce((writer, address) => writer.string(1, address), new WireWriter()).finish();
  const values = new Map(group.values);
  if (consensusType !== undefined) {
    const type = new orderer.ConsensusType();
    type.setType(consensusType);
    values.set('ConsensusType', { ...(values.get('ConsensusType') as ConfigValue), value: type.serializeBinary() });
  }
  const listed = new Map(organization.values);
  listed.set('Endpoints', { ...(listed.get('Endpoints') as ConfigValue), value: endpoints });
  const groups = new Map(root.groups);
  groups.set('Orderer', { ...group, values, groups: new Map([[name, { ...organization, values: listed }]]) });
  return { ...config, channelGroup: { ...root, groups } };
}
