import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CORE_KEYS } from '#node/settings/coreKeys.ts';
import { FabricConfig } from '#node/settings/fabricConfig.ts';
import { ORDERER_KEYS } from '#node/settings/ordererKeys.ts';
import { ordererSettings } from '#node/settings/ordererSettings.ts';
import { peerSettings } from '#node/settings/peerSettings.ts';
import { joinOrderer } from '#fabric/client/participation.ts';
import { submit } from '#fabric/client/submit.ts';
import { approveRequest, joinChannel } from '#fabric/client/systemChaincodes.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import type { OrdererLayout, OrganizationLayout, PeerLayout } from '#localnet/layout.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import type { LogSink } from '#base/logSink.ts';
import { OrdererNode } from '#node/start/ordererNode.ts';
import { Peer } from '#node/start/peerNode.ts';
import { readWriteSet, signedTransaction } from '#test/kit/blocks/signedBlocks.ts';

export const CHANNEL = 'mychannel';

/** Gossip's timings, shortened so that tests do not wait. */
const QUICK: Readonly<Record<string, string>> = {
  CORE_PEER_GOSSIP_MEMBERSHIPTRACKERINTERVAL: '100ms',
  CORE_PEER_GOSSIP_PULLINTERVAL: '300ms',
  CORE_PEER_GOSSIP_DIGESTWAITTIME: '50ms',
  CORE_PEER_GOSSIP_RESPONSEWAITTIME: '200ms',
  CORE_PEER_GOSSIP_REQUESTSTATEINFOINTERVAL: '200ms',
  CORE_PEER_GOSSIP_PUBLISHSTATEINFOINTERVAL: '100ms',
  CORE_PEER_GOSSIP_RECONNECTINTERVAL: '500ms',
  CORE_PEER_GOSSIP_ALIVETIMEINTERVAL: '300ms',
  CORE_PEER_GOSSIP_ALIVEEXPIRATIONTIMEOUT: '3s',
  CORE_PEER_GOSSIP_STATE_CHECKINTERVAL: '200ms',
  CORE_PEER_GOSSIP_ELECTION_STARTUPGRACEPERIOD: '2s',
  CORE_PEER_GOSSIP_ELECTION_MEMBERSHIPSAMPLEINTERVAL: '300ms',
  CORE_PEER_GOSSIP_ELECTION_LEADERALIVETHRESHOLD: '1s',
  CORE_PEER_GOSSIP_ELECTION_LEADERELECTIONDURATION: '300ms',
};

/** Settings with which one elected peer pulls blocks from the orderer and passes them on. */
export const ELECTED: Readonly<Record<string, string>> = {
  CORE_PEER_GOSSIP_USELEADERELECTION: 'true',
  CORE_PEER_GOSSIP_ORGLEADER: 'false',
  CORE_PEER_GOSSIP_STATE_ENABLED: 'true',
  CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED: 'true',
};

const nothing = (): void => {};
const SILENT: LogSink = { debug: nothing, info: nothing, warn: nothing, error: nothing };

/** An orderer and peers in this process, with gossip over real connections. */
export class GossipingPeers implements AsyncDisposable {
  readonly #path = mkdtempSync(join(tmpdir(), 'ftl-gossip-'));
  readonly #folder = new NetworkFolder(join(this.#path, 'network'));
  readonly #peers = new Map<string, Peer>();
  readonly #settings: Readonly<Record<string, string>>;
  readonly #log: LogSink;
  #organizations: readonly OrganizationLayout[] = [];
  #connections!: NetworkConnections;
  #orderer!: OrdererNode;

  private constructor(settings: Readonly<Record<string, string>>, log: LogSink) {
    this.#settings = { ...QUICK, ...settings };
    this.#log = log;
  }

  /**
   * @param peers number or roles of the peers of each organisation, `Org1`, `Org2` …
   * @param settings of all peers, as environment variables
   */
  static async start(
    peers: readonly (number | readonly PeerLayout['role'][])[],
    settings: Readonly<Record<string, string>> = ELECTED,
    log: LogSink = SILENT,
  ): Promise<GossipingPeers> {
    const network = new GossipingPeers(settings, log);
    const port = { port: 0, chaincodePort: 0, operationsPort: 0 };
    const names = peers.map((_, index) => `Org${index + 1}`);
    const layout = {
      organizations: [
        {
          name: 'Ordering',
          domain: 'order.net',
          orderers: [{ name: 'orderer', port: 0, adminPort: 0, operationsPort: 0 }],
        },
        ...peers.map((one, index) => ({
          name: names[index],
          peers:
            typeof one === 'number' ? Array.from({ length: one }, () => port) : one.map((role) => ({ role, ...port })),
        })),
      ],
      channels: [{ name: CHANNEL, organizations: names, batch: { maxMessageCount: 1 } }],
      chaincodes: [],
    };
    const created = await createNetwork(network.#folder.path, JSON.stringify(layout));
    network.#organizations = created.organizations;
    network.#connections = new NetworkConnections({ folder: network.#folder, layout: created }, { connect });
    const [ordering] = created.organizations as [OrganizationLayout];
    const [node] = ordering.orderers as [OrdererLayout];
    const config = network.#config('orderer', node.host, { ORDERER_FTL_TRACING_ENABLED: 'false' });
    network.#orderer = await OrdererNode.start(ordererSettings(config), { log });
    await joinOrderer(network.#connections.participation(ordering, node), network.#genesis);
    for (const organization of created.organizations) {
      for (const peer of organization.peers) {
        await network.startPeer(peer.host);
      }
    }
    return network;
  }

  /** The peers that are running. */
  get peers(): readonly Peer[] {
    return [...this.#peers.values()];
  }

  get folder(): NetworkFolder {
    return this.#folder;
  }

  /** The file with a peer's signing certificate. */
  certificate(name: string): string {
    return join(this.#folder.organization(this.#find(name)[0]).node(name).msp, 'signcerts', `${name}-cert.pem`);
  }

  /** A connection to a peer, and the administrator of its organisation. */
  client(name: string): { readonly client: GrpcClient; readonly admin: Signer } {
    const [organization, peer] = this.#find(name);
    const admin = this.#connections.signer(organization, 'Admin');
    return { client: this.#connections.peer(organization, peer), admin };
  }

  /** @param name such as `peer0.org1.example.com` */
  peer(name: string): Peer {
    const peer = this.#peers.get(name);
    if (peer === undefined) {
      throw new Error(`${name} does not run; there are ${[...this.#peers.keys()].join(', ')}`);
    }
    return peer;
  }

  /** The trace records of a peer, as it has written them so far. */
  records(name: string): readonly Readonly<Record<string, unknown>>[] {
    return (
      readFileSync(this.#folder.node(name).records, 'utf8')
        .split('\n')
        // Drop the text after the last line break, which is still being written.
        .slice(0, -1)
        .map((line) => (JSON.parse(line) as { readonly ftl: Record<string, unknown> }).ftl)
    );
  }

  /** Starts a peer, and joins it to the channel if it is not in it yet. @param snapshot to join from, instead of the genesis block */
  async startPeer(name: string, settings: Readonly<Record<string, string>> = {}, snapshot?: string): Promise<Peer> {
    const environment = { ...this.#settings, ...settings, CORE_FTL_TRACING_FILE: this.#folder.node(name).records };
    const peer = await Peer.start(peerSettings(this.#config('core', name, environment), {}), { log: this.#log });
    this.#peers.set(name, peer);
    if (snapshot !== undefined) {
      await peer.channels.joinBySnapshot(snapshot);
      await peer.channels.snapshotJoined();
    } else if (peer.channels.list().length === 0) {
      const [organization, layout] = this.#find(name);
      const admin = this.#connections.signer(organization, 'Admin');
      await joinChannel(this.#connections.peer(organization, layout), this.#genesis, admin);
    }
    return peer;
  }

  async stopPeer(name: string): Promise<void> {
    await this.peer(name).stop();
    this.#peers.delete(name);
  }

  stopOrderer(): Promise<void> {
    return this.#orderer.stop();
  }

  /** Has the orderer cut this many blocks. Their transactions lack endorsements, which does not affect their delivery. */
  async order(blocks: number): Promise<void> {
    const organization = this.#organizations.find(({ peers }) => peers.length > 0) as OrganizationLayout;
    const creator = this.#connections.signer(organization, 'Admin');
    for (let number = 0; number < blocks; number++) {
      const results = readWriteSet([]);
      const envelope = signedTransaction({ channelId: CHANNEL, creator, endorsers: [], chaincode: 'none', results });
      await this.#connections.broadcaster.send(envelope);
    }
  }

  /** Approves a chaincode definition at one peer. Its details are private data of the organisation. */
  async approve(name: string, chaincode: string): Promise<void> {
    const [organization, peer] = this.#find(name);
    const definition = {
      version: '1.0',
      sequence: 1,
      initRequired: false,
      endorsementPlugin: 'escc',
      validationPlugin: 'vscc',
      validationParameter: new Uint8Array(0),
      collections: CollectionConfigPackage.EMPTY,
    };
    await submit(
      approveRequest({ channelId: CHANNEL, name: chaincode, definition }, ''),
      {
        signer: this.#connections.signer(organization, 'Admin'),
        endorsers: [this.#connections.peer(organization, peer)],
        orderer: this.#connections.broadcaster,
        commits: this.#connections.watcher(organization, peer, CHANNEL),
      },
      AbortSignal.timeout(60_000),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#connections.close();
    await Promise.all(this.peers.map((peer) => peer.stop()));
    await this.#orderer.stop();
    rmSync(this.#path, { recursive: true, force: true });
  }

  get #genesis(): Uint8Array {
    return readFileSync(this.#folder.genesisBlock(CHANNEL));
  }

  #find(name: string): [OrganizationLayout, PeerLayout] {
    for (const organization of this.#organizations) {
      const peer = organization.peers.find(({ host }) => host === name);
      if (peer !== undefined) {
        return [organization, peer];
      }
    }
    throw new Error(`no peer ${name}`);
  }

  #config(name: 'core' | 'orderer', host: string, environment: Readonly<Record<string, string>>): FabricConfig {
    return FabricConfig.load({
      name,
      keys: name === 'core' ? CORE_KEYS : ORDERER_KEYS,
      environment: { FABRIC_CFG_PATH: this.#folder.node(host).folder, ...environment },
      workingFolder: this.#path,
    });
  }
}
