import type { GossipSettings } from '#node/settings/gossipSettings.ts';
import { GO_SETTINGS } from './goSettings.ts';
import { MemoryLinks } from './memoryLinks.ts';
import { SeededRandom } from './seededRandom.ts';
import { SimulatedPeer } from './simulatedPeer.ts';
import { TestChain, testBundle } from './testChain.ts';
import { testIdentity, type TestTrust, testTrust } from './testIdentities.ts';
import { TestOrderer } from './testOrderer.ts';
import { VirtualClock } from './virtualClock.ts';

export const CHANNEL = 'mychannel';

export interface SimulationOptions {
  /** Number of peers of each organisation, `Org1`, `Org2` … */
  readonly peers: readonly number[];
  readonly seed?: number;
  readonly settings?: Partial<GossipSettings>;
  /** Further settings of single peers, by address, such as `peer1.Org1:7051`. */
  readonly settingsOf?: Readonly<Record<string, Partial<GossipSettings>>>;
}

/** Simulates the peers of several organisations in one channel, in one process and with a virtual clock. */
export class Simulation {
  readonly clock = new VirtualClock();
  readonly random: SeededRandom;
  readonly links: MemoryLinks;
  readonly trust: TestTrust;
  readonly orderer = new TestOrderer(CHANNEL);
  readonly peers: readonly SimulatedPeer[];

  constructor({ peers, seed = 1, settings = {}, settingsOf = {} }: SimulationOptions) {
    this.random = new SeededRandom(seed);
    this.links = new MemoryLinks(this.clock, this.random);
    const names = peers.map((_, index) => `Org${index + 1}`);
    this.trust = testTrust(names, { [CHANNEL]: names });
    const bundle = testBundle(Object.fromEntries(names.map((name) => [name, [{ host: `peer0.${name}`, port: 7051 }]])));
    this.peers = peers.flatMap((count, index) =>
      Array.from({ length: count }, (_, number) => {
        const name = names[index] as string;
        const address = `peer${number}.${name}:7051`;
        const options: GossipSettings = {
          ...GO_SETTINGS,
          bootstrap: [`peer0.${name}:7051`],
          ...settings,
          endpoint: address,
          externalEndpoint: settings.externalEndpoint ?? address,
          ...settingsOf[address],
        };
        const chain = new TestChain(this.orderer.blocks[0]!, CHANNEL, bundle, this.clock);
        return new SimulatedPeer(testIdentity(name, `peer${number}`), options, chain, this);
      }),
    );
  }

  /** Starts all peers, and lets them find each other and elect their leaders. */
  static async start(options: SimulationOptions, settleMs = 40_000): Promise<Simulation> {
    const simulation = new Simulation(options);
    await Promise.all(simulation.peers.map((peer) => peer.start()));
    await simulation.clock.run(settleMs);
    return simulation;
  }

  /** Returns the peers of one organisation. */
  of(mspId: string): readonly SimulatedPeer[] {
    return this.peers.filter(({ identity }) => identity.mspId === mspId);
  }

  get running(): readonly SimulatedPeer[] {
    return this.peers.filter(({ isRunning }) => isRunning);
  }

  /** Orders blocks at regular intervals. */
  async order(count: number, everyMs = 1000): Promise<void> {
    for (let number = 0; number < count; number++) {
      this.orderer.order();
      await this.clock.run(everyMs);
    }
  }

  /** Whether all running peers have all blocks. */
  get isComplete(): boolean {
    return this.running.every(({ chain }) => chain.height === this.orderer.height);
  }

  stop(): void {
    for (const peer of this.running) {
      peer.stop();
    }
  }
}
