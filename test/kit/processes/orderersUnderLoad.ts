import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { orderer as ordererProtos } from '@hyperledger/fabric-protos';
import { NODE_COMMANDS } from '#app/cli/localnet/nodeCommands.ts';
import { killNode, pauseNode, resumeNode } from '#localnet/chaos/disturbNode.ts';
import { consensusLeader, raftMetric } from '#localnet/chaos/consensusLeader.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import { createNetwork } from '#localnet/createNetwork.ts';
import { downNetwork } from '#localnet/downNetwork.ts';
import { valueChange } from '#localnet/growth/ordererConfig.ts';
import { updateOrdering } from '#localnet/growth/updateOrdering.ts';
import { awaitKafka } from '#localnet/kafkaChannels.ts';
import type { ChannelLayout, Layout } from '#localnet/layout.ts';
import type { ChannelInput } from '#localnet/layoutSchema.ts';
import { NetworkFolder } from '#localnet/networkFolder.ts';
import { allOrderers, type NetworkOrderer } from '#localnet/orderers.ts';
import { stopProcess } from '#localnet/processes.ts';
import { GRACE_MS, nodePlans, type StartContext, startNodes } from '#localnet/startNodes.ts';
import { joinOrderers } from '#localnet/upNetwork.ts';
import { waitUntil } from '#localnet/waitUntil.ts';
import { ordererChannel } from '#fabric/client/participation.ts';
import { createProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import type { SeekRequest } from '#fabric/client/seekEnvelope.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';

/** Gives an envelope about the size of a transaction with two endorsements. */
const RESULT = { payload: new Uint8Array(2000), endorsements: [] };
const PATIENCE_MS = 60_000;
const RETRY_MS = 50;

export type Fault = 'kill' | 'freeze' | 'restart';

export interface Load {
  /** The number of transactions per orderer that wait for a response. */
  readonly inFlight: number;
  /** The pause of a sender after each response. */
  readonly pauseMs: number;
}

/** The fate, according to the ledgers, of the transactions that orderers answered with SUCCESS. */
export interface Audit {
  readonly accepted: number;
  readonly lost: readonly string[];
  /** The number of duplicate transactions in the ledger. The client sends each transaction only once. */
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
  readonly #channel: ChannelLayout;
  readonly #accepted = new Set<string>();
  /** The blocks and transaction IDs that `inBlocksOf` has read so far. */
  readonly #seen = { blocks: 0, txIds: new Set<string>() };

  private constructor(folder: NetworkFolder, layout: Layout) {
    const connections = new NetworkConnections({ folder, layout }, { connect });
    const { signal } = new AbortController();
    const rest = { commands: NODE_COMMANDS, onProgress: () => {}, exitsWithParent: true, started: [] };
    this.#context = { folder, layout, connections, signal, ...rest };
    this.#channel = layout.channels[0] as ChannelLayout;
    this.#orderers = allOrderers(layout);
    this.hosts = this.#orderers.map(({ orderer }) => orderer.host);
    this.#user = connections.signer(connections.organization('Org1'), 'User1');
  }

  /** @param channel keys of the channel in the layout */
  static async create(path: string, count: number, channel: Partial<ChannelInput> = {}): Promise<OrderersUnderLoad> {
    const orderers = Array.from({ length: count }, () => ({ port: 0, adminPort: 0, operationsPort: 0 }));
    const layout = {
      organizations: [
        { name: 'Orderer', domain: 'example.com', orderers },
        { name: 'Org1', peers: [{ port: 0, chaincodePort: 0, operationsPort: 0 }] },
      ],
      channels: [
        {
          name: 'mychannel',
          batch: { timeout: '100ms' },
          ...channel,
          ...(channel.consensus !== 'bft' && { raft: { tickInterval: '100ms', ...channel.raft } }),
        },
      ],
      chaincodes: [],
    };
    return new OrderersUnderLoad(new NetworkFolder(path), await createNetwork(path, JSON.stringify(layout)));
  }

  get network(): Pick<StartContext, 'folder' | 'layout'> {
    return this.#context;
  }

  get accepted(): number {
    return this.#accepted.size;
  }

  async start(): Promise<void> {
    await this.#start(this.hosts);
    await joinOrderers(
      this.#channel.name,
      readFileSync(this.#context.folder.genesisBlock(this.#channel.name)),
      this.#context,
    );
    await (this.#channel.consensus === 'kafka' ? awaitKafka(this.#context) : this.leader());
  }

  async close(): Promise<void> {
    await this.#context.connections.close();
    await downNetwork(this.#context.folder);
  }

  /** Waits until exactly one orderer leads. */
  leader(): Promise<string> {
    return this.#eventually('the leader', () => consensusLeader(this.#context.layout, this.#channel.name));
  }

  /** The changes of leader that each orderer has seen since its start. */
  leaderChanges(): Promise<readonly number[]> {
    return Promise.all(
      this.#orderers.map(
        async ({ orderer }) => (await raftMetric(orderer, 'leader_changes', this.#channel.name)) ?? Number.NaN,
      ),
    );
  }

  /** Applies a fault to an orderer until `meanwhile` resolves, and waits until it responds again. `restart` stops it gracefully. */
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

  /** Waits until all orderers reach the highest of their current heights. @returns that height */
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

  /** Waits until further transactions are accepted, and then until this orderer delivers all that were accepted so far. */
  async inBlocksOf(host: string): Promise<void> {
    const before = this.accepted;
    await this.#eventually('Broadcast', async () => {
      if (this.accepted === before) {
        throw new Error('no transaction is accepted');
      }
    });
    const seen = this.#seen;
    const awaited = this.#accepted.difference(seen.txIds);
    const source = this.#orderers[this.hosts.indexOf(host)] as NetworkOrderer;
    await this.#eventually(`the ledger of ${host}`, async () => {
      for await (const block of this.#blocks(source, { from: seen.blocks }, AbortSignal.timeout(PATIENCE_MS))) {
        for (const { channelHeader } of block.envelopes) {
          seen.txIds.add(channelHeader.txId);
          awaited.delete(channelHeader.txId);
        }
        seen.blocks = block.number + 1;
        if (awaited.size === 0) {
          return;
        }
      }
      throw new Error(`${awaited.size} accepted transactions are in no block`);
    });
  }

  /** Updates the configuration, and waits for its block. */
  async setMaxMessageCount(count: number): Promise<void> {
    const change = valueChange(['Orderer'], 'BatchSize', (bytes) => {
      const size = ordererProtos.BatchSize.deserializeBinary(bytes);
      const isSet = size.getMaxMessageCount() === count;
      size.setMaxMessageCount(count);
      return isSet ? null : size.serializeBinary();
    });
    await updateOrdering(this.#channel.name, change, this.#context);
  }

  /** Sends to all orderers until `during` resolves. With BFT, a transaction counts as accepted when a quorum has accepted it. */
  async underLoad<T>({ inFlight, pauseMs }: Load, during: () => Promise<T>): Promise<T> {
    const stop = new AbortController();
    const { signal } = stop;
    const send = async ({ organization, orderer }: NetworkOrderer): Promise<void> => {
      const { connections } = this.#context;
      const isBft = this.#channel.consensus === 'bft';
      const stream = isBft ? connections.broadcaster : connections.broadcasterOf(organization, orderer);
      while (!signal.aborted) {
        const proposal = createProposal({ channelId: this.#channel.name, chaincode: 'none', args: [] }, this.#user);
        try {
          await stream.send(await assembleTransaction(proposal, RESULT, this.#user), AbortSignal.any([signal]));
          this.#accepted.add(proposal.txId);
        } catch {
          // Retry, because an orderer promises nothing without SUCCESS.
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
    // A duplicate may follow the last transaction, so also wait until no block has arrived for a second.
    while (Date.now() - grownAt < (missing().length > 0 ? PATIENCE_MS : 1000)) {
      const height = await this.caughtUp();
      for (const { orderer, digest } of height > blocks ? ledgers : []) {
        await this.#eventually('a connection', () => this.#client(orderer).ready(PATIENCE_MS));
        for await (const block of this.#blocks(orderer, { from: blocks, to: height - 1 })) {
          digest.update(block.hash).update(block.computedDataHash);
          for (const { channelHeader } of orderer === this.#orderers[0] ? block.envelopes : []) {
            // Configuration transactions have no ID.
            duplicates += Number(channelHeader.txId !== '' && ordered.has(channelHeader.txId));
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
    return deliverBlocks({ channelId: this.#channel.name, bestEffort: true, ...seek, ...source });
  }

  #heights(): Promise<number[]> {
    return Promise.all(
      this.#orderers.map(async ({ organization, orderer }) => {
        return (
          await ordererChannel(this.#context.connections.participation(organization, orderer), this.#channel.name)
        ).height;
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
