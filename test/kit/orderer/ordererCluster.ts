import { join } from 'node:path';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { temporaryFolder } from '../temporaryFolder.ts';
import { until } from '../until.ts';
import { ClusterNode, type NodeSetup } from './clusterNode.ts';
import { broadcast } from './openOrderer.ts';
import { OrdererNetwork, type TestChannelOptions } from './ordererNetwork.ts';

export interface ClusterSetup extends NodeSetup {
  readonly size: number;
  readonly network?: OrdererNetwork;
  /** The settings of `mychannel`, for its genesis block and for each update. */
  readonly channel?: TestChannelOptions;
}

/** Several orderers in one process, which reach each other over TLS on 127.0.0.1. Their channel is `mychannel`. */
export class OrdererCluster implements AsyncDisposable {
  readonly network: OrdererNetwork;
  readonly nodes: ClusterNode[] = [];
  readonly #setup: ClusterSetup;
  readonly #folder = temporaryFolder();

  private constructor(setup: ClusterSetup) {
    this.#setup = setup;
    this.network = setup.network ?? new OrdererNetwork();
  }

  /** Starts orderers without a channel. */
  static async start(setup: ClusterSetup): Promise<OrdererCluster> {
    const cluster = new OrdererCluster(setup);
    while (cluster.nodes.length < setup.size) {
      await cluster.add();
    }
    return cluster;
  }

  node(index: number): ClusterNode {
    return this.nodes[index] as ClusterNode;
  }

  /** Starts one more orderer, without a channel. */
  async add(): Promise<ClusterNode> {
    const name = `orderer${this.nodes.length}`;
    const node = await ClusterNode.create(name, join(this.#folder.path, name), this.network, this.#setup);
    this.nodes.push(node);
    await node.start();
    return node;
  }

  /** A genesis block with these consenters, and with all nodes as endpoints. */
  genesis(options: TestChannelOptions = {}, members: readonly ClusterNode[] = this.nodes): BlockView {
    return this.network.genesis(
      this.#channel(options),
      members.map(({ consenter }) => consenter),
    );
  }

  /** Joins the consenters of a new channel to it. @returns its genesis block */
  async joinAll(options: TestChannelOptions = {}, members: readonly ClusterNode[] = this.nodes): Promise<BlockView> {
    const genesis = this.genesis(options, members);
    await Promise.all(members.map(({ orderer }) => orderer.registrar.join(options.channelId ?? 'mychannel', genesis)));
    return genesis;
  }

  /**
   * Updates the channel to these consenters, through the first of them by default. Retries while the update is refused as
   * unavailable, or because the consenter has not heard of enough active nodes yet.
   * @returns the configuration block, once that node has it
   */
  async reconfigure(
    members: readonly ClusterNode[],
    options: TestChannelOptions = {},
    through = members[0] as ClusterNode,
  ): Promise<BlockView> {
    const { bundle } = through.chain;
    const consenters = members.map(({ consenter }) => consenter);
    // In maintenance mode, only the ordering organisations may write.
    const creator = bundle.orderer?.maintenance === true ? this.network.ordererOrg.client : this.network.org1.client;
    await accepted(through, await this.network.update(bundle, this.#channel(options), { consenters, creator }));
    await until(() => through.chain.bundle.sequence > bundle.sequence);
    const last = (await through.chain.block(through.chain.height - 1)) as BlockView;
    return (await through.chain.block(last.lastConfig as number)) as BlockView;
  }

  /**
   * Broadcasts new transactions, and retries each while it is refused as unavailable. With BFT, the other running consenters get them too.
   * @returns their IDs, once all are accepted
   */
  async send(through: ClusterNode, count: number): Promise<string[]> {
    const envelopes = Array.from({ length: count }, () => this.network.transaction());
    for (const envelope of envelopes) {
      await accepted(through, envelope);
      await Promise.all(this.#fellowsOf(through).map(({ orderer }) => broadcast(orderer, [envelope])));
    }
    return envelopes.map((envelope) => EnvelopeView.fromBytes(envelope).channelHeader.txId);
  }

  async close(): Promise<void> {
    await Promise.all(this.nodes.map((node) => node.close()));
    this.#folder.remove();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #fellowsOf(node: ClusterNode): ClusterNode[] {
    const isBft = node.chain.bundle.orderer?.consensusType === 'BFT';
    return this.nodes.filter((one) => isBft && one !== node && one.isRunning && !one.isCut);
  }

  #channel(options: TestChannelOptions): TestChannelOptions {
    const endpoints = this.nodes.map(({ address }) => address);
    return { tickInterval: '20ms', endpoints, ...this.#setup.channel, ...options };
  }
}

function accepted(node: ClusterNode, envelope: Uint8Array): Promise<void> {
  return until(async () => {
    const [{ status, info } = { status: 'no answer', info: '' }] = await broadcast(node.orderer, [envelope]);
    if (status !== 'SUCCESS' && status !== 'SERVICE_UNAVAILABLE' && !info.includes('quorum loss')) {
      throw new Error(`${node.name} answered ${status}: ${info}`);
    }
    return status === 'SUCCESS';
  });
}
