import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { NODE_COMMANDS } from '#app/cli/localnet/nodeCommands.ts';
import { killNode, pauseNode, resumeNode } from '#localnet/chaos/disturbNode.ts';
import { restartNode } from '#localnet/chaos/restartNode.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import { endorsingPeers, type Layout, type OrganizationLayout, type PeerLayout } from '#localnet/layout.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { upNetwork } from '#localnet/upNetwork.ts';
import { waitUntil } from '#localnet/waitUntil.ts';
import { ClientError } from '#fabric/client/clientError.ts';
import { evaluate } from '#fabric/client/endorse.ts';
import { GatewayClient } from '#fabric/client/gateway.ts';
import { createProposal, signProposal } from '#fabric/client/proposal.ts';
import { chainInfo } from '#fabric/client/systemChaincodes.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';

export const CHANNEL = 'mychannel';
const PATIENCE_MS = 120_000;
const CALL = { timeoutMs: 3000 };
const RETRY_MS = 100;
const UP = { commands: NODE_COMMANDS, exitsWithParent: true };
const QUIET = { connect, onProgress: (): void => {} };
const { signal: NEVER } = new AbortController();

export interface RolesOptions {
  readonly endorsers: number;
  /** Whether a second organisation has a full peer, or the number of its full peers. */
  readonly fullPeer: boolean | number;
  readonly batchTimeout?: string;
  /** Further keys of a peer of the first organisation in the layout. */
  readonly peer?: (index: number) => object;
  /** Further keys of the layout. */
  readonly layout?: object;
}

interface SnapshotHashes {
  readonly last_block_commit_hash: string;
  readonly snapshot_hash: string;
}

/** A peer of the layout that another program runs. */
export interface ForeignPeer {
  readonly host: string;
  snapshot(height: number): Promise<SnapshotHashes>;
}

const summaryOf = (height: number, hashes: SnapshotHashes): string =>
  `height ${height}, commit hash ${hashes.last_block_commit_hash}, state ${hashes.snapshot_hash}`;

/** Runs an orderer, a committer, its endorsers and the sample chaincode as real processes, with clients that read back their own writes. */
export class RolesUnderLoad {
  readonly folder: NetworkFolder;
  readonly layout: Layout;
  readonly connections: NetworkConnections;
  /** Valid transactions whose commit a client has seen. */
  committed = 0;
  /** Reads at an endorser after a commit that the client has seen. */
  reads = 0;
  /** The reads that returned an outdated value. */
  readonly stale: string[] = [];
  readonly #own: OrganizationLayout;
  readonly #user: Signer;

  private constructor(folder: NetworkFolder, layout: Layout) {
    this.folder = folder;
    this.layout = layout;
    this.connections = new NetworkConnections({ folder, layout }, { connect });
    this.#own = this.connections.organization('Org1');
    this.#user = this.connections.signer(this.#own, 'User1');
  }

  static async create(path: string, options: RolesOptions): Promise<RolesUnderLoad> {
    const { endorsers, fullPeer, batchTimeout = '50ms', peer = () => ({}) } = options;
    const ports = { port: 0, chaincodePort: 0, operationsPort: 0 };
    const roles = ['committer', ...Array.from({ length: endorsers }, () => 'endorser')];
    const layout = {
      ...options.layout,
      organizations: [
        { name: 'Orderer', domain: 'example.com', orderers: [{ port: 0, adminPort: 0, operationsPort: 0 }] },
        { name: 'Org1', peers: roles.map((role, index) => Object.assign({ role }, ports, peer(index))) },
        ...(fullPeer ? [{ name: 'Org2', peers: Array.from({ length: Number(fullPeer) }, () => ports) }] : []),
      ],
      channels: [{ name: CHANNEL, batch: { timeout: batchTimeout } }],
      chaincodes: [{ name: 'assets', port: 0 }],
    };
    return new RolesUnderLoad(new NetworkFolder(path), await createNetwork(path, JSON.stringify(layout)));
  }

  /** The committer, then its endorsers. */
  get hosts(): readonly string[] {
    return this.#own.peers.map(({ host }) => host);
  }

  async start(): Promise<void> {
    await upNetwork({ ...UP, folder: this.folder }, QUIET, NEVER);
  }

  async close(): Promise<void> {
    await this.connections.close();
    await downNetwork(this.folder);
  }

  /** Applies a fault to a peer until `meanwhile` resolves, and waits until it responds again. */
  async disturb(name: string, fault: 'kill' | 'freeze', meanwhile: () => Promise<unknown>): Promise<void> {
    const node = { name, pid: this.folder.node(name).pid };
    await (fault === 'kill' ? killNode : pauseNode)(node);
    await meanwhile();
    await (fault === 'freeze' ? resumeNode(node) : this.restart(name));
  }

  async restart(name: string): Promise<void> {
    await restartNode({ ...UP, folder: this.folder, layout: this.layout, name }, QUIET, NEVER);
  }

  /** Waits until clients have seen this many further commits. */
  commits(count: number): Promise<void> {
    const goal = this.committed + count;
    return this.#eventually('the clients', async () => {
      if (this.committed < goal) {
        throw new Error(`${this.committed} of ${goal} commits`);
      }
    });
  }

  /** Runs clients until `during` resolves. */
  async underLoad(clients: number, pauseMs: number, during: () => Promise<void>): Promise<void> {
    const stop = new AbortController();
    const running = Promise.all(Array.from({ length: clients }, (_, one) => this.#client(one, pauseMs, stop.signal)));
    try {
      await Promise.race([during(), running]);
    } finally {
      stop.abort();
      await running;
    }
  }

  /** Waits until all peers have the same height, which is at least `least`. */
  level(least = 0): Promise<number> {
    return this.#eventually('the peers', async () => {
      const heights = await Promise.all(
        this.#peers().map(async ([organization, peer]) => {
          const admin = this.connections.signer(organization, 'Admin');
          return (await chainInfo(this.connections.peer(organization, peer), CHANNEL, admin)).height;
        }),
      );
      if (new Set(heights).size > 1 || Math.min(...heights) < least) {
        throw new Error(`the heights are ${heights.join(', ')}`);
      }
      return heights[0] as number;
    });
  }

  /** @returns the final height, once all peers have it */
  async stopOrdering(): Promise<number> {
    const orderer = this.connections.organization('Orderer').orderers[0]?.host as string;
    // Kill the orderer, because a transaction whose client gave up could otherwise still be ordered.
    await killNode({ name: orderer, pid: this.folder.node(orderer).pid });
    return this.level();
  }

  /** Stops the network. @returns for each peer its height, its commit hash and the hash of its snapshot, which covers the state */
  async audit(foreign?: ForeignPeer): Promise<readonly string[]> {
    const height = await this.stopOrdering();
    const found = foreign === undefined ? [] : [summaryOf(height, await foreign.snapshot(height))];
    await this.close();
    for (const [, { host }] of this.#peers().filter(([, one]) => one.host !== foreign?.host)) {
      const { data, folder } = this.folder.node(host);
      await using ledger = await PeerLedger.open({ folder: new LedgerFolders(data).ledgers, channelId: CHANNEL });
      found.push(summaryOf(ledger.height, await ledger.snapshot(join(folder, 'audit'))));
    }
    return found;
  }

  /** Increments a public and a private counter in turn, each time through another gateway, and reads the value at every endorser. */
  async #client(number: number, pauseMs: number, signal: AbortSignal): Promise<void> {
    const { peers } = this.#own;
    const id = `asset${number}`;
    let exists = false;
    for (let value = 1; !signal.aborted; value++) {
      const gateway = peers[(number + value) % peers.length] as PeerLayout;
      const isPrivate = exists && value % 2 === 0;
      const args = isPrivate
        ? ['SetDetails', id]
        : exists
          ? ['UpdateAsset', id, `${value}`]
          : ['CreateAsset', id, 'me', `${value}`];
      try {
        if (await this.#submit(gateway, args, `${value}`)) {
          exists = true;
          this.committed++;
          await Promise.all(endorsingPeers(this.#own).map((peer) => this.#read(peer, id, isPrivate, value)));
        }
      } catch (error) {
        if (!(error instanceof ClientError)) {
          throw error;
        }
        await delay(RETRY_MS);
      }
      await delay(pauseMs);
    }
  }

  /** @returns whether the transaction is valid */
  async #submit(peer: PeerLayout, args: readonly string[], details: string): Promise<boolean> {
    const gateway = new GatewayClient(this.connections.peer(this.#own, peer));
    const transient = { details: Buffer.from(details) };
    const proposal = createProposal({ channelId: CHANNEL, chaincode: 'assets', args, transient }, this.#user);
    const envelope = await gateway.endorse(proposal, await signProposal(proposal, this.#user), this.#user, CALL);
    await gateway.submit(proposal, envelope, CALL);
    // Wait longer for a creation, because without its result the client would not know whether its asset exists.
    const limit = args[0] === 'CreateAsset' ? { timeoutMs: PATIENCE_MS } : CALL;
    return (await gateway.commitStatus(proposal, this.#user, limit)).code === 0;
  }

  /** An endorser may be down or refuse, but must not answer from an older state. */
  async #read(peer: PeerLayout, id: string, isPrivate: boolean, written: number): Promise<void> {
    const args = [isPrivate ? 'ReadDetails' : 'ReadAsset', id];
    const proposal = createProposal({ channelId: CHANNEL, chaincode: 'assets', args }, this.#user);
    const client = this.connections.peer(this.#own, peer);
    const text = await evaluate(client, await signProposal(proposal, this.#user), CALL).then(
      (bytes) => Buffer.from(bytes).toString(),
      (error: ClientError) => (error.code === 'call' ? null : error.message),
    );
    if (text !== null) {
      this.reads++;
      if (!(Number(isPrivate ? text : /"value":(\d+)/.exec(text)?.[1]) >= written)) {
        this.stale.push(`${peer.host} answered ${args.join(' ')} with ${text} after ${written} was committed`);
      }
    }
  }

  #peers(): readonly (readonly [OrganizationLayout, PeerLayout])[] {
    return this.layout.organizations.flatMap((one) => one.peers.map((peer) => [one, peer] as const));
  }

  #eventually<T>(what: string, ask: () => Promise<T>): Promise<T> {
    return waitUntil(ask, { what, timeoutMs: PATIENCE_MS, signal: NEVER });
  }
}
