import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { Registry } from 'prom-client';
import { subjectAltNameExtension } from '#fabric/crypto/certificateBuilder.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { DeliverService } from '#node/deliver/deliverService.ts';
import { unlimitedDeliver } from './unlimitedDeliver.ts';
import { GrpcServer } from '#fabric/grpc/grpcServer.ts';
import type { Cluster } from '#node/orderer/cluster/cluster.ts';
import { GrpcCluster } from '#node/orderer/cluster/grpcCluster.ts';
import type { Orderer, OrdererModules, OrdererOptions } from '#node/orderer/orderer.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { OrderingChain } from '#node/orderer/orderingChain.ts';
import { NO_TRACER } from '#node/tracing/tracer.ts';
import { chainOf, openOrderer } from './openOrderer.ts';
import type { OrdererNetwork, TestConsenter } from './ordererNetwork.ts';

/** The non-default settings of a cluster's orderers. */
export interface NodeSetup {
  readonly options?: Partial<OrdererOptions>;
  /** Called at each start of a node. */
  readonly modules?: (node: ClusterNode, cluster: Cluster) => Partial<OrdererModules>;
}

interface Running {
  readonly orderer: Orderer;
  readonly cluster: GrpcCluster;
  readonly server: GrpcServer;
}

/** One orderer of a test's cluster, with Broadcast, Deliver and the cluster service over mutual TLS. It keeps its address over restarts. */
export class ClusterNode {
  readonly name: string;
  readonly folder: string;
  readonly address: string;
  /** Replace it before a start, to renew the certificate. */
  tls: TestConsenter;
  /** Replace it before a start, to give a BFT consenter another key. */
  signer: Signer;
  /** The metrics registry, which is replaced at each start. */
  registry = new Registry();
  readonly warnings: string[] = [];
  readonly #network: OrdererNetwork;
  readonly #setup: NodeSetup;
  /** Holds the port while the orderer is down, and forwards connections while it is up. */
  readonly #front: Server;
  readonly #sockets = new Set<Socket>();
  #running: Running | null = null;
  #isCut = false;

  private constructor(name: string, folder: string, network: OrdererNetwork, setup: NodeSetup, front: Server) {
    this.name = name;
    this.folder = folder;
    this.address = `127.0.0.1:${(front.address() as AddressInfo).port}`;
    this.#network = network;
    this.#setup = setup;
    this.#front = front.on('connection', (socket) => this.#passOn(socket));
    this.tls = this.newCertificate();
    this.signer = this.newSigner();
  }

  static async create(name: string, folder: string, network: OrdererNetwork, setup: NodeSetup): Promise<ClusterNode> {
    const front = createServer({ noDelay: true }).listen({ port: 0, host: '127.0.0.1' });
    await once(front, 'listening');
    return new ClusterNode(name, folder, network, setup, front);
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  get isCut(): boolean {
    return this.#isCut;
  }

  get orderer(): Orderer {
    if (this.#running === null) {
      throw new Error(`${this.name} is not running`);
    }
    return this.#running.orderer;
  }

  /** The orderer's chain for `mychannel`. */
  get chain(): OrderingChain {
    return chainOf(this.orderer);
  }

  /** Relation and status in `mychannel`, such as `consenter active`. */
  get role(): string {
    const { consensusRelation, status } = this.orderer.registrar.info('mychannel');
    return `${consensusRelation} ${status}`;
  }

  /** This orderer as a channel's configuration lists it. With BFT, `orderer0` has the ID 1. */
  get consenter(): TestConsenter {
    return { ...this.tls, signer: this.signer, id: Number(/\d+$/u.exec(this.name)?.[0] ?? 0) + 1 };
  }

  newSigner(): Signer {
    return this.#network.ordererOrg.member?.(this.name, 'orderer') ?? this.#network.signer;
  }

  /** A certificate for this node's address, with a new key. */
  newCertificate(): TestConsenter {
    const more = [subjectAltNameExtension(['127.0.0.1'])];
    return { ...this.#network.tlsHolder(this.name, { more }), address: this.address };
  }

  async start(): Promise<void> {
    const key = this.tls.privateKey.export({ type: 'pkcs8', format: 'pem' });
    const clientCertificate = { certificate: this.tls.pem, key };
    const cluster = new GrpcCluster({ clientCertificate, replication: { retryTimeoutMs: 100 } });
    const cuttable = this.#cuttable(cluster);
    this.registry = new Registry();
    const orderer = await openOrderer(
      this.folder,
      this.#network,
      { serverCertificate: this.tls.pem, ...this.#setup.options },
      {
        signer: this.signer,
        cluster: cuttable,
        registry: this.registry,
        warn: (message) => this.warnings.push(message),
        ...this.#setup.modules?.(this, cuttable),
      },
    );
    const deliver = new DeliverService(
      { mutualTls: true, failurePollMs: 20 },
      { chains: orderer.registrar, tracer: NO_TRACER },
    );
    const methods = { Broadcast: orderer.broadcast, Deliver: unlimitedDeliver(deliver) };
    const tls = { ...clientCertificate, clientRoots: [this.#network.tlsAuthority.pem], requireClientCertificate: true };
    const services = [{ name: 'orderer.AtomicBroadcast', methods }, ...cluster.services];
    const server = await GrpcServer.listen({ address: '127.0.0.1:0', tls }, services);
    this.#running = { orderer, cluster, server };
  }

  /** Stops gracefully. */
  async stop(): Promise<void> {
    const running = this.#running;
    await running?.orderer.close();
    await running?.cluster.close();
    this.#running = null;
    this.#dropConnections();
    await running?.server.stop();
  }

  /** Stops without notifying the other orderers, which see a crash. Its files are closed properly. */
  async kill(): Promise<void> {
    this.cut();
    await this.stop();
    this.heal();
  }

  /** Disconnects this node in both directions until `heal`. Only the Deliver streams that it has open keep working. */
  cut(): void {
    this.#isCut = true;
    this.#dropConnections();
  }

  heal(): void {
    this.#isCut = false;
  }

  /** Stops for good, and frees the port. */
  async close(): Promise<void> {
    await this.kill();
    this.#front.close();
  }

  #passOn(near: Socket): void {
    if (this.#running === null || this.#isCut) {
      near.destroy();
      return;
    }
    const far = connect({ port: this.#running.server.port, host: '127.0.0.1', noDelay: true });
    for (const socket of [near, far]) {
      const end = (): void => {
        this.#sockets.delete(socket);
        near.destroy();
        far.destroy();
      };
      this.#sockets.add(socket.on('error', end).on('close', end));
    }
    near.pipe(far).pipe(near);
  }

  #dropConnections(): void {
    for (const socket of this.#sockets) {
      socket.destroy();
    }
  }

  #cuttable(cluster: GrpcCluster): Cluster {
    const { services, missingSetting, clientCertificate, dialer } = cluster;
    return {
      services,
      missingSetting,
      clientCertificate,
      dialer: {
        ...dialer,
        connectOptions: (to) => dialer.connectOptions(this.#isCut ? { ...to, address: this.address } : to),
      },
      open: (channelId, handler) => {
        const channel = cluster.open(channelId, handler);
        return {
          configure: (...members) => channel.configure(...members),
          sendConsensus: (...message) => !this.#isCut && channel.sendConsensus(...message),
          submit: (...message) =>
            this.#isCut ? Promise.reject(new OrdererError('unavailable', 'cut off')) : channel.submit(...message),
          sendPayloads: (...message) =>
            this.#isCut ? Promise.reject(new OrdererError('unavailable', 'cut off')) : channel.sendPayloads(...message),
          cancelSubmits: () => channel.cancelSubmits(),
          close: () => channel.close(),
        };
      },
      openBft: (...opened) => {
        const channel = cluster.openBft(...opened);
        return {
          configure: (...members) => channel.configure(...members),
          sendConsensus: (...message) => !this.#isCut && channel.sendConsensus(...message),
          submit: (...message) =>
            this.#isCut ? Promise.reject(new OrdererError('unavailable', 'cut off')) : channel.submit(...message),
          close: () => channel.close(),
        };
      },
    };
  }
}
