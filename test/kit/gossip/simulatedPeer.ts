import type { GossipSettings } from '#node/settings/gossipSettings.ts';
import { Gossip } from '#node/gossip/gossip.ts';
import { gossipLog } from '#node/gossip/gossipEvents.ts';
import type { KnownIdentity } from '#node/gossip/gossipCrypto.ts';
import type { InstalledChaincode } from '#node/gossip/message/gossipMessage.ts';
import type { Random } from '#node/gossip/random.ts';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import type { MemoryLinks } from './memoryLinks.ts';
import type { TestChain } from './testChain.ts';
import { TestCrypto, type TestTrust } from './testIdentities.ts';
import type { TestOrderer, TestOrdererSource } from './testOrderer.ts';
import type { VirtualClock } from './virtualClock.ts';

export interface SimulatedPeerModules {
  readonly clock: VirtualClock;
  readonly random: Random;
  readonly links: MemoryLinks;
  readonly trust: TestTrust;
  readonly orderer: TestOrderer;
}

/** A peer with the real gossip, whose ledger, keys and connections are simulated. */
export class SimulatedPeer {
  readonly identity: KnownIdentity;
  readonly address: string;
  readonly chain: TestChain;
  /** The problems that an operator would see in the log. */
  readonly problems: string[] = [];
  readonly log: string[] = [];
  readonly counts = { sent: 0, received: 0, overflowed: 0 };
  readonly settings: GossipSettings;
  tracer: Tracer = NO_TRACER;
  /** Returns the chaincodes for which this peer can endorse. */
  chaincodes = async (): Promise<readonly InstalledChaincode[]> => [{ name: 'basic', version: '1' }];
  /** The gossip service of the current run, which a restart replaces. */
  gossip!: Gossip;
  orderers!: TestOrdererSource;
  /** Whether the peer's metrics report it as the leader. */
  leads = false;
  readonly #modules: SimulatedPeerModules;
  #ending: AbortController | null = null;
  #stopListening: () => void = () => {};

  constructor(identity: KnownIdentity, settings: GossipSettings, chain: TestChain, modules: SimulatedPeerModules) {
    this.identity = identity;
    this.address = settings.endpoint;
    this.settings = settings;
    this.chain = chain;
    this.#modules = modules;
  }

  get isRunning(): boolean {
    return this.#ending !== null;
  }

  /** The other peers that this peer considers alive. */
  get others(): readonly string[] {
    return this.gossip
      .peers()
      .slice(1)
      .map(({ pkiId }) => pkiId);
  }

  async start(): Promise<void> {
    const { clock, random, links, trust, orderer } = this.#modules;
    const ending = new AbortController();
    this.#ending = ending;
    const { counts } = this;
    const write = (_: object, message: string): void => void this.log.push(message);
    this.gossip = new Gossip(this.settings, {
      crypto: new TestCrypto(this.identity, trust),
      network: links.from(this.address),
      clock,
      random,
      tracer: this.tracer,
      metrics: {
        sent: () => void counts.sent++,
        received: () => void counts.received++,
        overflowed: () => void counts.overflowed++,
        overBudget: () => {},
        evicted: () => {},
        overcommitted: () => {},
        members: () => {},
        buffered: () => {},
        leads: (_, leads) => {
          this.leads = leads;
        },
      },
      chaincodes: () => this.chaincodes(),
      privateData: { forPeer: async () => [], read: () => [] },
      onEvent: gossipLog({ named: () => ({ debug: write, info: write, warn: write, error: write }) }),
      onProblem: (what, detail) => void this.problems.push(`${what} ${JSON.stringify(detail)}`),
    });
    this.#stopListening = links.listen(this.address, (link) => void this.gossip.accept(link));
    this.orderers = orderer.source(this.chain);
    const source = this.gossip.join(this.chain, this.orderers);
    void this.chain.follow(source, ending.signal);
    await this.gossip.start();
  }

  /** Stops without notifying the other peers, as in a crash. */
  stop(): void {
    this.#ending?.abort();
    this.#ending = null;
    this.leads = false;
    this.#stopListening();
    this.gossip.stop();
    this.#modules.links.disconnect(this.address);
  }
}
