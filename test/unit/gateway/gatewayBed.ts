import { credentials, Client, type CallOptions } from '@grpc/grpc-js';
import { connect as connectGateway, type Contract, type Gateway, hash } from '@hyperledger/fabric-gateway';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { EndorsementPlan } from '#node/discovery/endorsementPlan.ts';
import { GatewayEndorsers } from '#node/gateway/endorsers.ts';
import type { GatewayOptions } from '#node/gateway/gatewayModules.ts';
import { gatewayService } from '#node/gateway/gatewayService.ts';
import { NodeConnections } from '#node/gateway/nodeConnections.ts';
import type { BroadcastAnswer, GatewayOrderer } from '#node/gateway/orderers.ts';
import type { ChannelPeer } from '#node/gossip/gossipPeer.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import type { LogSink } from '#base/logSink.ts';
import { AccessControl } from '#node/peer/accessControl.ts';
import { IdentityView } from '#fabric/protos/serializedIdentity.ts';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import { CHANNEL, EndorserNetwork, org1, org2 } from '../endorser/endorserNetwork.ts';

/** Nothing listens here. */
export const CLOSED = '127.0.0.1:1';

export function channelPeer(signer: Signer, endpoint: string, more: Partial<ChannelPeer> = {}): ChannelPeer {
  const { identity, mspId } = signer;
  return {
    pkiId: IdentityView.fromBytes(identity).pkiId,
    mspId,
    identity,
    endpoint,
    internalEndpoint: '',
    aliveMessage: new Uint8Array(0),
    ledgerHeight: 1,
    chaincodes: [{ name: 'basic', version: '1.0' }],
    stateInfo: new Uint8Array(0),
    ...more,
  };
}

export const planOf = (
  groups: Readonly<Record<string, readonly ChannelPeer[]>>,
  ...layouts: readonly Readonly<Record<string, number>>[]
): EndorsementPlan => ({
  chaincode: 'basic',
  layouts: layouts.map((layout) => new Map(Object.entries(layout))),
  endorsers: new Map(Object.entries(groups)),
});

export interface GatewayBedOptions extends Partial<GatewayOptions> {
  readonly tracer?: Tracer;
}

/** A gateway with two organisations' endorsers and the unmodified SDK. The test controls gossip, discovery and the orderers. */
export class GatewayBed implements AsyncDisposable {
  readonly network: EndorserNetwork;
  /** The first organisation's peer, which runs the gateway. */
  readonly own: ChannelPeer;
  readonly other: ChannelPeer;
  peers: readonly ChannelPeer[];
  plan: EndorsementPlan | Error;
  /** The orderers by address. Each accepts and commits at once unless the test replaces it. */
  readonly orderers = new Map<string, () => BroadcastAnswer | Promise<BroadcastAnswer>>();
  readonly sent: string[] = [];
  readonly logged: { readonly message: string; readonly fields: object }[] = [];
  readonly #servers: readonly GrpcServer[];
  readonly #clients: Client[] = [];
  #committing: Promise<unknown> = Promise.resolve();

  private constructor(network: EndorserNetwork, servers: readonly GrpcServer[], own: ChannelPeer, other: ChannelPeer) {
    this.network = network;
    this.#servers = servers;
    this.own = own;
    this.other = other;
    this.peers = [own, other];
    this.plan = planOf({ one: [own], two: [other] }, { one: 1, two: 1 });
    this.orderers.set('orderer0:7050', () => ({ isAccepted: true }));
  }

  static async start(options: GatewayBedOptions = {}): Promise<GatewayBed> {
    const network = await EndorserNetwork.start();
    const [, second] = network.peers;
    const endorser = await GrpcServer.listen({ address: '127.0.0.1:0', tls: null }, [second!.endorser.service]);
    const connections = new NodeConnections(
      ({ address }) => connect({ address, tlsRoots: null }),
      () => true,
    );
    const log = (message: string, fields: object): void => void bed.logged.push({ message, fields });
    const sink: LogSink = {
      debug: (fields, message) => log(message, fields),
      info: (fields, message) => log(message, fields),
      warn: (fields, message) => log(message, fields),
      error: (fields, message) => log(message, fields),
    };
    const service = gatewayService(
      { mspId: 'Org1MSP', endorsementTimeoutMs: 30_000, broadcastTimeoutMs: 30_000, maxConcurrency: 0, ...options },
      {
        channels: network.peer,
        endorsers: new GatewayEndorsers({
          peers: { peers: () => [bed.own], channelPeers: () => bed.peers },
          endorser: network.peer.endorser,
          connections,
          isSystem: (name) => name === 'qscc',
        }),
        orderers: { of: () => bed.#gatewayOrderers() },
        planner: { plan: () => (bed.plan instanceof Error ? Promise.reject(bed.plan) : Promise.resolve(bed.plan)) },
        access: new AccessControl({ localMsp: org1.msp }),
        tracer: options.tracer ?? NO_TRACER,
        log: sink,
        mismatchLog: sink,
      },
    );
    const server = await GrpcServer.listen({ address: '127.0.0.1:0', tls: null }, [service]);
    const bed: GatewayBed = new GatewayBed(
      network,
      [server, endorser],
      channelPeer(org1.node, server.address),
      channelPeer(org2.node, endorser.address),
    );
    return bed;
  }

  get address(): string {
    return this.own.endpoint;
  }

  gateway(signer: Signer = org1.client, options: CallOptions = {}): Gateway {
    const client = new Client(this.address, credentials.createInsecure());
    this.#clients.push(client);
    const given = () => options;
    return connectGateway({
      client,
      identity: { mspId: signer.mspId, credentials: IdentityView.fromBytes(signer.identity).idBytes },
      signer: (message) => signer.sign(message),
      hash: hash.none,
      evaluateOptions: given,
      endorseOptions: given,
      submitOptions: given,
      commitStatusOptions: given,
    });
  }

  /** Holds back further blocks until the returned function is called. */
  holdBlocks(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#committing = this.#committing.then(() => promise);
    return resolve;
  }

  /** Sends a call without the SDK, which refuses to send some malformed requests. */
  async raw(method: string, request: Uint8Array): Promise<Uint8Array> {
    const client = connect({ address: this.address, tlsRoots: null });
    try {
      return await client.unary(`/gateway.Gateway/${method}`, request);
    } finally {
      client.close();
    }
  }

  contract(signer?: Signer, options?: CallOptions): Contract {
    return this.gateway(signer, options).getNetwork(CHANNEL).getContract('basic');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#clients.forEach((client) => client.close());
    await Promise.all(this.#servers.map((server) => server.stop(100)));
    await this.network[Symbol.asyncDispose]();
  }

  #gatewayOrderers(): readonly GatewayOrderer[] {
    return Array.from(this.orderers, ([address, answer]) => ({
      address,
      shownAddress: address,
      mspId: 'OrdererMSP',
      broadcast: async (transaction) => {
        this.sent.push(address);
        const given = await answer();
        if (given.isAccepted) {
          this.#committing = this.#committing.then(() => this.network.block([transaction]));
        }
        return given;
      },
    }));
  }
}
