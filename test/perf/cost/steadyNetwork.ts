import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import { tapeConfig, tapePolicy } from '#localnet/tapeConfig.ts';
import { GoTools } from '../../interop/goTools.ts';
import { type ServingFtl, spawnServing } from '../../kit/processes/servingFtl.ts';
import { temporaryFolder } from '../../kit/temporaryFolder.ts';
import { Clients } from '../faults/clients.ts';
import { FaultNetwork } from '../faults/network.ts';
import { PEERS } from '../faults/topology.ts';

const CHECKOUT = join(import.meta.dirname, '../../..');

/** The checkouts that a benchmark compares, by the names under which it prints them. */
export const checkoutsOf = (before: string | undefined): [name: string, folder: string][] => [
  ...(before === undefined ? [] : [['before', resolve(before)] satisfies [string, string]]),
  ['this checkout', CHECKOUT],
];

/** Three Raft orderers and four peers of Go Fabric, with clients that submit transactions at an even pace. */
export class SteadyNetwork {
  /** Transactions per second. */
  rate = 0;
  readonly network: FaultNetwork;
  readonly #stack: AsyncDisposableStack;

  private constructor(network: FaultNetwork, stack: AsyncDisposableStack) {
    this.network = network;
    this.#stack = stack;
  }

  /** Starts the network from `FABRIC_BIN`. It runs until the stack is disposed. */
  static async start(stack: AsyncDisposableStack): Promise<SteadyNetwork> {
    const [go] = await GoTools.all();
    if (go === undefined) {
      throw new Error("Set FABRIC_BIN to the folder of Go Fabric's programs");
    }
    const network = await FaultNetwork.start({ go, proxiedPeers: [], couchDbPeer: null, production: null }, stack);
    const steady = new SteadyNetwork(network, stack);
    void steady.#submit(stack.use(new Clients(network.context.connections)));
    return steady;
  }

  /** Runs `ftl start` of a checkout on the nodes' logs, with a new store and further options. Resolves when it serves. */
  async follow(checkout: string, options: readonly string[]): Promise<ServingFtl> {
    const { nodes } = this.network.context.folder;
    const ftl = spawnServing(['start', '--logs', this.network.logOf('*'), '--nodes', nodes, ...options], {
      command: join(checkout, 'bin/ftl.js'),
      cwd: this.#stack.use(temporaryFolder()).path,
    });
    // A process with little CPU time would take long to stop gracefully.
    this.#stack.defer(async () => void (await ftl.end('SIGKILL')));
    await ftl.url;
    return ftl;
  }

  /** Lets Tape send transactions as fast as the network commits them. @returns the transactions per second */
  async runTape(transactions: number): Promise<number> {
    const { folder, layout } = this.network.context;
    const [channel, chaincode] = [layout.channels[0]!, layout.chaincodes[0]!];
    const [config, { policy }] = [join(folder.path, 'tape.yaml'), folder.tape(channel.name)];
    mkdirSync(dirname(policy), { recursive: true });
    writeFileSync(policy, tapePolicy(channel));
    writeFileSync(config, tapeConfig(folder, layout, channel, chaincode));
    const began = performance.now();
    await promisify(execFile)(join(this.network.options.go!.folder, 'tape'), ['-c', config, '-n', `${transactions}`], {
      cwd: folder.path,
      env: { TAPE_LOGLEVEL: 'warn' },
      maxBuffer: 64 << 20,
    });
    return (1000 * transactions) / (performance.now() - began);
  }

  async #submit(clients: Clients): Promise<void> {
    for (let count = 0; !this.#stack.disposed; count++) {
      if (this.rate > 0) {
        void clients.call(PEERS[count % PEERS.length]!, 'CreateAsset', `item${count}`);
      }
      await delay(1000 / (this.rate || 1));
    }
  }
}
