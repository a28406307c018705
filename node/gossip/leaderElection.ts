import { type Clock, sleep } from '#base/clock.ts';
import type { ContentOf, PkiId } from './message/gossipMessage.ts';

export interface ElectionOptions {
  /** The longest time to wait for members at the start. */
  readonly startupGraceMs: number;
  readonly membershipSampleMs: number;
  /** A leader that is silent for this long is replaced. */
  readonly leaderAliveMs: number;
  /** How long to wait for other candidates. */
  readonly electionMs: number;
}

export interface ElectionModules {
  readonly clock: Clock;
  readonly self: PkiId;
  /** The other peers of this peer's organisation in the channel. */
  readonly peers: () => readonly PkiId[];
  /** Must not reject. */
  readonly publish: (message: ContentOf<'leadership'>) => Promise<void>;
  readonly onChange: (leads: boolean) => void;
}

/** A leader that has resigned stays out of elections for this multiple of `leaderAliveMs`. */
const YIELDS_FOR = 6;

/**
 * Elects the peer that pulls a channel's blocks from the orderers for its organisation (Fabric, gossip/election). Without a leader, peers
 * propose themselves, and the lowest PKI-ID wins. If two peers lead, as after a partition, the peer with the higher ID resigns.
 */
export class LeaderElection {
  readonly #options: ElectionOptions;
  readonly #modules: ElectionModules;
  readonly #incarnation: bigint;
  readonly #ending = new AbortController();
  readonly #proposals = new Set<PkiId>();
  #sequence = 0n;
  #leads = false;
  #leaderExists = false;
  #yieldsUntil = 0;
  #interrupt: AbortController | null = null;

  constructor(options: ElectionOptions, modules: ElectionModules) {
    this.#options = options;
    this.#modules = modules;
    this.#incarnation = BigInt(modules.clock.now()) * 1_000_000n;
  }

  get leads(): boolean {
    return this.#leads;
  }

  /** Runs until `stop`. */
  async run(): Promise<void> {
    const { signal } = this.#ending;
    await this.#settle();
    while (!signal.aborted) {
      if (!this.#leaderExists) {
        await this.#elect();
      }
      if (this.#leaderExists) {
        this.#yieldsUntil = 0;
      }
      if (signal.aborted) {
        return;
      }
      if (this.#leads) {
        await this.#tell(true);
        // Answer a rival leader soon, but pause first, so that two leaders do not flood each other with declarations.
        const quietMs = this.#options.leaderAliveMs / 10;
        await sleep(quietMs, signal, this.#modules.clock);
        await this.#wait(this.#options.leaderAliveMs / 2 - quietMs);
      } else {
        this.#proposals.clear();
        this.#leaderExists = false;
        await sleep(this.#options.leaderAliveMs, signal, this.#modules.clock);
      }
    }
  }

  stop(): void {
    this.#ending.abort();
  }

  /** Resigns because this peer receives no blocks. It stays out of elections until another peer leads or some time has passed. */
  yield(): void {
    if (this.#leads) {
      this.#yieldsUntil = this.#modules.clock.now() + YIELDS_FOR * this.#options.leaderAliveMs;
      this.#change(false);
      this.#leaderExists = false;
    }
  }

  /** @param message from a peer of the same organisation, and newer than that peer's previous message */
  heard({ pkiId, isDeclaration }: ContentOf<'leadership'>): void {
    if (!this.#modules.peers().includes(pkiId)) {
      return;
    }
    if (!isDeclaration) {
      this.#proposals.add(pkiId);
      return;
    }
    this.#leaderExists = true;
    this.#interrupt?.abort();
    if (this.#leads && pkiId < this.#modules.self) {
      this.#change(false);
    }
  }

  get #yields(): boolean {
    return this.#modules.clock.now() < this.#yieldsUntil;
  }

  /** Waits until no more members appear. */
  async #settle(): Promise<void> {
    const { clock, peers } = this.#modules;
    const end = clock.now() + this.#options.startupGraceMs;
    for (let before = peers().length; !this.#ending.signal.aborted; ) {
      await sleep(this.#options.membershipSampleMs, this.#ending.signal, clock);
      const now = peers().length;
      if (now === before || clock.now() > end || this.#leaderExists) {
        return;
      }
      before = now;
    }
  }

  async #elect(): Promise<void> {
    if (this.#yields) {
      return;
    }
    await this.#tell(false);
    await this.#wait(this.#options.electionMs);
    const isBest = Array.from(this.#proposals).every((pkiId) => pkiId > this.#modules.self);
    if (!this.#leaderExists && !this.#yields && isBest && !this.#ending.signal.aborted) {
      this.#change(true);
      this.#leaderExists = true;
    }
  }

  /** Waits for `ms`, or until another peer declares itself leader. */
  async #wait(ms: number): Promise<void> {
    const interrupt = new AbortController();
    this.#interrupt = interrupt;
    await sleep(ms, AbortSignal.any([interrupt.signal, this.#ending.signal]), this.#modules.clock);
    this.#interrupt = null;
  }

  #change(leads: boolean): void {
    this.#leads = leads;
    this.#modules.onChange(leads);
  }

  #tell(isDeclaration: boolean): Promise<void> {
    const timestamp = { incarnation: this.#incarnation, sequence: ++this.#sequence };
    return this.#modules.publish({ kind: 'leadership', pkiId: this.#modules.self, timestamp, isDeclaration });
  }
}
