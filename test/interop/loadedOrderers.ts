import { setTimeout as delay } from 'node:timers/promises';
import { hex } from '#base/bytes.ts';
import { NetworkConnections } from '#localnet/connections.ts';
import type { ConsenterProfile } from '#localnet/genesis/channelProfile.ts';
import { type ConfigChange, endpointChange } from '#localnet/growth/ordererConfig.ts';
import { signedUpdate } from '#localnet/growth/signedUpdate.ts';
import type { OrdererLayout } from '#localnet/layout.ts';
import { consenterProfile } from '#localnet/orderers.ts';
import { HOST } from '#localnet/ports.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import { joinOrderer, type OrdererChannel, ordererChannel } from '#fabric/client/participation.ts';
import { createProposal } from '#fabric/client/proposal.ts';
import { assembleTransaction } from '#fabric/client/transaction.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { deliverBlocks } from '#fabric/client/deliverClient.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import { lastConfigOf } from '#node/orderer/blockWriter.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { chainInfo, reaches } from './channel.ts';
import { CHANNEL } from './interopLayout.ts';
import type { InteropNetwork } from './interopNetwork.ts';
import { until } from './until.ts';

/** Gives an envelope about the size of a transaction with two endorsements. */
const RESULT = { payload: new Uint8Array(2000), endorsements: [] };
const RESEND_MS = 5000;

interface Load {
  /** Whether a transaction goes to one consenter or to all. */
  readonly receivers: 'one' | 'all';
  /** The pause between two transactions that are sent to an orderer. */
  readonly pauseMs: number;
}

/** Drives the orderers of a network, Go's or FTL's, by their host names. Each orderer is under continuous load. */
export abstract class LoadedOrderers implements AsyncDisposable {
  /** IDs of the transactions that each orderer has answered with SUCCESS. */
  readonly accepted = new Map<string, string[]>();
  /** The channel's consenters. The test changes the list with the configuration. */
  members: readonly string[];
  protected readonly network: InteropNetwork;
  readonly #connections: NetworkConnections;
  readonly #user: Signer;
  readonly #stopping = new AbortController();
  readonly #senders: readonly Promise<void>[];
  readonly #ledgers = new Map<string, BlockView[]>();
  #isPaused = false;

  constructor(network: InteropNetwork, members: readonly string[], { receivers, pauseMs }: Load) {
    this.members = members;
    this.network = network;
    this.#connections = new NetworkConnections(network, { connect });
    this.#user = this.#connections.signer(network.organization('Org1'), 'User1');
    const hosts = network.ordering.orderers.map(({ host }) => host);
    hosts.forEach((host) => this.accepted.set(host, []));
    this.#senders = (receivers === 'all' ? [hosts] : hosts.map((host) => [host])).map((some) =>
      this.#send(some, pauseMs),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stopLoad();
    await this.#connections.close();
  }

  async stopLoad(): Promise<void> {
    this.#stopping.abort();
    await Promise.all(this.#senders);
  }

  /** Unlike after `stopLoad`, the test can still submit its own transactions. */
  pauseLoad(): void {
    this.#isPaused = true;
  }

  /** On a busy machine, an orderer that starts or onboards under load falls further behind than it catches up. */
  async withoutLoad(during: () => Promise<void>): Promise<void> {
    const wasPaused = this.#isPaused;
    this.#isPaused = true;
    try {
      await during();
    } finally {
      this.#isPaused = wasPaused;
    }
  }

  address(host: string): string {
    return `${HOST}:${this.layout(host).port}`;
  }

  consenter(host: string, port = this.layout(host).port): ConsenterProfile {
    const { folder, ordering: organization } = this.network;
    return { ...consenterProfile(folder, { organization, orderer: this.layout(host) }), port };
  }

  join(host: string, block: Uint8Array): Promise<void> {
    return joinOrderer(this.#connections.participation(this.network.ordering, this.layout(host)), block);
  }

  channel(host: string): Promise<OrdererChannel> {
    return ordererChannel(this.#connections.participation(this.network.ordering, this.layout(host)), CHANNEL);
  }

  /** Waits until the orderer has that many more blocks. */
  async grows(host: string, blocks: number): Promise<void> {
    const goal = (await this.channel(host)).height + blocks;
    await until(`${host} has ${goal} blocks`, async () => (await this.channel(host)).height >= goal);
  }

  /** Waits until each member has accepted `count` more transactions, and these are in blocks. */
  async ordersForAll(count: number): Promise<void> {
    const before = this.members.map((host) => [host, this.accepted.get(host)?.length ?? 0] as const);
    for (const [host, length] of before) {
      await until(`${count} transactions that ${host} accepted are in its blocks`, async () => {
        const ordered = new Set(await this.ordered(host));
        return (this.accepted.get(host) ?? []).slice(length).filter((txId) => ordered.has(txId)).length >= count;
      });
    }
  }

  /** IDs of the transactions in an orderer's ledger. */
  async ordered(host: string): Promise<readonly string[]> {
    const blocks = await this.ledger(host);
    return blocks.flatMap(({ envelopes }) => envelopes.map(({ channelHeader }) => channelHeader.txId));
  }

  /** All blocks that an orderer has now. */
  async ledger(host: string): Promise<readonly BlockView[]> {
    const blocks = this.#ledgers.get(host) ?? [];
    this.#ledgers.set(host, blocks);
    const client = this.#connections.orderer(this.network.ordering, this.layout(host));
    // In maintenance mode, only the ordering organisations may read.
    const signer = this.#connections.signer(this.network.ordering, 'Admin');
    await until(`${host} delivers its blocks`, async () => {
      const { height } = await this.channel(host);
      const seek = { channelId: CHANNEL, from: blocks.length, to: height - 1, bestEffort: true };
      for await (const block of height > blocks.length
        ? deliverBlocks({ ...seek, client, service: 'orderer', signer })
        : []) {
        blocks.push(block);
      }
      return true;
    });
    return blocks;
  }

  /**
   * Waits until these orderers reach the highest of their current heights, and compares their blocks, except for the signatures.
   * @throws Error if headers, data, the consenters' metadata or the numbers of the configuration blocks differ
   */
  async compareLedgers(hosts = this.members): Promise<void> {
    const height = Math.max(...(await Promise.all(hosts.map(async (host) => (await this.channel(host)).height))));
    const first: string[] = [];
    for (const host of hosts) {
      await until(`${host} has ${height} blocks`, async () => (await this.channel(host)).height >= height);
      for (const block of (await this.ledger(host)).slice(0, height)) {
        const parts = [block.hash, block.computedDataHash, ...this.consensusMetadata(block)];
        const content = `${parts.map(hex).join(' ')} ${lastConfigOf(block)}`;
        if ((first[block.number] ??= content) !== content) {
          throw new Error(
            `block ${block.number} of ${host} is ${content}, but that of ${hosts[0]} is ${first[block.number]}`,
          );
        }
      }
    }
  }

  /** Waits until the peers have the blocks that this orderer has now. @throws Error if the hash of a peer's newest block differs */
  async comparePeers(host: string, peers: readonly string[]): Promise<void> {
    for (const peer of peers) {
      await reaches(this.network.peerOf(peer), (await this.channel(host)).height);
      const { height, currentBlockHash } = await chainInfo(this.network.peerOf(peer));
      await until(`${host} has ${height} blocks`, async () => (await this.channel(host)).height >= height);
      if (Buffer.from((await this.ledger(host))[height - 1]?.hash ?? []).toString('base64') !== currentBlockHash) {
        throw new Error(`block ${height - 1} of ${peer} differs from that of ${host}`);
      }
    }
  }

  /** Returns a change that makes these orderers the only endpoints for peers. */
  endpoints(hosts: readonly string[]): ConfigChange {
    const { mspId, orderers } = this.network.ordering;
    const changes = orderers.map(({ host }) => endpointChange(mspId, this.address(host), hosts.includes(host)));
    return (config) => {
      const next = changes.reduce((current, change) => change(current) ?? current, config);
      return next === config ? null : next;
    };
  }

  async configBlock(host: string): Promise<BlockView> {
    const blocks = await this.ledger(host);
    return blocks[lastConfigOf(blocks.at(-1) as BlockView)] as BlockView;
  }

  /** Sends an update to this orderer until its ledger has the change. Updates are refused or lost during elections. */
  async update(host: string, change: ConfigChange): Promise<void> {
    const { ordering, layout } = this.network;
    const connections = this.#connections;
    let sendAt = 0;
    await until(`${host} has the configuration update`, async () => {
      const { config } = ChannelBundle.fromBlock(await this.configBlock(host));
      const next = change(config);
      if (next !== null && performance.now() >= sendAt) {
        const envelope = await signedUpdate(CHANNEL, [config, next], connections.signer(ordering, 'Admin'), {
          layout,
          connections,
        });
        await connections.broadcasterOf(ordering, this.layout(host)).send(envelope);
        sendAt = performance.now() + RESEND_MS;
      }
      return next === null;
    });
  }

  /** Sends one new transaction to these orderers. Resolves with its ID when one has accepted it. */
  async submit(hosts: readonly string[]): Promise<string> {
    const proposal = createProposal({ channelId: CHANNEL, chaincode: 'none', args: [] }, this.#user);
    const envelope = await assembleTransaction(proposal, RESULT, this.#user);
    await Promise.any(
      hosts.map(async (host) => {
        const stream = this.#connections.broadcasterOf(this.network.ordering, this.layout(host));
        await stream.send(envelope, this.#stopping.signal);
        this.accepted.get(host)?.push(proposal.txId);
      }),
    );
    return proposal.txId;
  }

  /** Returns the metadata that must be equal in all orderers' copies of a block, besides its header and data. */
  protected abstract consensusMetadata(block: BlockView): readonly Uint8Array[];

  async #send(hosts: readonly string[], pauseMs: number): Promise<void> {
    while (!this.#stopping.signal.aborted) {
      const members = hosts.filter((host) => this.members.includes(host));
      if (!this.#isPaused && members.length > 0) {
        // Ignore failures, because an orderer promises nothing without SUCCESS.
        await this.submit(members).catch(() => {});
      }
      await delay(pauseMs);
    }
  }

  protected layout(host: string): OrdererLayout {
    return this.network.ordering.orderers.find((one) => one.host === host) as OrdererLayout;
  }
}
