import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { NODE_COMMANDS } from '../../../cli/localnet/nodeCommands.ts';
import { killNode, pauseNode, resumeNode } from '#localnet/chaos/disturbNode.ts';
import { raftLeader, raftMetric } from '#localnet/chaos/raftLeader.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import type { Layout } from '#localnet/layout.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { allOrderers, type NetworkOrderer } from '#localnet/orderers.ts';
import { stopProcess } from '#localnet/processes.ts';
import { GRACE_MS, nodePlans, type StartContext, startNodes } from '#localnet/startNodes.ts';
import { joinOrderers } from '#localnet/upNetwork.ts';
import { waitUntil } from '#localnet/waitUntil.ts';
import { ordererChannel } from '#node/client/participation.ts';
import { createProposal } from '#node/client/proposal.ts';
import { assembleTransaction } from '#node/client/transaction.ts';
import type { Signer } from '#node/crypto/sign.ts';
import { deliverBlocks } from '#node/deliver/deliverClient.ts';
import type { SeekRequest } from '#node/deliver/seekEnvelope.ts';
import { connect } from '#node/grpc/grpcClient.ts';

const CHANNEL = 'mychannel';
/** Gives an envelope about the size of a transaction with two endorsements. */
const RESULT = { payload: new Uint8Array(2000), endorsements: [] };
const PATIENCE_MS = 60_000;
const RETRY_MS = 50;

export type Fault = 'kill' | 'freeze' | 'restart';

export interface Load {
  /** Transactions that wait for a response, for each orderer. */
  readonly inFlight: number;
  /** The pause of a sender after each response. */
  readonly pauseMs: number;
}

/** What the ledgers say about the transactions that orderers answered with SUCCESS. */
export interface Audit {
  readonly accepted: number;
  readonly lost: readonly string[];
  /** Further copies of a transaction. The client sends each only once. */
  readonly duplicates: number;
  readonly blocks: number;
  /** Whether all orderers have the same headers and data. */
  readonly equal: boolean;
}

/** Orderers as real processes with a tick of 100 ms, and a Broadcast client. No peer runs. */
export class OrderersUnderLoad {
  readonly hosts: readonly string[];
  readonly #context: StartContext;
  readonly #orderers: readonly NetworkOrderer[];
  readonly #user: Signer;
  readonly #accepted = new Set<string>();

  private constructor(folder: NetworkFolder, layout: Layout) {
    const connections = new NetworkConnections({ folder, layout }, { connect });
    const { signal } = new AbortController();
    const rest = { commands: NODE_COMMANDS, onProgress: () => {}, exitsWithParent: true, started: [] };
    this.#context = { folder, layout, connections, signal, ...rest };
    this.#orderers = allOrderers(layout);
    this.hosts = this.#orderers.map(({ orderer }) => orderer.host);
    this.#user = connections.signer(connections.organization('Org1'), 'User1');
  }

  /** @param snapshotIntervalBytes a small value makes an orderer that was down need a snapshot */
  static async create(path: string, count: number, snapshotIntervalBytes?: number): Promise<OrderersUnderLoad> {
    const orderers = Array.from({ length: count }, () => ({ port: 0, adminPort: 0, operationsPort: 0 }));
    const layout = {
      organizations: [
        { name: 'Orderer', domain: 'example.com', orderers },
        { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
      ],
      channels: [
        { name: CHANNEL, batch: { timeout: '100ms' }, raft: { tickInterval: '100ms', snapshotIntervalBytes } },
      ],
      chaincodes: [],
    };
    return new OrderersUnderLoad(new NetworkFolder(path), await createNetwork(path, JSON.stringify(layout)));
  }

  get accepted(): number {
    return this.#accepted.size;
  }

  async start(): Promise<void> {
    await this.#start(this.hosts);
    await joinOrderers(CHANNEL, readFileSync(this.#context.folder.genesisBlock(CHANNEL)), this.#context);
    await this.leader();
  }

  async close(): Promise<void> {
    await this.#context.connections.close();
    await downNetwork(this.#context.folder);
  }

  /** Waits until exactly one orderer leads. */
  leader(): Promise<string> {
    return this.#eventually('the leader', () => raftLeader(this.#context.layout, CHANNEL));
  }

  /** The changes of leader that each orderer has seen since its start. */
  leaderChanges(): Promise<readonly number[]> {
    return Promise.all(
      this.#orderers.map(async ({ orderer }) => (await raftMetric(orderer, 'leader_changes', CHANNEL)) ?? Number.NaN),
    );
  }

  /** Takes an orderer away until `meanwhile` resolves, and waits until it responds again. `restart` stops it gracefully. */
  async disturb(name: string, fault: Fault, meanwhile: () => Promise<unknown>): Promise<void> {
    const node = { name, pid: this.#context.folder.node(name).pid };
    if (fault === 'restart') {
      await stopProcess(node.pid, GRACE_MS);
    } else {
      await (fault === 'kill' ? killNode : pauseNode)(node);
    }
    await meanwhile();
    await (fault === 'freeze' ? resumeNode(node) : this.#start([name]));
  }

  /** Waits until all orderers have the blocks that any has now. @returns their number */
  async caughtUp(): Promise<number> {
    const height = Math.max(...(await this.#eventually('an orderer', () => this.#heights())));
    await this.#eventually('an orderer', async () => {
      const heights = await this.#heights();
      if (Math.min(...heights) < height) {
        throw new Error(`the orderers have ${heights.join(', ')} of ${height} blocks`);
      }
    });
    return height;
  }

  /** Sends to all orderers until `during` resolves. */
  async underLoad<T>({ inFlight, pauseMs }: Load, during: () => Promise<T>): Promise<T> {
    const stop = new AbortController();
    const { signal } = stop;
    const send = async ({ organization, orderer }: NetworkOrderer): Promise<void> => {
      const stream = this.#context.connections.broadcasterOf(organization, orderer);
      while (!signal.aborted) {
        const proposal = createProposal({ channelId: CHANNEL, chaincode: 'none', args: [] }, this.#user);
        try {
          await stream.send(await assembleTransaction(proposal, RESULT, this.#user), AbortSignal.any([signal]));
          this.#accepted.add(proposal.txId);
        } catch {
          // Without SUCCESS, nothing was promised.
          await delay(RETRY_MS);
        }
        if (pauseMs > 0) {
          await delay(pauseMs);
        }
      }
    };
    const senders = this.#orderers.flatMap((one) => Array.from({ length: inFlight }, () => send(one)));
    try {
      return await during();
    } finally {
      stop.abort();
      await Promise.all(senders);
    }
  }

  /** @returns the longest time, in milliseconds, in which no orderer delivered a new block */
  async longestGap(during: () => Promise<void>): Promise<number> {
    const stop = new AbortController();
    const { signal } = stop;
    let [newest, newestAt, longest] = [0, performance.now(), 0];
    const watch = async (one: NetworkOrderer): Promise<void> => {
      while (!signal.aborted) {
        try {
          for await (const { number } of this.#blocks(one, { from: 'newest', headersOnly: true }, signal)) {
            if (number > newest) {
              longest = Math.max(longest, performance.now() - newestAt);
              [newest, newestAt] = [number, performance.now()];
            }
          }
        } catch {
          await delay(RETRY_MS);
        }
      }
    };
    const watchers = this.#orderers.map(watch);
    try {
      await during();
      return Math.max(longest, performance.now() - newestAt);
    } finally {
      stop.abort();
      await Promise.all(watchers);
    }
  }

  /** Reads all ledgers. Call it after the load. A transaction is lost if no block has it after a minute without blocks. */
  async audit(): Promise<Audit> {
    const ledgers = this.#orderers.map((orderer) => ({ orderer, digest: createHash('sha256') }));
    const ordered = new Set<string>();
    const missing = (): string[] => [...this.#accepted].filter((txId) => !ordered.has(txId));
    let [blocks, duplicates, grownAt] = [0, 0, Date.now()];
    // A duplicate may follow the last transaction, so it also waits for a second without blocks.
    while (Date.now() - grownAt < (missing().length > 0 ? PATIENCE_MS : 1000)) {
      const height = await this.caughtUp();
      for (const { orderer, digest } of height > blocks ? ledgers : []) {
        await this.#eventually('a connection', () => this.#client(orderer).ready(PATIENCE_MS));
        for await (const block of this.#blocks(orderer, { from: blocks, to: height - 1 })) {
          digest.update(block.hash).update(block.computedDataHash);
          for (const { channelHeader } of orderer === this.#orderers[0] ? block.envelopes : []) {
            duplicates += Number(ordered.has(channelHeader.txId));
            ordered.add(channelHeader.txId);
          }
        }
        grownAt = Date.now();
      }
      blocks = height;
      await delay(200);
    }
    const equal = new Set(ledgers.map(({ digest }) => digest.digest('hex'))).size === 1;
    return { accepted: this.accepted, lost: missing(), duplicates, blocks, equal };
  }

  #client({ organization, orderer }: NetworkOrderer) {
    return this.#context.connections.orderer(organization, orderer);
  }

  #blocks(one: NetworkOrderer, seek: Omit<SeekRequest, 'channelId'>, signal = this.#context.signal) {
    const source = { client: this.#client(one), service: 'orderer', signer: this.#user, signal } as const;
    return deliverBlocks({ channelId: CHANNEL, bestEffort: true, ...seek, ...source });
  }

  #heights(): Promise<number[]> {
    return Promise.all(
      this.#orderers.map(async ({ organization, orderer }) => {
        return (await ordererChannel(this.#context.connections.participation(organization, orderer), CHANNEL)).height;
      }),
    );
  }

  #start(hosts: readonly string[]): Promise<void> {
    const plans = nodePlans(this.#context, new Map()).filter(({ process }) => hosts.includes(process.name));
    return startNodes(plans, this.#context);
  }

  #eventually<T>(what: string, ask: () => Promise<T>): Promise<T> {
    return waitUntil(ask, { what, timeoutMs: PATIENCE_MS, signal: this.#context.signal });
  }
}
