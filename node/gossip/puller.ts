import { appendTo } from '#base/getOrMake.ts';
import { Background } from './background.ts';
import type { Clock } from '#base/clock.ts';
import { unsigned } from './connections/connections.ts';
import type { GossipContent, GossipMessage, PkiId } from './message/gossipMessage.ts';
import type { ConnectedPeer, ReceivedGossip, Recipient } from './messenger.ts';
import { choose, type Random } from './random.ts';

export interface PullOptions {
  readonly pull: number;
  /** Empty for identities. */
  readonly channel: string;
  readonly tag: number;
  readonly intervalMs: number;
  /** Number of peers that are asked in each round. */
  readonly peers: number;
  readonly digestWaitMs: number;
  readonly requestWaitMs: number;
  readonly responseWaitMs: number;
}

export interface PullModules {
  readonly clock: Clock;
  readonly random: Random;
  readonly candidates: () => readonly Recipient[];
  readonly send: (envelope: Uint8Array, recipients: readonly Recipient[]) => void;
  /** Whether this peer needs an item that it does not have. */
  readonly isWanted: (item: string) => boolean;
  /** Whether another peer may have an item. */
  readonly isAllowed: (item: string, peer: ConnectedPeer) => boolean;
  /** Checks and keeps what arrived. @param data serialised envelopes */
  readonly onItems: (data: readonly Uint8Array[], sender: ConnectedPeer) => Promise<void>;
  readonly onError: (error: unknown) => void;
}

interface Round {
  readonly peer: Recipient;
  /** The message that the remote peer must send next; null while this peer waits for the other peers' digests. */
  expects: 'digest' | 'update' | null;
}

/** Maximum number of digests in one message. No honest peer reaches it. */
const MAX_DIGESTS = 10_000;
const MAX_DIGEST_BYTES = 64;
/** Size limit of a response, so that it fits into a message. The other side asks again for the rest. */
const MAX_ANSWER_BYTES = 32 * 1024 * 1024;

/**
 * Regularly pulls missing items from a few peers (Fabric, gossip/algo) in four steps: hello, digest, request, update. Each response must
 * match a request of this peer, and must arrive in time.
 */
export class Puller {
  readonly #options: PullOptions;
  readonly #modules: PullModules;
  readonly #items = new Map<string, Uint8Array>();
  /** This peer's open pull rounds, by nonce. */
  readonly #rounds = new Map<bigint, Round>();
  /** For each missing item, the rounds whose peers have it. */
  readonly #owners = new Map<string, bigint[]>();
  /** The last hello of each other peer, kept until the time for its request has passed. */
  readonly #hellos = new Map<PkiId, { readonly nonce: bigint; readonly until: number }>();
  readonly #background: Background;

  constructor(options: PullOptions, modules: PullModules) {
    this.#options = options;
    this.#modules = modules;
    this.#background = new Background(modules.clock, modules.onError);
  }

  start(): void {
    this.#background.repeat(this.#options.intervalMs, () => this.#ask());
  }

  stop(): void {
    this.#background.stop();
  }

  /** @param envelope serialised */
  add(item: string, envelope: Uint8Array): void {
    this.#items.set(item, envelope);
  }

  remove(item: string): void {
    this.#items.delete(item);
  }

  async handle(received: ReceivedGossip): Promise<void> {
    const { content } = received.message;
    switch (content.kind) {
      case 'hello':
        this.#greet(received, content.nonce);
        break;
      case 'digest':
        this.#note(received.sender, content.nonce, content.digests);
        break;
      case 'request':
        this.#give(received, content.nonce, content.digests);
        break;
      case 'update': {
        const round = this.#rounds.get(content.nonce);
        if (round?.expects === 'update' && round.peer.pkiId === received.sender.pkiId) {
          this.#rounds.delete(content.nonce);
          await this.#modules.onItems(content.data, received.sender);
        }
        break;
      }
      default:
    }
  }

  #ask(): void {
    const { random, candidates, clock } = this.#modules;
    this.#forgetHellos();
    if (this.#rounds.size > 0) {
      // Skip this round, because the responses of the previous round are still pending.
      return;
    }
    for (const peer of choose(candidates(), this.#options.peers, random)) {
      const nonce = random.nonce();
      this.#rounds.set(nonce, { peer, expects: 'digest' });
      this.#send({ kind: 'hello', nonce, pull: this.#options.pull }, peer);
    }
    if (this.#rounds.size > 0) {
      clock.after(this.#options.digestWaitMs, () => this.#request());
    }
  }

  #note(sender: ConnectedPeer, nonce: bigint, digests: readonly Uint8Array[]): void {
    const round = this.#rounds.get(nonce);
    if (round?.expects !== 'digest' || round.peer.pkiId !== sender.pkiId) {
      return;
    }
    round.expects = null;
    for (const digest of digests.slice(0, MAX_DIGESTS)) {
      const item = itemOf(digest.subarray(0, MAX_DIGEST_BYTES));
      if (!this.#items.has(item) && this.#modules.isWanted(item)) {
        appendTo(this.#owners, item, nonce);
      }
    }
  }

  /** Requests each item from one of the peers that have it. */
  #request(): void {
    const { random, clock } = this.#modules;
    const wanted = new Map<bigint, Uint8Array[]>();
    for (const [item, owners] of this.#owners) {
      const [nonce] = choose(owners, 1, random) as [bigint];
      appendTo(wanted, nonce, Buffer.from(item, 'latin1'));
    }
    this.#owners.clear();
    for (const [nonce, round] of this.#rounds) {
      const digests = wanted.get(nonce);
      if (digests === undefined) {
        this.#rounds.delete(nonce);
      } else {
        round.expects = 'update';
        this.#send({ kind: 'request', nonce, pull: this.#options.pull, digests }, round.peer);
      }
    }
    const asked = [...this.#rounds.keys()];
    clock.after(this.#options.responseWaitMs, () => asked.forEach((nonce) => this.#rounds.delete(nonce)));
  }

  #greet(received: ReceivedGossip, nonce: bigint): void {
    const { sender } = received;
    this.#hellos.set(sender.pkiId, { nonce, until: this.#modules.clock.now() + this.#options.requestWaitMs });
    const digests = Array.from(this.#items.keys())
      .filter((item) => this.#modules.isAllowed(item, sender))
      .map((item) => Buffer.from(item, 'latin1'));
    if (digests.length > 0) {
      received.respond(this.#message({ kind: 'digest', nonce, pull: this.#options.pull, digests }));
    }
  }

  #give(received: ReceivedGossip, nonce: bigint, digests: readonly Uint8Array[]): void {
    const { sender } = received;
    const hello = this.#hellos.get(sender.pkiId);
    if (hello?.nonce !== nonce || hello.until < this.#modules.clock.now()) {
      return;
    }
    // Each request is answered once, and each item is sent once.
    this.#hellos.delete(sender.pkiId);
    const data: Uint8Array[] = [];
    let bytes = 0;
    for (const item of new Set(digests.slice(0, MAX_DIGESTS).map(itemOf))) {
      const envelope = this.#items.get(item);
      if (envelope !== undefined && bytes < MAX_ANSWER_BYTES && this.#modules.isAllowed(item, sender)) {
        data.push(envelope);
        bytes += envelope.length;
      }
    }
    if (data.length > 0) {
      received.respond(this.#message({ kind: 'update', nonce, pull: this.#options.pull, data }));
    }
  }

  #forgetHellos(): void {
    const now = this.#modules.clock.now();
    for (const [pkiId, { until }] of this.#hellos) {
      if (until < now) {
        this.#hellos.delete(pkiId);
      }
    }
  }

  #send(content: GossipContent, peer: Recipient): void {
    this.#modules.send(unsigned(this.#message(content)), [peer]);
  }

  #message(content: GossipContent): GossipMessage {
    return { nonce: 0n, channel: this.#options.channel, tag: this.#options.tag, content };
  }
}

/** PKI-IDs are bytes, block numbers are text. */
function itemOf(digest: Uint8Array): string {
  return Buffer.from(digest.buffer, digest.byteOffset, digest.length).toString('latin1');
}
