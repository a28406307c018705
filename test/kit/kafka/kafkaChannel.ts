import type { OpenPartition } from '#node/orderer/consensus/kafka/partition.ts';
import type { OrdererModules } from '#node/orderer/orderer.ts';
import type { ClusterNode } from '../orderer/clusterNode.ts';
import { allBlocks, orderedUpTo, txIdsOf } from '../orderer/openOrderer.ts';
import { OrdererCluster } from '../orderer/ordererCluster.ts';
import { OrdererNetwork, type TestChannelOptions } from '../orderer/ordererNetwork.ts';
import { until } from '../until.ts';
import { unreachable } from './memoryKafka.ts';

export interface KafkaChannelSetup {
  readonly size: number;
  readonly partitions: (node: ClusterNode) => OpenPartition;
  readonly channel?: TestChannelOptions;
  readonly retryMs?: number;
  readonly modules?: (node: ClusterNode) => Partial<OrdererModules>;
}

let network: OrdererNetwork | undefined;

/** Orderers in one process whose channel `mychannel` is on Kafka. */
export class KafkaChannel implements AsyncDisposable {
  readonly cluster: OrdererCluster;
  /** `Kafka.AdoptTopicIDs` of each orderer, from its next start on. */
  readonly adopted: string[];

  private constructor(cluster: OrdererCluster, adopted: string[]) {
    this.cluster = cluster;
    this.adopted = adopted;
  }

  /** Starts the orderers, without joining them. */
  static async start({ size, partitions, channel, retryMs = 40, modules }: KafkaChannelSetup): Promise<KafkaChannel> {
    const adopted: string[] = [];
    network ??= new OrdererNetwork();
    const cluster = await OrdererCluster.start({
      size,
      network,
      channel: { kafkaBrokers: ['kafka.invalid:9092'], ...channel },
      options: {
        retryMs,
        get adoptedTopicIds() {
          return [...adopted];
        },
      },
      modules: (node) => ({ openPartition: cuttable(node, partitions(node)), ...modules?.(node) }),
    });
    return new KafkaChannel(cluster, adopted);
  }

  /** Starts and joins the orderers, and waits until each accepts messages. */
  static async joined(setup: KafkaChannelSetup): Promise<KafkaChannel> {
    const channel = await KafkaChannel.start(setup);
    await channel.cluster.joinAll();
    await Promise.all(channel.cluster.nodes.map(isReady));
    return channel;
  }

  /**
   * Sends one more transaction, and waits until these orderers have it.
   * @returns the IDs of the transactions before it
   * @throws if their chains differ
   */
  async agreed(nodes: readonly ClusterNode[] = this.cluster.nodes): Promise<string[]> {
    const [first] = nodes as [ClusterNode];
    const [last] = (await this.cluster.send(first, 1)) as [string];
    await Promise.all(nodes.map(({ orderer }) => orderedUpTo(orderer, last)));
    const blocks = await allBlocks(first.orderer);
    const tip = blocks.find((block) => txIdsOf([block]).includes(last)) as (typeof blocks)[number];
    for (const node of nodes) {
      if (Buffer.compare((await node.chain.block(tip.number))?.hash ?? Buffer.alloc(0), tip.hash) !== 0) {
        throw new Error(`${node.name} and ${first.name} have different blocks ${tip.number}`);
      }
    }
    const ids = txIdsOf(blocks);
    return ids.slice(0, ids.indexOf(last));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.cluster.close();
  }
}

/** An orderer that is cut off does not reach Kafka either. */
export function cuttable(node: ClusterNode, open: OpenPartition): OpenPartition {
  const linked = async <T>(call: () => Promise<T>): Promise<T> => {
    const result = node.isCut ? null : { value: await call() };
    if (result === null || node.isCut) {
      throw unreachable();
    }
    return result.value;
  };
  return async (address) => {
    const partition = await open(address);
    return {
      describe: (create) => linked(() => partition.describe(create)),
      produce: (values) => linked(() => partition.produce(values)),
      fetch: (offset) => linked(() => partition.fetch(offset)),
      close: () => partition.close(),
    };
  };
}

export function isReady(node: ClusterNode): Promise<void> {
  return until(() =>
    node.chain.consenter.waitReady().then(
      () => true,
      () => false,
    ),
  );
}

export function failsWith(node: ClusterNode, words: string): Promise<void> {
  return until(() => node.chain.failure?.includes(words) === true);
}

export async function restart(node: ClusterNode): Promise<void> {
  await node.stop();
  await node.start();
}
