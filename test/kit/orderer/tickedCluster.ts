import { setTimeout as delay } from 'node:timers/promises';
import type { OrdererOptions } from '#node/orderer/orderer.ts';
import { VirtualClock } from '../gossip/virtualClock.ts';
import { chainLines } from './chainLines.ts';
import type { ClusterNode } from './clusterNode.ts';
import { allBlocks, txIdsOf } from './openOrderer.ts';
import { OrdererCluster } from './ordererCluster.ts';
import { OrdererNetwork, type TestChannelOptions } from './ordererNetwork.ts';

const TICK_MS = 20;
const POLL_MS = 3;
/**
 * A leader steps down after ten ticks without a response, and responses take real time. It therefore ticks only once per this many polls.
 */
const LEADER_POLLS = 15;
/**
 * After this many polls, all clocks advance. This ends a wait during which a leader has stepped down, because its followers vote again
 * only when their own clocks advance.
 */
const STALLED_POLLS = 2000;

/**
 * A cluster with real sockets and files, in which each orderer has a virtual clock. Time passes only for the orderers that a test names,
 * so the test decides who campaigns, and a slow machine causes no election.
 */
export class TickedCluster implements AsyncDisposable {
  readonly cluster: OrdererCluster;
  /** The Raft log messages of all orderers. */
  readonly log: readonly string[];
  readonly #clocks: Map<ClusterNode, VirtualClock>;

  private constructor(cluster: OrdererCluster, clocks: Map<ClusterNode, VirtualClock>, log: readonly string[]) {
    this.cluster = cluster;
    this.#clocks = clocks;
    this.log = log;
  }

  /** Starts orderers without a channel. Each message is a block, unless `channel` says otherwise. */
  static async start(
    size: number,
    channel: TestChannelOptions = {},
    options: Partial<OrdererOptions> = {},
    network = new OrdererNetwork(),
  ): Promise<TickedCluster> {
    const clocks = new Map<ClusterNode, VirtualClock>();
    const log: string[] = [];
    const raftLog = chainLines(log);
    const cluster = await OrdererCluster.start({
      size,
      network,
      options,
      channel: { tickInterval: `${TICK_MS}ms`, maxMessageCount: 1, ...channel },
      modules: (node) => {
        const timers = new VirtualClock();
        clocks.set(node, timers);
        return { timers, raftLog };
      },
    });
    return new TickedCluster(cluster, clocks, log);
  }

  /** Lets time pass for these orderers until the condition holds. */
  async tick(nodes: readonly ClusterNode[], condition: () => boolean | Promise<boolean>): Promise<void> {
    for (let polls = 0; !(await condition()); polls++) {
      for (const node of polls < STALLED_POLLS ? nodes : this.cluster.nodes) {
        if (polls % LEADER_POLLS === 0 || (await raftMetric(node, 'is_leader')) !== 1) {
          await this.#clocks.get(node)?.run(TICK_MS);
        }
      }
      await delay(POLL_MS);
    }
  }

  /** Advances an orderer's clock by this many ticks at once. The orderer must not be waiting for a response. */
  async skip(node: ClusterNode, ticks: number): Promise<void> {
    await this.#clocks.get(node)?.run(ticks * TICK_MS);
  }

  /** Advances these orderers' clocks until the promise settles. */
  async during<T>(nodes: readonly ClusterNode[], running: Promise<T>): Promise<T> {
    let hasEnded = false;
    const ended = (): boolean => (hasEnded = true);
    running.then(ended, ended);
    await this.tick(nodes, () => hasEnded);
    return running;
  }

  /** Lets time pass for one orderer until it leads and all these orderers know that they are active. */
  async elect(leader: ClusterNode, active: readonly ClusterNode[] = this.cluster.nodes): Promise<void> {
    await this.tick([leader], async () => {
      const counts = await Promise.all(active.map((node) => raftMetric(node, 'active_nodes')));
      return (await raftMetric(leader, 'is_leader')) === 1 && counts.every((count) => count === active.length);
    });
  }

  /** Lets time pass for the leader until these orderers have the transactions. @returns all IDs in the ledger of each */
  async ordered(leader: ClusterNode, nodes: readonly ClusterNode[], ids: readonly string[]): Promise<string[][]> {
    let found: string[][] = [];
    await this.tick([leader], async () => {
      found = await Promise.all(nodes.map(async ({ orderer }) => txIdsOf(await allBlocks(orderer))));
      return found.every((ledger) => ids.every((id) => ledger.includes(id)));
    });
    return found;
  }

  kill(node: ClusterNode): Promise<void> {
    return this.during([node], node.kill());
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { nodes } = this.cluster;
    // Cut all nodes off first, because a leader that still hears its followers would wait for a successor before it stops.
    nodes.forEach((node) => node.cut());
    await Promise.all(nodes.map((node) => this.skip(node, 20)));
    await this.during(nodes, this.cluster.close());
  }
}

/** The value of `consensus_etcdraft_NAME`. */
export async function raftMetric({ registry }: ClusterNode, name: string): Promise<number | undefined> {
  return (await registry.getSingleMetric(`consensus_etcdraft_${name}`)?.get())?.values[0]?.value;
}
