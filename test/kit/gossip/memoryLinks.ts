import type { Clock } from '#base/clock.ts';
import type { GossipLink, GossipNetwork } from '#node/gossip/connections/gossipLink.ts';
import type { Random } from '#node/gossip/random.ts';

export interface LinkConditions {
  readonly latencyMs: number;
  /** The maximum random delay that is added to the latency. */
  readonly jitterMs: number;
  /** Share of messages that get lost, 0 to 1. */
  readonly loss: number;
  /** A peer's bandwidth; null for no limit. */
  readonly bytesPerMs: number | null;
}

/** Messages that a peer may send before the other side has read them. */
const WINDOW = 64;

/** Connections between peers of one process, by address. */
export class MemoryLinks {
  conditions: LinkConditions = { latencyMs: 2, jitterMs: 3, loss: 0, bytesPerMs: null };
  /** Called for each message that is sent. */
  onSent: (envelope: Uint8Array, from: string, to: string) => void = () => {};
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #listeners = new Map<string, (link: GossipLink) => void>();
  readonly #open = new Set<{ readonly ends: readonly [string, string]; readonly close: () => void }>();
  /** The time at which each peer's link is free again. */
  readonly #busyUntil = new Map<string, number>();
  #isCut: (one: string, other: string) => boolean = () => false;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Number of open connections. */
  get size(): number {
    return this.#open.size;
  }

  /** @returns a function that stops listening */
  listen(address: string, accept: (link: GossipLink) => void): () => void {
    this.#listeners.set(address, accept);
    return () => this.#listeners.delete(address);
  }

  /** The network as a peer sees it. */
  from(address: string): GossipNetwork {
    return { connect: (endpoint) => this.#connect(address, endpoint) };
  }

  /** Closes the connections between these peers, and allows no new ones. */
  cut(isCut: (one: string, other: string) => boolean): void {
    this.#isCut = isCut;
    for (const { ends, close } of this.#open) {
      if (isCut(ends[0], ends[1]) || isCut(ends[1], ends[0])) {
        close();
      }
    }
  }

  heal(): void {
    this.#isCut = () => false;
  }

  /** Closes all connections of a peer, as the end of its process does. */
  disconnect(address: string): void {
    for (const { ends, close } of this.#open) {
      if (ends.includes(address)) {
        close();
      }
    }
  }

  async #connect(from: string, to: string): Promise<GossipLink> {
    await new Promise<void>((resolve) => this.#clock.after(2 * this.#latency(), resolve));
    const accept = this.#listeners.get(to);
    if (accept === undefined || this.#isCut(from, to) || this.#isCut(to, from)) {
      throw new Error(`${to} does not answer`);
    }
    const there = new Direction(this, from, to);
    const back = new Direction(this, to, from);
    const link = {
      ends: [from, to] as const,
      close: () => {
        this.#open.delete(link);
        there.close();
        back.close();
      },
    };
    this.#open.add(link);
    accept({
      address: from,
      certificates: null,
      messages: there,
      send: (envelope) => back.send(envelope),
      // Like the end of a gRPC call, closing still delivers the messages that were sent before.
      close: () => {
        there.close();
        back.end(link.close);
      },
    });
    return { address: to, certificates: null, messages: back, send: (one) => there.send(one), close: link.close };
  }

  /**
   * Sends a message.
   * @param earliest the arrival of the message before it
   * @returns when the sender's line is free again, and when the message arrives
   */
  transmit(
    envelope: Uint8Array,
    from: string,
    to: string,
    earliest: number,
    deliver: () => void,
  ): { readonly sentAt: number; readonly arrival: number } {
    this.onSent(envelope, from, to);
    const { loss, bytesPerMs } = this.conditions;
    const now = this.#clock.now();
    const sentAt =
      bytesPerMs === null ? now : Math.max(now, this.#busyUntil.get(from) ?? 0) + envelope.length / bytesPerMs;
    this.#busyUntil.set(from, sentAt);
    const arrival = Math.max(earliest, sentAt + this.#latency());
    if (loss === 0 || this.#random.number() >= loss) {
      this.#clock.after(arrival - now, deliver);
    }
    return { sentAt, arrival };
  }

  after(ms: number, run: () => void): void {
    this.#clock.after(ms, run);
  }

  now(): number {
    return this.#clock.now();
  }

  #latency(): number {
    return this.conditions.latencyMs + Math.round(this.#random.number() * this.conditions.jitterMs);
  }
}

/** One direction of a connection: messages arrive in order. */
class Direction implements AsyncIterable<Uint8Array> {
  readonly #links: MemoryLinks;
  readonly #from: string;
  readonly #to: string;
  readonly #arrived: Uint8Array[] = [];
  readonly #blocked: (() => void)[] = [];
  #underway = 0;
  #lastArrival = 0;
  #closed = false;
  #wake: () => void = () => {};

  constructor(links: MemoryLinks, from: string, to: string) {
    this.#links = links;
    this.#from = from;
    this.#to = to;
  }

  async send(envelope: Uint8Array): Promise<void> {
    if (this.#closed) {
      throw new Error('the connection is closed');
    }
    this.#underway++;
    const deliver = (): void => {
      if (!this.#closed) {
        this.#arrived.push(envelope);
        this.#wake();
      }
    };
    const { sentAt, arrival } = this.#links.transmit(envelope, this.#from, this.#to, this.#lastArrival, deliver);
    this.#lastArrival = arrival;
    const busyMs = sentAt - this.#links.now();
    if (busyMs > 0) {
      await new Promise<void>((resolve) => this.#links.after(busyMs, resolve));
    }
    if (this.#underway > WINDOW && !this.#closed) {
      await new Promise<void>((resolve) => this.#blocked.push(resolve));
    }
  }

  /** Closes the connection once all sent messages have arrived. */
  end(close: () => void): void {
    this.#links.after(Math.max(0, this.#lastArrival - this.#links.now()) + 1, close);
  }

  close(): void {
    this.#closed = true;
    this.#wake();
    this.#blocked.splice(0).forEach((resume) => resume());
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array, void> {
    while (!this.#closed) {
      const next = this.#arrived.shift();
      if (next === undefined) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      } else {
        this.#underway--;
        this.#blocked.shift()?.();
        yield next;
      }
    }
  }
}
